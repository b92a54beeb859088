package io.understudy.systemtests;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A real systemd as the first process of namespaces of its own (processes, mounts, control groups):
 * it knows the units it is given and none of this host's. Files and network are this host's, or a
 * copy of its files and the network of a lab's host. Or one boot of a {@link BootedHost}. Closing
 * it ends whatever runs there.
 */
final class SystemdHost implements Closeable {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(3);
    private static final Path SYSTEMD = Path.of("/lib/systemd/systemd");

    /** The version 2 hierarchy of control groups, in /proc/self/mounts. */
    private static final String UNIFIED = "\\S+ \\S+ cgroup2 .*";

    /** systemd-nspawn also uses systemd's version 1 hierarchy, if this host mounts it. */
    private static final String UNIFIED_OR_SYSTEMD = UNIFIED + "|.* cgroup .*name=systemd.*";

    private static final String NSPAWN =
            "env SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 systemd-nspawn --boot --quiet --keep-unit"
                    + " --register=no --console=read-only --resolv-conf=off --link-journal=no"
                    + " --private-network --system-call-filter=fanotify_init"
                    + " --system-call-filter=fanotify_mark";

    /** Where it would find units that are none of the test's business. */
    private static final List<String> HIDDEN =
            List.of("/run", "/etc/systemd/system", "/lib/systemd/system");

    private final Path directory;
    private final List<Path> groups;
    private final Process shell;
    private final long init;

    /** Debian's for root; what else this host's own profile has is none of the test's business. */
    private static final String PATH =
            "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** Mounts what the units see of the kernel, over files that are this host's. */
    private static final String SHARED_FILES =
            """
            set -e
            mount --make-rprivate /
            umount -l /sys/fs/cgroup
            mount -t cgroup2 none /sys/fs/cgroup
            units=$(mktemp -d)
            cp -a %1$s/. "$units"
            """;

    /** Makes a copy of this host's files, in which only what is changed takes room, the root. */
    private static final String OWN_FILES =
            """
            set -e
            mount --make-rprivate /
            rm -rf %2$s/work
            mkdir -p %2$s/changed %2$s/work %2$s/root
            # Without "volatile", unmounting waits until this machine's whole disk is synced.
            mount -t overlay files -o volatile,lowerdir=/,upperdir=%2$s/changed,workdir=%2$s/work %2$s/root
            cd %2$s/root
            rm -f root/.profile root/.bashrc root/.bash_profile root/.bash_login
            mount --rbind /dev dev
            mount -t proc proc proc
            mount -t sysfs sysfs sys
            mount -t cgroup2 none sys/fs/cgroup
            units=/units
            mkdir units
            cp -a %1$s/. units
            pivot_root . .
            umount -l .
            cd /
            hostname %3$s
            echo %3$s > /etc/hostname
            """;

    private SystemdHost(Path directory, List<Path> groups, Process shell, long init) {
        this.directory = directory;
        this.groups = groups;
        this.shell = shell;
        this.init = init;
    }

    /** Says why it cannot be had here; empty if it can. */
    static String obstacle() {
        if (!"root".equals(System.getProperty("user.name"))) {
            return "a systemd of the test's own needs root";
        }
        if (!Files.isExecutable(SYSTEMD)) {
            return "there is no systemd on this host (Debian: apt install systemd)";
        }
        return controlGroups(UNIFIED).isEmpty()
                ? "this host has no control groups of version 2"
                : "";
    }

    /**
     * Starts it with this host's files and network.
     *
     * @param name one word, different from that of any other that runs
     * @param directory holds its units ({@code *.service} and their {@code .d}); gets its log
     */
    static SystemdHost start(String name, Path directory) throws IOException {
        return start(name, directory, Place.HERE, SHARED_FILES);
    }

    /**
     * Starts it as a host of its own: with a name that no name server knows, the network of {@code
     * place}, and a copy of this host's files, kept beside {@code directory} until that is deleted.
     */
    static SystemdHost startApart(String name, Path directory, Place place) throws IOException {
        return start(name, directory, place, OWN_FILES);
    }

    private static SystemdHost start(String name, Path directory, Place place, String files)
            throws IOException {
        for (String target :
                List.of("sysinit", "basic", "shutdown", "network-online", "multi-user")) {
            Files.writeString(
                    directory.resolve(target + ".target"),
                    "[Unit]\nDescription=" + target + "\nDefaultDependencies=no\n");
        }
        Path own = directory.resolveSibling(directory.getFileName() + "-files");
        StringBuilder script = new StringBuilder(files.formatted(directory, own, name));
        HIDDEN.forEach(path -> script.append("mount -t tmpfs tmpfs ").append(path).append('\n'));
        script.append("mkdir -p /run/systemd\ncp -a \"$units\"/. /etc/systemd/system\n");
        script.append("rm -r \"$units\"\nexport container=understudy\nexec ").append(SYSTEMD);
        script.append(" --system --unit=basic.target --log-target=console --log-level=info\n");
        // This shell is process 1 of the new namespaces, until systemd replaces it.
        String unshare =
                "unshare --fork --pid --mount --uts --cgroup --mount-proc --kill-child=KILL";
        List<String> command = new ArrayList<>(place.command(List.of(unshare.split(" "))));
        command.addAll(List.of("/bin/sh", "-c", script.toString()));
        return launch(name, directory, UNIFIED, command);
    }

    /**
     * Boots a root file system with all its units, in systemd-nspawn.
     *
     * @param directory gets the log
     * @param options of systemd-nspawn, which name files and network
     */
    static SystemdHost boot(String name, Path directory, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of(NSPAWN.split(" ")));
        command.add("--machine=" + name + "-" + ProcessHandle.current().pid());
        command.add("--hostname=" + name);
        command.addAll(options);
        return launch(name, directory, UNIFIED_OR_SYSTEMD, command);
    }

    /** Runs a command in control groups of its own, and waits until its systemd answers. */
    private static SystemdHost launch(
            String name, Path directory, String hierarchies, List<String> command)
            throws IOException {
        List<Path> groups = new ArrayList<>();
        StringBuilder enter = new StringBuilder("set -e\n");
        for (Path hierarchy : controlGroups(hierarchies)) {
            Path group =
                    hierarchy.resolve("understudy-" + ProcessHandle.current().pid() + "-" + name);
            groups.add(Files.createDirectory(group));
            enter.append("echo $$ >").append(group).append("/cgroup.procs\n");
        }
        enter.append("exec setpriv --pdeathsig KILL \"$@\"");
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", enter.toString(), "systemd"));
        words.addAll(command);
        Path log = directory.resolve("systemd.log");
        Process shell =
                new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start();
        try {
            long init =
                    Await.value(
                            "systemd of " + name + " runs",
                            LIMIT,
                            () -> read(log),
                            () ->
                                    shell.children()
                                            .map(ProcessHandle::pid)
                                            .filter(pid -> numberInside(pid).equals("1"))
                                            .findFirst());
            SystemdHost host = new SystemdHost(directory, groups, shell, init);
            Await.until(
                    "systemd of " + name + " answers",
                    LIMIT,
                    () -> read(log),
                    // Until the root is changed, systemctl ignores the request and succeeds.
                    () ->
                            host.systemctl("show", "--property=Version")
                                    .output()
                                    .startsWith("Version="));
            return host;
        } catch (RuntimeException | AssertionError e) {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
            groups.forEach(SystemdHost::remove);
            throw e;
        }
    }

    /** Returns the mount points of the hierarchies that match. */
    private static List<Path> controlGroups(String hierarchies) {
        return read(Path.of("/proc/self/mounts"))
                .lines()
                .filter(line -> line.matches(hierarchies))
                .map(line -> Path.of(line.split(" ")[1]))
                .toList();
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs systemctl there. */
    Command systemctl(String... arguments) {
        return run(
                Stream.concat(Stream.of("systemctl", "--no-pager"), Stream.of(arguments)).toList(),
                COMMAND_LIMIT);
    }

    /** Runs what an operator types there, as root in its home; it ends at the first failure. */
    Command type(String lines) {
        return type(lines, COMMAND_LIMIT);
    }

    /** As {@link #type(String)}, for something that takes longer. */
    Command type(String lines, Duration limit) {
        return run(
                List.of("env", "-i", "HOME=/root", PATH, "/bin/sh", "-ec", "cd\n" + lines), limit);
    }

    private Command run(List<String> words, Duration limit) {
        List<String> command = new ArrayList<>(List.of("nsenter", "-t", Long.toString(init)));
        command.addAll(List.of("-m", "-n", "-u", "-i", "-p", "-C", "-r", "-w"));
        command.addAll(words);
        try {
            // Not among the units: they are copied while the first question is asked.
            Path output = Files.createTempFile(directory.getParent(), "systemctl-", ".txt");
            Process process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
            if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(command + " does not end");
            }
            String text = Files.readString(output, StandardCharsets.UTF_8);
            Files.delete(output);
            return new Command(process.exitValue(), text.strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns a property of a unit as systemctl shows it. */
    String property(String unit, String name) {
        return systemctl("show", "--value", "--property=" + name, unit).output();
    }

    /** Returns the unit's main process by its number on this host; fails if it has none. */
    long mainProcess(String unit) {
        String inside = property(unit, "MainPID");
        try (Stream<ProcessHandle> all = ProcessHandle.of(init).orElseThrow().descendants()) {
            return all.map(ProcessHandle::pid)
                    .filter(pid -> numberInside(pid).equals(inside))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(unit + " has no process: " + inside));
        }
    }

    private static String numberInside(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                    .filter(line -> line.startsWith("NSpid:"))
                    .map(line -> line.substring(line.lastIndexOf('\t') + 1))
                    .findFirst()
                    .orElse("");
        } catch (IOException gone) {
            return "";
        }
    }

    /** Returns whether systemd runs; it ends when its host has shut down. */
    boolean isRunning() {
        return shell.isAlive();
    }

    /** Kills systemd and with it, by the kernel, every process there. Returns at once. */
    void kill() {
        shell.children().forEach(ProcessHandle::destroyForcibly);
    }

    /** Kills it, and waits until nothing is left. */
    @Override
    public void close() {
        kill();
        Await.until("systemd is gone", LIMIT, () -> !Host.isAlive(init));
        Await.until("its parent is gone", LIMIT, () -> !isRunning());
        for (Path group : groups) {
            Await.until("its control groups are empty", LIMIT, () -> remove(group));
        }
    }

    /** Takes a control group and those in it away; returns whether none is left. */
    static boolean remove(Path group) {
        if (!Files.exists(group)) {
            return true;
        }
        try (Stream<Path> all = Files.walk(group)) {
            // Only directories can be removed, and only empty ones: the kernel says no otherwise.
            for (Path one :
                    all.filter(Files::isDirectory).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(one);
            }
            return true;
        } catch (IOException | UncheckedIOException stillPopulated) {
            return false;
        }
    }
}
