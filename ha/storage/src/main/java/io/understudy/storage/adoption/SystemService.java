package io.understudy.storage.adoption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.host.child.Children;
import io.understudy.host.process.Launch;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The distribution's way of starting a database server. It is disabled while the server is adopted,
 * because it would start a former primary as a writable one.
 *
 * <p>A drop-in with a false condition is used instead of a mask: units that require the database's
 * unit still start, and the unit's enabled state is kept for the release.
 */
record SystemService(ServerLayout layout, Children children, Path log) {

    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Path SYSTEMD_RUNS = Path.of("/run/systemd/system");
    private static final String HEADER = "# Understudy starts this database server.\n";

    boolean isDisabled() {
        return dropIn().filter(file -> !Files.exists(file)).isEmpty()
                && (!Files.exists(startConf()) || Files.exists(formerStartConf()));
    }

    /** Keeps the distribution from starting the server; a running one is not affected. */
    void disable(Duration limit) throws IOException, InterruptedException {
        if (Files.exists(startConf())
                && !Files.readString(startConf(), ISO_8859_1).startsWith(HEADER)) {
            write(formerStartConf(), Files.readString(startConf(), ISO_8859_1));
            write(startConf(), HEADER + "disabled\n");
        }
        Optional<Path> missing = dropIn().filter(file -> !Files.exists(file));
        if (missing.isPresent()) {
            DurableFile.makeDirectories(missing.get().getParent());
            write(
                    missing.get(),
                    HEADER
                            + "[Unit]\nDescription=Run by Understudy; see 'understudy db status' and 'understudy db restart'\nConditionPathExists=!"
                            + missing.get()
                            + "\n");
            systemctl(limit, "daemon-reload");
        }
    }

    void enable(Duration limit) throws IOException, InterruptedException {
        if (Files.exists(formerStartConf())) {
            write(startConf(), Files.readString(formerStartConf(), ISO_8859_1));
            Files.delete(formerStartConf());
        }
        if (dropIn().isPresent() && Files.deleteIfExists(dropIn().get())) {
            systemctl(limit, "daemon-reload");
        }
    }

    /** Returns the commands that do what {@link #enable} does. */
    List<String> enableCommands() {
        List<String> commands = new ArrayList<>();
        if (Files.exists(formerStartConf())) {
            commands.add("mv " + ShellWord.of(formerStartConf()) + " " + ShellWord.of(startConf()));
        }
        dropIn().ifPresent(
                        file ->
                                commands.add(
                                        "rm "
                                                + ShellWord.of(file)
                                                + " && systemctl daemon-reload"));
        return commands;
    }

    /** Runs {@code systemctl start} or {@code stop}, if there is a unit. */
    void control(String verb, Duration limit) throws IOException, InterruptedException {
        if (layout.unit().isPresent()) {
            systemctl(limit, verb, layout.unit().get());
        }
    }

    private Optional<Path> dropIn() {
        return layout.unit().map(unit -> UNITS.resolve(unit + ".d").resolve("understudy.conf"));
    }

    /** Debian's pg_ctlcluster reads it, also without systemd. */
    private Path startConf() {
        return layout.configFile().resolveSibling("start.conf");
    }

    private Path formerStartConf() {
        return layout.configFile().resolveSibling("start.conf.before-understudy");
    }

    private static void write(Path file, String text) throws IOException {
        Files.deleteIfExists(file.resolveSibling(file.getFileName() + ".new"));
        DurableFile.replace(file, text.getBytes(ISO_8859_1));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }

    private void systemctl(Duration limit, String... arguments)
            throws IOException, InterruptedException {
        if (!Files.isDirectory(SYSTEMD_RUNS)) {
            return;
        }
        List<String> command = new ArrayList<>(List.of("systemctl", "--no-ask-password"));
        command.addAll(List.of(arguments));
        String name = "systemctl " + String.join(" ", arguments);
        CommandResult result =
                children.run(
                        new Launch(
                                name,
                                command,
                                Map.of(),
                                false,
                                Path.of("/"),
                                log,
                                Optional.empty()),
                        "",
                        limit);
        if (!result.succeeded()) {
            throw new PhrasedIOException(
                    result.timedOut()
                            ? Phrase.of("storage.command-late", name)
                            : Phrase.of("storage.command-failed", name, result.lastLine()));
        }
    }
}
