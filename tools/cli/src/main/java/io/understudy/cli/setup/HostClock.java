package io.understudy.cli.setup;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.text.Durations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The clock of a host that becomes a member. Leases need no agreeing clocks; certificates, events
 * and accounting do. The host's time service is its owner's: lines for it are shown, not written.
 */
final class HostClock {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(3);
    private static final String CHRONY = "chronyd";
    private static final String TIMESYNCD = "systemd-timesyncd";

    /** Time services by the names of their processes, which the kernel cuts at 15 characters. */
    private static final Map<String, String> SERVICES =
            Map.of(
                    "chronyd",
                    CHRONY,
                    "systemd-timesyn",
                    TIMESYNCD,
                    "ntpd",
                    "ntpd",
                    "phc2sys",
                    "phc2sys");

    private final Console console;
    private final Path processes;

    HostClock(Console console) {
        this(console, Path.of("/proc"));
    }

    HostClock(Console console, Path processes) {
        this.console = console;
        this.processes = processes;
    }

    /**
     * Says whether a time service runs; with a time server, how far the clock is from it, and how
     * the host comes to follow it.
     *
     * @param written what was given as {@code --time-server}; null for nothing
     * @throws io.understudy.cli.Failure if that server tells no time
     */
    void tell(String written) {
        Optional<String> service = service();
        if (written == null) {
            service.ifPresentOrElse(
                    name -> console.say("clock.kept", name), () -> console.say("clock.unkept"));
            return;
        }
        TimeServer server =
                TimeServer.parse(written)
                        .orElseThrow(() -> console.failure(ExitCode.USAGE, "clock.no-host"));
        Duration ahead = ask(server, written);
        console.say(
                ahead.isNegative() ? "clock.ahead" : "clock.behind",
                Durations.show(ahead.abs().toMillis()),
                written);
        advise(server, service);
    }

    private Duration ask(TimeServer server, String written) {
        try {
            return server.ahead(ANSWER_LIMIT)
                    .orElseThrow(() -> console.failure(ExitCode.FAILED, "clock.no-time", written));
        } catch (IOException e) {
            throw console.failure(ExitCode.UNREACHABLE, "clock.silent", written, e);
        }
    }

    private void advise(TimeServer server, Optional<String> service) {
        boolean usual = server.port() == TimeServer.USUAL_PORT;
        String line = "server " + server.host() + (usual ? "" : " port " + server.port());
        // Of these services only chrony can be told a port.
        if (!usual || service.isEmpty() || service.get().equals(CHRONY)) {
            if (service.filter(CHRONY::equals).isEmpty()) {
                console.say("clock.install");
            }
            console.say("clock.chrony", line + " iburst");
        } else if (service.get().equals(TIMESYNCD)) {
            console.say("clock.timesyncd", "NTP=" + server.host());
        } else {
            console.say("clock.other", service.get(), server.host());
        }
    }

    private Optional<String> service() {
        return new HostProcesses(processes)
                .names().stream().filter(SERVICES::containsKey).map(SERVICES::get).findFirst();
    }
}
