package io.understudy.cli.copy;

import static io.understudy.cli.text.Columns.cut;
import static io.understudy.cli.text.Columns.fit;
import static io.understudy.cli.text.Columns.width;

import io.understudy.cli.Console;
import io.understudy.cli.show.AnswerWords;
import io.understudy.cli.show.LocalTimes;
import io.understudy.cli.show.Style;
import io.understudy.cli.text.Wrapping;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.PreflightView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The comparison of two nodes: a line for each check, its mend below it; at most 80 columns. */
final class PreflightTable {

    private static final int WIDTH = 80;
    private static final int TITLE = 30;
    private static final int RESULT = 10;
    private static final int FOUND = 19;

    private final AnswerWords words;
    private final Style style;
    private final List<String> lines = new ArrayList<>();

    private PreflightTable(Console console) {
        this.words = new AnswerWords(console.messages());
        this.style = Style.of(console);
    }

    static List<String> lines(PreflightView view, Console console) {
        PreflightTable table = new PreflightTable(console);
        String time = LocalTimes.show(view.time());
        String key = view.passed() ? "preflight.passed" : "preflight.failed";
        String head = cut(table.words.text(key, view.instance(), time), WIDTH);
        table.lines.add(view.passed() ? table.style.good(head) : table.style.bad(head));
        table.lines.add(
                table.style.faint(
                        fit(table.words.text("preflight.check"), TITLE)
                                + fit(table.words.text("preflight.result"), RESULT + 1)
                                + fit(table.words.text("preflight.here"), FOUND + 1)
                                + cut(table.words.text("preflight.there"), FOUND)));
        view.checks().forEach(table::check);
        return table.lines;
    }

    private void check(PreflightView.Check check) {
        String title = words.of("preflight", check.code());
        if (check.about() != null) {
            title += ": " + check.about();
        }
        UnaryOperator<String> paint = paint(check.result());
        String result = paint.apply(fit(words.of("checkresult", check.result()), RESULT));
        String here = check.here() == null ? "" : check.here();
        String there = check.there() == null ? "" : check.there();
        boolean fits = width(here) <= FOUND && width(there) <= FOUND;
        String found = fits ? fit(here, FOUND + 1) + there : "";
        lines.add((fit(title, TITLE - 1) + " " + result + " " + found).stripTrailing());
        if (!fits) {
            wrapped(words.text("preflight.found-here", here), UnaryOperator.identity());
            wrapped(words.text("preflight.found-there", there), UnaryOperator.identity());
        }
        if (check.mend() != null) {
            wrapped(mend(check), paint);
        }
    }

    private String mend(PreflightView.Check check) {
        return check.mendKey() == null
                ? check.mend()
                : words.sentence(
                        new ExplanationView.Sentence(
                                check.mendKey(),
                                check.mendValues(),
                                check.mend(),
                                check.mendMessages()));
    }

    private void wrapped(String text, UnaryOperator<String> paint) {
        Wrapping.wrap(text, WIDTH - 4).forEach(line -> lines.add("    " + paint.apply(line)));
    }

    private UnaryOperator<String> paint(String result) {
        return switch (String.valueOf(result)) {
            case "PASSED" -> style::good;
            case "FAILED" -> style::bad;
            default -> style::warning;
        };
    }
}
