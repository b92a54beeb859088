package io.understudy.host.process;

import io.understudy.core.instance.InstanceName;
import io.understudy.os.files.DurableFile;
import io.understudy.os.threads.Threads;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A directory that exists while this node serves an instance; its units and jobs start only then.
 * The guard treats it as an enclosure, and so removes it whenever it would kill the instance.
 */
public record LeaseGate(Path directory) implements Enclosure {

    /** Holds the gates. That it exists also shows that the running release opens them. */
    public static final Path ROOT = Path.of("/run/understudy/active");

    public static LeaseGate of(InstanceName instance) {
        return new LeaseGate(ROOT.resolve(instance.value()));
    }

    public static boolean systemdRuns() {
        return Files.exists(Path.of("/run/systemd/private"));
    }

    /** Creates {@link #ROOT}, before systemd hears that the node has started. */
    public static void announce() {
        if (systemdRuns() && !ROOT.toFile().mkdirs()) {
            System.getLogger(LeaseGate.class.getName())
                    .log(System.Logger.Level.DEBUG, "{0} exists, or this node is not root", ROOT);
        }
    }

    /** Makes cron read its files again, since some are links into a gate. */
    public static void notifyCron() {
        if (!new File("/etc/cron.d").setLastModified(ROOT.toFile().lastModified())) {
            System.getLogger(LeaseGate.class.getName())
                    .log(System.Logger.Level.DEBUG, "cannot touch /etc/cron.d");
        }
    }

    @Override
    public String name() {
        return directory.toString();
    }

    @Override
    public void around(ProcessBuilder builder) {
        throw new UnsupportedOperationException("a gate holds no processes");
    }

    @Override
    public List<Long> processes(MarkedProcesses now) {
        return List.of();
    }

    @Override
    public boolean populated(MarkedProcesses now) {
        return Files.exists(directory);
    }

    @Override
    public void signal(MarkedProcesses now) {
        try {
            boolean hadCronJobs = populated(now) && !DurableFile.list(directory).isEmpty();
            DurableFile.removeTree(directory);
            if (hadCronJobs) {
                // Unlike /run, /etc is on a disk, which may hang.
                Threads.create("understudy-cron", LeaseGate::notifyCron).start();
            }
        } catch (IOException e) {
            System.getLogger(LeaseGate.class.getName())
                    .log(System.Logger.Level.WARNING, "cannot remove " + directory, e);
        }
    }
}
