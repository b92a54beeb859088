package io.understudy.node.publish;

import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.ProgramSearch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and runs the client programs of name servers and routing daemons. */
final class Programs {

    private static final Duration LIMIT = Duration.ofSeconds(6);
    private static final int MAX_MESSAGE_LENGTH = 300;

    private Programs() {}

    /** Returns the result; empty if the program is not installed. */
    static Optional<CommandResult> run(String name, List<String> arguments, String input)
            throws IOException {
        Stream<Path> system = Stream.of(Path.of("/usr/sbin"), Path.of("/usr/local/sbin"));
        List<Path> directories =
                Stream.concat(ProgramSearch.ofPath().directories().stream(), system).toList();
        Optional<Path> program = new ProgramSearch(directories).all(name).stream().findFirst();
        if (program.isEmpty()) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(List.of(program.get().toString()));
        words.addAll(arguments);
        return Optional.of(Command.of(words).input(input).run(LIMIT));
    }

    /** Returns a program's output as one short line. */
    static String message(CommandResult result) {
        String line = result.output().replaceAll("(?m)^;+", "").replaceAll("\\s+", " ").strip();
        return line.isEmpty() && result.timedOut()
                ? "timed out"
                : line.substring(0, Math.min(line.length(), MAX_MESSAGE_LENGTH));
    }
}
