package io.understudy.cli.copy;

import static io.understudy.cli.text.Columns.cut;
import static io.understudy.cli.text.Columns.fit;
import static io.understudy.cli.text.Columns.right;
import static io.understudy.cli.text.Columns.width;

import io.understudy.cli.Console;
import io.understudy.cli.show.AnswerWords;
import io.understudy.cli.show.LocalTimes;
import io.understudy.cli.show.Style;
import io.understudy.cli.text.Durations;
import io.understudy.cli.text.ShortNames;
import io.understudy.cli.text.Wrapping;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.CopySetView;
import io.understudy.text.ShellWord;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The cold copies of an instance on a page of 80 columns. */
final class CopiesScreen {

    private static final int WIDTH = 80;

    private final CopiesView view;
    private final AnswerWords words;
    private final Style style;
    private final RunLines runs;
    private final ShortNames nodes;
    private final ShortNames names;
    private final List<String> lines = new ArrayList<>();

    private CopiesScreen(CopiesView view, Console console) {
        this.view = view;
        this.words = new AnswerWords(console.messages());
        this.style = Style.of(console);
        this.runs = new RunLines(console);
        this.nodes = ShortNames.of(view.nodes().stream().map(CopiesView.OfNode::node).toList(), 12);
        this.names =
                ShortNames.of(
                        view.databases().stream().map(CopiesView.Database::name).toList(), 17);
    }

    /** Returns the page's lines, none wider than 80 cells. */
    static List<String> lines(CopiesView view, Console console) {
        CopiesScreen screen = new CopiesScreen(view, console);
        screen.head();
        screen.nodes();
        screen.databases();
        screen.runs();
        return screen.lines;
    }

    private void head() {
        String time = LocalTimes.show(view.time());
        String left = words.text("copies.head", view.instance(), view.node());
        lines.add(style.strong(fit(left, WIDTH - width(time) - 1)) + " " + time);
        String next =
                view.next() == null
                        ? words.text("copies.no-next")
                        : words.text(
                                "copies.next",
                                LocalTimes.show(view.next()),
                                view.schedule(),
                                view.zone());
        wrapped(0, next, UnaryOperator.identity());
    }

    private void nodes() {
        for (CopiesView.OfNode node : view.nodes()) {
            String does = words.of("copy-mode", node.mode());
            String serves = node.node().equals(view.active()) ? words.text("copies.serves") : "";
            lines.add("  " + nodes.fit(node.node()) + " " + cut(does + serves, WIDTH - 15));
            if (!node.answered()) {
                wrapped(15, words.text("copies.silent"), style::warning);
            }
        }
    }

    private void databases() {
        lines.add("");
        lines.add(
                style.faint(
                        fit(words.text("status.database"), 18)
                                + right(words.text("copies.loses"), 16)
                                + "  "
                                + fit(words.text("copies.newest"), 21)
                                + cut(words.text("copies.restored"), 22)));
        view.databases().forEach(this::database);
        String replaced =
                view.databases().stream()
                        .filter(d -> d.copies().stream().anyMatch(CopiesView.Copy::previous))
                        .map(CopiesView.Database::name)
                        .collect(Collectors.joining(" "));
        if (!replaced.isEmpty()) {
            lines.add("");
            wrapped(0, words.text("copies.previous", replaced), UnaryOperator.identity());
            lines.add("  understudy backup standby undo " + view.instance() + " NAME");
        }
    }

    private void database(CopiesView.Database database) {
        UnaryOperator<String> paint = paint(database.level());
        boolean none = "NONE".equals(database.level());
        if (!database.cold()) {
            kept(database, none, paint);
            return;
        }
        String loses =
                database.ageSeconds() != null
                        ? Durations.show(database.ageSeconds() * 1000)
                        : none
                                ? words.text("copies.all")
                                : words.of("copy-level", database.level());
        lines.add(
                names.fit(database.name())
                        + " "
                        + paint.apply(right(loses, 16))
                        + "  "
                        + fit(LocalTimes.show(newest(database)), 21)
                        + cut(LocalTimes.show(restored(database)), 22));
        if ("LATE".equals(database.level())) {
            wrapped(2, words.text("copies.late"), paint);
        }
        database.copies().forEach(copy -> copy(database, copy));
    }

    /** One whose copies are kept beside it: a failover loses nothing by their age. */
    private void kept(CopiesView.Database database, boolean none, UnaryOperator<String> paint) {
        lines.add(
                names.fit(database.name())
                        + " "
                        + right(words.text("copies.nothing"), 16)
                        + "  "
                        + LocalTimes.show(newest(database)));
        if (none || "LATE".equals(database.level())) {
            wrapped(2, words.text(none ? "copies.no-set" : "copies.late-set"), paint);
        }
        database.copies().forEach(copy -> copy(database, copy));
    }

    /** What is not as it should be with a database on one node. */
    private void copy(CopiesView.Database database, CopiesView.Copy copy) {
        boolean standsBy = !copy.node().equals(view.active());
        if (copy.ownChanges() && standsBy) {
            wrapped(2, words.text("copies.own", copy.node()), style::warning);
        }
        if (copy.waitingSet() != null) {
            wrapped(2, words.text("copies.waits", copy.waitingSet()), style::warning);
            String names = view.instance() + " " + ShellWord.of(database.name());
            lines.add("    understudy backup standby restore " + names + " --replace-own");
        }
        CopySetView.Drill drill = copy.drill();
        if (drill != null && !drill.passed()) {
            String time = LocalTimes.show(drill.time());
            wrapped(
                    2,
                    words.text("backup.drill-failed", time, words.heard(drill.problem())),
                    style::bad);
        }
    }

    private String newest(CopiesView.Database database) {
        return latest(database.copies().stream().map(CopiesView.Copy::newestTime).toList());
    }

    /** What a failover would serve: the node that serves now does not count. */
    private String restored(CopiesView.Database database) {
        return latest(
                database.copies().stream()
                        .filter(c -> !c.node().equals(view.active()))
                        .map(CopiesView.Copy::restoredTime)
                        .toList());
    }

    private static String latest(List<String> times) {
        return times.stream()
                .filter(Objects::nonNull)
                .max(Comparator.comparing(OffsetDateTime::parse))
                .orElse(null);
    }

    private void runs() {
        if (!view.runs().isEmpty()) {
            lines.add("");
        }
        for (CopyRunView run : view.runs()) {
            String what = words.of("copy-kind", run.kind());
            String state = words.of("copy-state", run.state());
            String by = by(run.by());
            String line =
                    words.text(
                            "copies.run", LocalTimes.show(run.begun()), what, state, by, run.id());
            wrapped(0, line, "FAILED".equals(run.state()) ? style::bad : UnaryOperator.identity());
            if ("RUNNING".equals(run.state())) {
                lines.addAll(runs.of(run));
            }
            run.parts().stream()
                    .filter(part -> part.problem() != null)
                    .flatMap(part -> runs.problem(part).stream())
                    .forEach(problem -> lines.add("  " + problem));
        }
    }

    private UnaryOperator<String> paint(String level) {
        return switch (String.valueOf(level)) {
            case "GOOD" -> style::good;
            case "OFF" -> style::faint;
            case "LATE" -> style::warning;
            default -> style::bad;
        };
    }

    private void wrapped(int indent, String text, UnaryOperator<String> paint) {
        for (String line : Wrapping.wrap(text, WIDTH - indent)) {
            lines.add(" ".repeat(indent) + paint.apply(line));
        }
    }

    /** What begins runs by itself has a name of its own in each language; people have theirs. */
    private String by(String who) {
        return switch (who) {
            case "SCHEDULE" -> words.text("copies.schedule");
            case "MOVE" -> words.text("copies.move");
            case "ARRIVAL" -> words.text("copies.arrival");
            default -> who;
        };
    }
}
