package io.understudy.cli.copy;

import static io.understudy.cli.text.Columns.fit;
import static io.understudy.cli.text.Columns.right;

import io.understudy.cli.Console;
import io.understudy.cli.show.AnswerWords;
import io.understudy.cli.show.Bytes;
import io.understudy.cli.show.Style;
import io.understudy.cli.text.Durations;
import io.understudy.cli.text.ShortNames;
import io.understudy.cli.text.Wrapping;
import io.understudy.core.view.CopyRunView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** A run for people: a line of at most 80 cells for each database. */
final class RunLines {

    private static final int WIDTH = 80;

    /** More are not redrawn in place: they would not fit on a screen. */
    private static final int MOST = 20;

    private final AnswerWords words;
    private final Style style;

    RunLines(Console console) {
        this.words = new AnswerWords(console.messages());
        this.style = Style.of(console);
    }

    /** Returns a line for each database; of a great many only for those under way or failed. */
    List<String> of(CopyRunView run) {
        List<CopyRunView.Part> parts = run.parts();
        if (parts.size() <= MOST) {
            return parts.stream().map(this::of).toList();
        }
        long done = parts.stream().filter(p -> "DONE".equals(p.state())).count();
        List<String> lines = new ArrayList<>();
        lines.add("  " + words.text("run.count", done, parts.size()));
        parts.stream()
                .filter(p -> !"DONE".equals(p.state()) && !"WAITING".equals(p.step()))
                .limit(MOST - 1L)
                .map(this::of)
                .forEach(lines::add);
        return lines;
    }

    /** Returns the line of one database: step and node, how far, how fast, how long still. */
    String of(CopyRunView.Part part) {
        boolean ended = !"RUNNING".equals(part.state());
        String step =
                ended
                        ? words.of("copy-state", part.state())
                        : part.node() == null || "WAITING".equals(part.step())
                                ? words.of("copy-step", part.step())
                                : words.text(
                                        "run.step-on",
                                        words.of("copy-step", part.step()),
                                        part.node());
        return "  "
                + ShortNames.of(List.of(part.database()), 17).fit(part.database())
                + " "
                + paint(part.state()).apply(fit(step, 24))
                + right(progress(part, ended), 11)
                + right(ended ? "" : rate(part), 13)
                + right(ended ? "" : left(part), 12);
    }

    /** Returns what is wrong with a database, and below it what to do. */
    List<String> problem(CopyRunView.Part part) {
        List<String> lines = new ArrayList<>();
        String problem = part.problem() == null ? "" : ": " + words.heard(part.problem());
        lines.addAll(Wrapping.wrap(part.database() + problem, WIDTH - 2));
        if (part.next() != null) {
            Wrapping.wrap("-> " + words.heard(part.next()), WIDTH - 4)
                    .forEach(line -> lines.add("  " + line));
        }
        return lines;
    }

    private static String progress(CopyRunView.Part part, boolean ended) {
        if (part.percent() != null && !ended) {
            return part.percent() + " %";
        }
        return part.bytes() == 0 ? "" : Bytes.show(part.bytes());
    }

    private static String rate(CopyRunView.Part part) {
        return part.bytesPerSecond() == null ? "" : Bytes.show(part.bytesPerSecond()) + "/s";
    }

    private static String left(CopyRunView.Part part) {
        return part.leftSeconds() == null ? "" : Durations.show(part.leftSeconds() * 1000);
    }

    private UnaryOperator<String> paint(String state) {
        return switch (state) {
            case "DONE" -> style::good;
            case "FAILED" -> style::bad;
            case "STOPPED" -> style::warning;
            default -> text -> text;
        };
    }
}
