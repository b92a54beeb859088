package io.understudy.cli.show;

import io.understudy.cli.text.Wrapping;
import io.understudy.core.view.DirectoryView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The replicated directories of an instance: the lag of each, and the problems of both nodes. */
final class DirectoryLines {

    private static final int WIDTH = 80;

    private DirectoryLines() {}

    static List<String> lines(List<DirectoryView> directories, AnswerWords words, Style style) {
        List<String> lines = new ArrayList<>();
        for (DirectoryView directory : directories) {
            if (directory.sends()) {
                add(
                        lines,
                        state(directory, words),
                        directory.current() ? UnaryOperator.identity() : style::warning);
            }
            if (directory.problem() != null) {
                add(
                        lines,
                        directory.node() + ": " + words.heard(directory.problem()),
                        style::warning);
            }
        }
        return lines;
    }

    private static String state(DirectoryView directory, AnswerWords words) {
        return directory.lagSeconds() == null
                ? words.text("files.incomplete", directory.path())
                : words.text(
                        "files.lag",
                        directory.path(),
                        directory.entries(),
                        directory.lagSeconds(),
                        directory.maxLagSeconds());
    }

    private static void add(List<String> lines, String text, UnaryOperator<String> paint) {
        Wrapping.wrap(text, WIDTH - 4).forEach(part -> lines.add("    " + paint.apply(part)));
    }
}
