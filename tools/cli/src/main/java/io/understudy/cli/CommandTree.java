package io.understudy.cli;

import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Collects the top-level commands, and builds only the needed ones: picocli takes long for each.
 */
record CommandTree(CommandLine root, Console console, Predicate<String> needed) {

    /** Adds a command, or a {@link CommandLine} with subcommands. */
    void add(String name, Function<Console, Object> command) {
        if (needed.test(name)) {
            root.addSubcommand(name, command.apply(console));
        }
    }

    /** Lets a feature add its commands, which have these names. */
    void addAll(BiConsumer<CommandLine, Console> feature, String... names) {
        if (Stream.of(names).anyMatch(needed)) {
            feature.accept(root, console);
        }
    }
}
