package io.understudy.host.systemd;

import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.SystemdUnitName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The systemd unit whose main process this is. */
public final class OwnUnit {

    private static final System.Logger LOG = System.getLogger(OwnUnit.class.getName());
    private static final long LIMIT_SECONDS = 10;

    private OwnUnit() {}

    /**
     * Keeps systemd from starting this process again after it exits with 0. Units of earlier
     * releases have {@code Restart=always} and stay installed after an upgrade; such a unit is
     * stopped. Does nothing unless this process is the unit's main process.
     */
    public static void preventRestart(Map<String, String> environment) {
        if (environment.getOrDefault("NOTIFY_SOCKET", "").isEmpty()) {
            return;
        }
        try {
            Optional<String> unit = SystemdUnitName.ofThisProcess();
            if (unit.isPresent()
                    && systemctl("show", "--property=MainPID,Restart", unit.get())
                            .containsAll(
                                    List.of(
                                            "MainPID=" + ProcessHandle.current().pid(),
                                            "Restart=always"))) {
                systemctl("stop", "--no-block", unit.get());
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "systemd may start this node again ({0}); set Restart=on-failure in its unit",
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether systemd is shutting this host down, or rebooting it. */
    public static boolean isHostShuttingDown() {
        try {
            return Files.isDirectory(Path.of("/run/systemd/system"))
                    && systemctl("show", "--property=SystemState").contains("SystemState=stopping");
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "systemd does not say whether the host shuts down ({0}), so nothing is handed over",
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private static List<String> systemctl(String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("systemctl", "--no-ask-password"));
        command.addAll(List.of(arguments));
        CommandResult result = Command.of(command).run(Duration.ofSeconds(LIMIT_SECONDS));
        if (!result.succeeded()) {
            throw new IOException(
                    result.timedOut() ? "systemctl does not answer" : result.output().strip());
        }
        return result.output().lines().toList();
    }
}
