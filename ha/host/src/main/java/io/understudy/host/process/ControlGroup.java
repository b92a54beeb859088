package io.understudy.host.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.understudy.core.node.NodeName;
import io.understudy.text.PhrasedIOException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A control group (cgroup v2): the one sure way to keep hold of daemons, which leave their parent's
 * process tree on purpose. Safe for use by several threads.
 */
public record ControlGroup(Path directory) implements Enclosure {

    private static final Path MOUNTS = Path.of("/proc/self/mounts");
    private static final Path OWN = Path.of("/proc/self/cgroup");

    /** Refuses what can be no control group of a service: the root would be everything. */
    static ControlGroup of(String name) {
        Path directory = Path.of(name);
        if (!directory.isAbsolute()
                || !directory.equals(directory.normalize())
                || directory.getNameCount() < 3) {
            throw new IllegalArgumentException(directory + " is no control group of a service");
        }
        return new ControlGroup(directory);
    }

    /**
     * Returns a service's group outside the node's own. Nodes on one host differ in their data
     * directories.
     */
    public static ControlGroup ofService(NodeName node, Path data, String name) {
        return new ControlGroup(
                mount().orElse(Path.of("/sys/fs/cgroup"))
                        .resolve(EnclosureMaker.marks(node.value(), data).node())
                        .resolve(name));
    }

    /** Returns whether the group of a process is frozen. */
    public static boolean isFrozen(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid + "/cgroup")).stream()
                    .filter(line -> line.startsWith("0::/"))
                    .flatMap(
                            line ->
                                    mount()
                                            .map(
                                                    root ->
                                                            root.resolve(
                                                                    line.substring(
                                                                            "0::/".length())))
                                            .stream())
                    .anyMatch(
                            directory -> new ControlGroup(directory).events().contains("frozen 1"));
        } catch (IOException gone) {
            return false;
        }
    }

    /** Returns where the kernel shows control groups of version 2; empty if it does not. */
    public static Optional<Path> mount() {
        try (Stream<String> lines = Files.lines(MOUNTS)) {
            return lines.map(line -> line.split(" "))
                    .filter(words -> words.length > 2 && words[2].equals("cgroup2"))
                    .map(words -> Path.of(words[1]))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the directory of the one that this process lives in; empty where the kernel shows
     * none of version 2, or shows it elsewhere than to this process.
     */
    static Optional<Path> own() {
        try {
            Optional<String> path =
                    Files.readAllLines(OWN).stream()
                            .filter(line -> line.startsWith("0::"))
                            .map(line -> line.substring("0::/".length()))
                            .findFirst();
            String self = Long.toString(ProcessHandle.current().pid());
            return mount().flatMap(mount -> path.map(mount::resolve))
                    .filter(directory -> lists(directory, self));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean lists(Path directory, String pid) {
        try {
            return Files.readAllLines(directory.resolve("cgroup.procs")).contains(pid);
        } catch (IOException notThere) {
            return false;
        }
    }

    @Override
    public String name() {
        return directory.toString();
    }

    /**
     * Makes it if it is not there.
     *
     * @throws IOException if this node may not: cause, next step
     */
    public void make() throws IOException {
        Files.createDirectories(directory);
        if (!Files.isWritable(directory.resolve("cgroup.procs"))) {
            throw new PhrasedIOException("host.no-control-group", directory);
        }
    }

    @Override
    public void remove() {
        try {
            Files.deleteIfExists(directory);
        } catch (IOException populated) {
            // It stays; an empty one costs nothing.
        }
    }

    /** Removes the empty groups below it, such as those that a container engine has made. */
    public void removeSubgroups() {
        try (DirectoryStream<Path> below =
                Files.newDirectoryStream(directory, Files::isDirectory)) {
            for (Path one : below) {
                ControlGroup subgroup = new ControlGroup(one);
                subgroup.removeSubgroups();
                subgroup.remove();
            }
        } catch (IOException | DirectoryIteratorException gone) {
            // Then it has none.
        }
    }

    /** The directory of a unit is systemd's. */
    @Override
    public void removeWithNode() {
        Path node = directory.getParent();
        if (node.getFileName().toString().startsWith("understudy-")) {
            removeSubgroups();
            remove();
            new ControlGroup(node).remove();
        }
    }

    @Override
    public void around(ProcessBuilder builder) {
        builder.command(enter(builder.command()));
    }

    /** Returns {@code command} so that it and all that it starts run in this group. */
    public List<String> enter(List<String> command) {
        List<String> inside = new ArrayList<>();
        inside.add("/bin/sh");
        inside.add("-c");
        inside.add("echo $$ > \"$0\" && exec \"$@\"");
        inside.add(directory.resolve("cgroup.procs").toString());
        inside.addAll(command);
        return inside;
    }

    /** Returns whether a process lives in it or below it; false if it is not there. */
    @Override
    public boolean populated(MarkedProcesses now) {
        return events().contains("populated 1");
    }

    /** Returns the number after a prefix in one of its files; empty without that controller. */
    public Optional<Long> number(String file, String prefix) {
        try {
            return Files.readAllLines(directory.resolve(file)).stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> Long.valueOf(line.substring(prefix.length())))
                    .findFirst();
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    private String events() {
        // In one piece: one that is removed while it is read fails with "no such device".
        try (FileInputStream events = new FileInputStream(directory + "/cgroup.events")) {
            return new String(events.readAllBytes(), US_ASCII);
        } catch (IOException gone) {
            return "";
        }
    }

    /** Returns the numbers of the processes in it and below it. */
    @Override
    public List<Long> processes(MarkedProcesses now) {
        List<Long> found = new ArrayList<>();
        gather(directory, found);
        return found;
    }

    private static void gather(Path group, List<Long> into) {
        try {
            Files.readAllLines(group.resolve("cgroup.procs")).stream()
                    .map(Long::parseLong)
                    .filter(pid -> pid > 1)
                    .forEach(into::add);
        } catch (IOException gone) {
            return;
        }
        try (DirectoryStream<Path> below = Files.newDirectoryStream(group, Files::isDirectory)) {
            below.forEach(one -> gather(one, into));
        } catch (IOException | DirectoryIteratorException gone) {
            return;
        }
    }

    /** Asks the kernel to freeze it; false if it cannot, as before Linux 5.2. */
    public boolean freeze() {
        return writeFreeze('1');
    }

    /** Lets its processes run again; does nothing if it is not frozen. */
    public void thaw() {
        writeFreeze('0');
    }

    private boolean writeFreeze(char state) {
        try {
            Files.write(
                    directory.resolve("cgroup.freeze"),
                    new byte[] {(byte) state},
                    StandardOpenOption.WRITE);
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    /**
     * Returns whether a process lives in it that is not frozen. A thread that waits in the kernel,
     * as for a mirror's flush, counts as frozen: it freezes before it returns.
     */
    public boolean isRunning() {
        String events = events();
        return events.contains("populated 1")
                && !events.contains("frozen 1")
                && (isThawed() || hasRunnableThread());
    }

    /** Returns whether a process lives in it, and it is not asked to freeze. */
    public boolean isThawed() {
        return !number("cgroup.freeze", "").equals(Optional.of(1L))
                && events().contains("populated 1");
    }

    private boolean hasRunnableThread() {
        try (Stream<Path> files =
                Files.find(
                        directory,
                        Integer.MAX_VALUE,
                        (path, any) -> path.endsWith("cgroup.threads"))) {
            for (Path file : files.toList()) {
                for (String thread : Files.readAllLines(file)) {
                    if (Files.readString(Path.of("/proc", thread, "stat"), ISO_8859_1)
                            .matches("(?s).*\\) R [^)]*")) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException | UncheckedIOException changing) {
            return true;
        }
    }

    /** A group stays frozen when its processes are killed, and the next start in it would hang. */
    @Override
    public void signal(MarkedProcesses now) {
        sendKill(now);
        thaw();
    }

    private void sendKill(MarkedProcesses now) {
        try {
            // A directory that is no control group has no such file and must not get one.
            if (Files.exists(directory.resolve("cgroup.kill"))) {
                Files.write(directory.resolve("cgroup.kill"), new byte[] {'1'});
                return;
            }
        } catch (IOException e) {
            // Kernels before 5.14 do not have it, or it has just gone: one by one.
        }
        Enclosure.super.signal(now);
    }
}
