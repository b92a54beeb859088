package io.understudy.cli.help;

import io.understudy.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Finds the commands that unknown words may stand for. */
final class Suggestions {
    private static final int MAX = 3;
    private static final List<String> READING = List.of("list", "status", "show", "ls", "get");
    private static final Pattern DESTRUCTIVE =
            Pattern.compile(
                    "stop|remove|drop.*|discard|disable|clear|reset.*|revoke|unpair|disconnect|release|resync|replace-live|drain|cancel");

    private Suggestions() {}

    /** Returns a subcommand of the parent, or else the best paths of the whole tree. */
    static List<String> find(CommandLine parent, List<String> unknown, Supplier<CommandLine> tree) {
        List<String> verbs = visible(parent).map(CommandLine::getCommandName).toList();
        if (verbs.isEmpty() || unknown.isEmpty()) {
            return List.of();
        }
        String word = unknown.get(0);
        Optional<String> verb =
                READING.contains(word) && parent.getParent() != null
                        ? READING.stream().filter(verbs::contains).findFirst()
                        : Nearest.to(
                                word, verbs.stream().filter(one -> resembles(word, one)).toList());
        if (verb.isPresent()) {
            return List.of(verb.get());
        }
        List<String> typed = Stream.concat(path(parent).stream(), unknown.stream()).toList();
        TreeMap<Long, List<String>> byScore = new TreeMap<>();
        descendants(tree.get())
                .filter(command -> isTyped(command.getCommandName(), typed))
                .map(Suggestions::path)
                .filter(path -> path.stream().anyMatch(name -> resembles(word, name)))
                .forEach(
                        path ->
                                byScore.computeIfAbsent(
                                                path.stream()
                                                        .filter(name -> isTyped(name, typed))
                                                        .count(),
                                                score -> new ArrayList<>())
                                        .add("understudy " + String.join(" ", path)));
        return byScore.isEmpty()
                ? List.of()
                : byScore.lastEntry().getValue().stream().limit(MAX).toList();
    }

    private static boolean isTyped(String name, List<String> typed) {
        return typed.stream().anyMatch(word -> resembles(word, name));
    }

    /** A command that stops or deletes is offered only for a word that also begins like it. */
    private static boolean resembles(String word, String name) {
        return Nearest.to(word, List.of(name)).isPresent()
                && (!DESTRUCTIVE.matcher(name).matches() || word.startsWith(name.substring(0, 3)));
    }

    private static List<String> path(CommandLine command) {
        return Stream.of(command.getCommandSpec().qualifiedName().split(" ", -1)).skip(1).toList();
    }

    private static Stream<CommandLine> visible(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .filter(one -> !one.getCommandSpec().usageMessage().hidden());
    }

    private static Stream<CommandLine> descendants(CommandLine parent) {
        return visible(parent).flatMap(one -> Stream.concat(Stream.of(one), descendants(one)));
    }
}
