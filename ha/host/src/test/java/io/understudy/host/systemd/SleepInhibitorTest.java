package io.understudy.host.systemd;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.host.Wait;
import io.understudy.os.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against the real logind, on a bus of the test's own and with a {@code /run} of its own. */
@Tag("full")
class SleepInhibitorTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String BUS = "DBUS_SYSTEM_BUS_ADDRESS";
    private static final String WHY = "alpha is the active node";

    @TempDir private Path directory;
    private final List<Process> daemons = new ArrayList<>();
    private final AtomicLong clock = new AtomicLong();

    @AfterEach
    void stop() throws InterruptedException {
        for (Process daemon : daemons) {
            daemon.destroyForcibly().waitFor();
        }
    }

    private String bus() {
        return "unix:path=" + directory.resolve("bus");
    }

    private void start(String... command) throws IOException {
        ProcessBuilder daemon = new ProcessBuilder(command).inheritIO();
        daemon.environment().put(BUS, bus());
        daemons.add(daemon.redirectOutput(ProcessBuilder.Redirect.DISCARD).start());
    }

    private void startLogind() throws Exception {
        start("dbus-daemon", "--session", "--nofork", "--address=" + bus());
        Wait.until("the bus", LIMIT, () -> Files.exists(directory.resolve("bus")));
        start(
                "unshare",
                "--mount",
                "--net",
                "sh",
                "-c",
                "mount -t tmpfs none /run && mkdir /run/systemd && exec /lib/systemd/systemd-logind");
        Wait.until("logind", LIMIT, () -> locks().isPresent());
    }

    private Optional<String> locks() {
        return Command.of(List.of("env", BUS + "=" + bus(), "systemd-inhibit", "--list"))
                .output(LIMIT);
    }

    private boolean isBlocked() {
        return locks().orElseThrow().matches("(?s).*Understudy .* sleep +" + WHY + " +block.*");
    }

    @Test
    void theLockFollowsTheLeaseAndAMissingLogindIsTriedAgainAfterAMinute() throws Exception {
        SleepInhibitor inhibitor = new SleepInhibitor(WHY, Map.of(BUS, bus()), clock::get);
        long children = ProcessHandle.current().children().count();
        inhibitor.hold(true);
        Wait.until("it fails", LIMIT, () -> ProcessHandle.current().children().count() <= children);
        startLogind();
        inhibitor.hold(true);
        inhibitor.hold(true);
        TimeUnit.MILLISECONDS.sleep(200);
        assertFalse(isBlocked(), "it was tried again at once");

        clock.addAndGet(TimeUnit.MINUTES.toNanos(1));
        inhibitor.hold(true);
        Wait.until("the lock", LIMIT, this::isBlocked);
        inhibitor.hold(true);
        assertTrue(isBlocked());

        inhibitor.hold(false);
        Wait.until("the release", LIMIT, () -> !isBlocked());
    }
}
