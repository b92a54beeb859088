package io.understudy.host.process;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.os.process.Command;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes the enclosures of a node's instances. They are control groups below this process's own, so
 * that what limits or ends the node (a unit of systemd, a container) goes on to reach all that it
 * started; marks where this node may make none.
 */
public record EnclosureMaker(String node, Optional<Path> groups) {

    private static final System.Logger LOG = System.getLogger(EnclosureMaker.class.getName());
    private static final long TRIAL_SECONDS = 5;

    /**
     * Tries out whether a process can be put into a control group here; takes milliseconds.
     *
     * @param data the data directory: several nodes may run on one host, also of the same name
     * @throws InterruptedIOException if the thread is interrupted
     */
    public static EnclosureMaker of(NodeName node, Path data) throws InterruptedIOException {
        EnclosureMaker marks = marks(node.value(), data);
        Optional<Path> directory = ControlGroup.own().map(own -> own.resolve(marks.node));
        if (directory.isPresent() && admits(directory.get())) {
            return new EnclosureMaker(marks.node, directory);
        }
        LOG.log(
                System.Logger.Level.INFO,
                "this node may make no control groups (cgroup v2; root, or a unit with"
                        + " Delegate=yes): what services leave in the background is found by a mark"
                        + " in its environment");
        return marks;
    }

    /** Returns whether its enclosures can be frozen. The root group never has the file. */
    public boolean canFreeze() {
        return groups.map(Path::getParent)
                .filter(
                        own ->
                                Files.exists(own.resolve("cgroup.freeze"))
                                        || !Files.exists(own.resolve("cgroup.events")))
                .isPresent();
    }

    /** Makes marks only, which every host has. */
    public static EnclosureMaker marks(String node, Path data) {
        String home = Integer.toHexString(data.toAbsolutePath().normalize().hashCode());
        return new EnclosureMaker("understudy-" + node + "-" + home, Optional.empty());
    }

    /** Returns the one for a purpose, the same in every life of this node; it is ready for use. */
    public Enclosure make(InstanceName instance, String key) {
        String name = instance + "~" + key.replaceAll("[^A-Za-z0-9._-]", "_");
        if (groups.isPresent()) {
            ControlGroup group = new ControlGroup(groups.get().resolve(name));
            try {
                group.make();
                return group;
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} gets a mark instead of a control group: {1}",
                        name,
                        e.getMessage());
            }
        }
        return new Mark(node + "/" + name);
    }

    /** The kernel's rules for moving a process have many cases: so one is moved. */
    private static boolean admits(Path directory) throws InterruptedIOException {
        ControlGroup trial = new ControlGroup(directory.resolve("trial"));
        try {
            trial.make();
            return Command.of(trial.enter(List.of("/bin/sh", "-c", ":")))
                    .run(Duration.ofSeconds(TRIAL_SECONDS))
                    .succeeded();
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "no control groups in " + directory, e);
            return false;
        } finally {
            trial.remove();
            new ControlGroup(directory).remove();
        }
    }
}
