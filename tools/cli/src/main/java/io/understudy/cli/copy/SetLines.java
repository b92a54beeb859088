package io.understudy.cli.copy;

import static io.understudy.cli.text.Columns.fit;
import static io.understudy.cli.text.Columns.right;

import io.understudy.cli.Console;
import io.understudy.cli.show.AnswerWords;
import io.understudy.cli.show.Bytes;
import io.understudy.cli.show.LocalTimes;
import io.understudy.cli.show.Style;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.Durations;
import io.understudy.cli.text.ShortNames;
import io.understudy.cli.text.Wrapping;
import io.understudy.core.view.CopySetView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Sets for people, by database, newest first, at most 80 columns. */
final class SetLines {

    private static final int WIDTH = 80;
    private static final int BEFORE_ID = 2 + 21 + 11 + 2 + 13;

    private final AnswerWords words;
    private final Style style;
    private final List<String> lines = new ArrayList<>();

    private SetLines(Console console) {
        this.words = new AnswerWords(console.messages());
        this.style = Style.of(console);
    }

    static List<String> of(List<CopySetView> sets, Console console) {
        SetLines page = new SetLines(console);
        Map<String, List<CopySetView>> databases = new LinkedHashMap<>();
        sets.forEach(s -> databases.computeIfAbsent(s.database(), d -> new ArrayList<>()).add(s));
        page.lines.add(
                page.style.faint(
                        "  "
                                + fit(page.words.text("backup.data-from"), 21)
                                + right(page.words.text("backup.size"), 11)
                                + "  "
                                + fit(page.words.text("status.node"), 13)
                                + page.words.text("backup.set")));
        databases.forEach(page::database);
        return page.lines;
    }

    private void database(String name, List<CopySetView> sets) {
        lines.add(style.strong(Columns.cut(name, WIDTH)));
        ShortNames nodes = ShortNames.of(sets.stream().map(CopySetView::node).toList(), 12);
        sets.forEach(set -> set(set, nodes));
    }

    private void set(CopySetView set, ShortNames nodes) {
        String facts =
                "  "
                        + fit(LocalTimes.show(set.taken()), 21)
                        + right(Bytes.show(set.storedBytes()), 11)
                        + "  "
                        + nodes.fit(set.node())
                        + " ";
        // An id is there to be copied: it is never cut.
        if (Columns.width(set.id()) <= WIDTH - BEFORE_ID) {
            lines.add(facts + set.id());
        } else {
            lines.add(facts.stripTrailing());
            lines.add("    " + set.id());
        }
        if (set.restored()) {
            remark(words.text("backup.live", set.node()), style::good);
        }
        drill(set.drill());
    }

    private void drill(CopySetView.Drill drill) {
        if (drill == null) {
            return;
        }
        String time = LocalTimes.show(drill.time());
        if (drill.passed()) {
            remark(
                    words.text("backup.drill-passed", time, Durations.show(drill.millis())),
                    style::good);
        } else {
            remark(words.text("backup.drill-failed", time, drill.problem()), style::bad);
        }
    }

    private void remark(String text, UnaryOperator<String> paint) {
        Wrapping.wrap(text, WIDTH - 4).forEach(line -> lines.add("    " + paint.apply(line)));
    }
}
