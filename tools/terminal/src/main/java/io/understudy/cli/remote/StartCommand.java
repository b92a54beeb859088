package io.understudy.cli.remote;

import io.understudy.os.files.DurableFile;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Remembers how a node or the demo was started, to print that command while it is down. */
public final class StartCommand {

    /** The entry point of every command. */
    public static final String MAIN = "io.understudy.cli.Main";

    private StartCommand() {}

    /**
     * Returns how to call this program in a shell: by name if the PATH leads to it, else by path.
     */
    public static String program(Map<String, String> environment) {
        String installation = System.getProperty("understudy.installation", "");
        return installation.isEmpty()
                ? "understudy"
                : program(
                        Path.of(installation, "bin", "understudy"),
                        environment.getOrDefault("PATH", ""));
    }

    static String program(Path script, String searchPath) {
        Optional<Path> first =
                Stream.of(searchPath.split(":", -1))
                        .map(directory -> Path.of(directory, "understudy"))
                        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                        .findFirst();
        try {
            return first.isPresent() && Files.isSameFile(first.get(), script)
                    ? "understudy"
                    : ShellWord.of(script);
        } catch (IOException e) {
            return ShellWord.of(script);
        }
    }

    /** Stores this process's command line as the one that starts {@code node}. Never fails. */
    public static void remember(Endpoints.Entry node, Map<String, String> environment) {
        try {
            // ProcessHandle truncates a long command line.
            List<String> words =
                    List.of(Files.readString(Path.of("/proc/self/cmdline")).split("\0", -1));
            if (words.contains(MAIN)) {
                String arguments =
                        words.subList(words.indexOf(MAIN) + 1, words.size() - 1).stream()
                                .map(ShellWord::of)
                                .collect(Collectors.joining(" "));
                String command =
                        "cd %s && %s %s"
                                .formatted(
                                        ShellWord.of(Path.of("").toAbsolutePath()),
                                        program(environment),
                                        arguments);
                DurableFile.replace(file(node), command.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            System.getLogger(StartCommand.class.getName())
                    .log(System.Logger.Level.DEBUG, "cannot store the start command", e);
        }
    }

    /** Returns the command that starts a node of this host; empty for any other node. */
    static Optional<String> of(Endpoints.Entry node, KnownNodes known) {
        if (known.host().contains(node)) {
            return Optional.of("systemctl start understudy-node");
        }
        try {
            return known.all().contains(node)
                    ? Optional.of(Files.readString(file(node)))
                    : Optional.empty();
        } catch (IOException notStored) {
            return Optional.empty();
        }
    }

    private static Path file(Endpoints.Entry node) {
        return node.tokenFile().resolveSibling("run").resolve("start-command");
    }
}
