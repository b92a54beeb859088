package io.understudy.cli.setup;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.node.Distribution;
import io.understudy.core.config.node.NodeConfiguration.Role;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The files that make a host a member, and the unit that starts it. */
final class HostFiles {

    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Path PACKAGED_UNITS = Path.of("/usr/lib/systemd/system");
    private static final Path SYSTEMD = Path.of("/run/systemd/system");
    private static final long SYSTEMCTL_SECONDS = 30;
    private static final Set<PosixFilePermission> OWNER =
            PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> ALL =
            PosixFilePermissions.fromString("rw-r--r--");

    private final Console console;
    private final Path directory;

    /**
     * @param directory for node file and secret, {@code /etc/understudy} by custom
     */
    HostFiles(Console console, Path directory) {
        this.console = console;
        this.directory = directory.toAbsolutePath().normalize();
    }

    /** Returns where the node file of such a member is. */
    Path nodeFile(Role role) {
        return directory.resolve(role == Role.WITNESS ? "witness.properties" : "node.properties");
    }

    /** Refuses a host that is a member already: nothing of it is written over. */
    void mustBeNew() {
        for (Role role : List.of(Role.PRIMARY, Role.WITNESS)) {
            if (Files.exists(nodeFile(role))) {
                throw console.failure(ExitCode.FAILED, "setup.there", nodeFile(role));
            }
        }
    }

    /**
     * Writes secret and node file, the latter last: a host with a node file is complete.
     *
     * @return the node file
     */
    Path write(Role role, Map<String, String> properties, String secret) {
        try {
            Files.createDirectories(directory);
            put(directory.resolve("secret"), secret + "\n", OWNER);
            String lines =
                    properties.entrySet().stream()
                            .map(e -> e.getKey() + "=" + e.getValue() + "\n")
                            .collect(Collectors.joining());
            Path file = nodeFile(role);
            put(file, lines, ALL);
            return file;
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "setup.unwritable", directory, e);
        }
    }

    /** Writes a file that is there whole or not at all. */
    void put(Path file, String text, Set<PosixFilePermission> permissions) throws IOException {
        DurableFile.replace(file, text.getBytes(StandardCharsets.UTF_8), permissions);
    }

    /** Writes a file that everybody may read. */
    Path put(String name, String text) {
        Path file = directory.resolve(name);
        try {
            put(file, text, ALL);
            return file;
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "setup.unwritable", file, e);
        }
    }

    /** Returns whether this host has systemd, and this user may add a unit. */
    static boolean canStart() {
        return Files.isDirectory(SYSTEMD) && Files.isWritable(UNITS);
    }

    /**
     * Has systemd start the member, now and at each boot. Where that cannot be had the command to
     * type is shown.
     *
     * @param wanted false to show the command only
     * @return whether it was started
     */
    boolean start(Role role, Path nodeFile, boolean wanted) {
        String kind = role == Role.WITNESS ? "witness" : "node";
        if (!wanted || !canStart()) {
            console.say("setup.by-hand", kind, ShellWord.of(nodeFile));
            return false;
        }
        String unit = "understudy-" + kind + ".service";
        Distribution distribution = Distribution.findAny(console);
        try {
            new UnitFiles(UNITS, PACKAGED_UNITS)
                    .install(
                            distribution.config("systemd").resolve(unit),
                            distribution.installation(),
                            nodeFile);
            systemctl("daemon-reload");
            // It waits for the others; the terminal need not.
            systemctl("enable", "--now", "--no-block", unit);
            console.say("setup.started", unit);
            return true;
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "setup.unit", unit, e);
        }
    }

    private static void systemctl(String... arguments) throws IOException {
        List<String> command = new java.util.ArrayList<>(List.of("systemctl", "--quiet"));
        command.addAll(List.of(arguments));
        CommandResult result = Command.of(command).run(Duration.ofSeconds(SYSTEMCTL_SECONDS));
        if (!result.succeeded()) {
            throw new IOException(String.join(" ", command) + ": " + result.output().strip());
        }
    }
}
