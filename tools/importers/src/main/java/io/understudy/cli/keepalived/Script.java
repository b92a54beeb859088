package io.understudy.cli.keepalived;

import io.understudy.text.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A command of a probe or hook, as a program with its arguments. */
record Script(List<String> words) {

    private static final Set<String> SHELL_WORDS = Set.of("[[", "!", "if", "exit", "exec", "cd");

    /**
     * Converts a script of the configuration.
     *
     * @param arguments appended to those in {@code text}
     * @param user the user and optionally the group to run as; empty for root
     */
    static Script of(
            Statement statement, List<String> arguments, List<String> user, Report report) {
        String text = statement.value();
        List<String> words = new ArrayList<>();
        if (!user.isEmpty() && !user.stream().allMatch("root"::equals)) {
            words.addAll(List.of("/sbin/runuser", "-u", user.get(0)));
            user.stream().skip(1).limit(1).forEach(group -> words.addAll(List.of("-g", group)));
            words.add("--");
        }
        List<String> split = LineTokenizer.ofCommand(text, statement.source());
        if (split.isEmpty()) {
            throw statement.invalid();
        }
        if (LineTokenizer.indexOfUnquoted(text, "|&;<>`(") >= 0
                || SHELL_WORDS.contains(split.get(0))) {
            report.add(Reason.SHELL, statement);
            String line = (text + " " + new Script(arguments).quoted()).strip();
            words.addAll(List.of("/bin/bash", "-c", line));
        } else {
            words.addAll(split);
            words.addAll(arguments);
        }
        return new Script(List.copyOf(words));
    }

    /** Returns one command that runs the scripts in order, each even if an earlier one fails. */
    static Script sequence(List<Script> scripts) {
        return scripts.size() == 1
                ? scripts.get(0)
                : shell(scripts.stream().map(Script::quoted).collect(Collectors.joining("; ")));
    }

    /** Returns a command that succeeds if this one fails. */
    Script negated() {
        return shell("! " + quoted());
    }

    /** Returns the words with an absolute program first, as a hook requires. */
    List<String> absolute() {
        return words.get(0).startsWith("/")
                ? words
                : Stream.concat(Stream.of("/usr/bin/env"), words.stream()).toList();
    }

    private static Script shell(String line) {
        return new Script(List.of("/bin/sh", "-c", line));
    }

    private String quoted() {
        return words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    }
}
