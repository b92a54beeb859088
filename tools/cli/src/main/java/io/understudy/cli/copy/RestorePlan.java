package io.understudy.cli.copy;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.show.LocalTimes;
import io.understudy.cli.text.Wrapping;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopySetView;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A restore before it begins: what it would replace on the node that is asked, and what would be
 * lost.
 *
 * @param console for texts
 * @param copies as the node sees them that is to restore
 * @param sets what that node keeps, newest first
 */
public record RestorePlan(Console console, CopiesView copies, List<CopySetView> sets) {

    private static final int WIDTH = 80;

    /**
     * One database.
     *
     * @param of which
     * @param now what is there; null: that is not known, or there is none
     * @param set what comes in its place
     */
    record Change(CopiesView.Database of, CopiesView.Copy now, CopySetView set) {

        String database() {
            return of.name();
        }

        /** Returns whether the live database was made from this set, and not changed since. */
        boolean isCurrent() {
            return now != null && set.id().equals(now.restoredSet()) && !now.ownChanges();
        }
    }

    /**
     * Returns what is replaced by what.
     *
     * @param asked which databases; none: all of which this node keeps a newer set
     * @param id which set; null: the newest of each database
     * @param replaceOwn whether changes of this node's own may be replaced
     * @throws io.understudy.cli.Failure if that cannot or must not be done; the node would say no
     *     as well, but only after the question
     */
    List<Change> changes(List<String> asked, String id, boolean replaceOwn) {
        if (copies.node().equals(copies.active())) {
            throw console.failure(
                    ExitCode.FAILED, "restore.serves", copies.node(), copies.instance());
        }
        List<Change> changes = new ArrayList<>();
        for (String database : wanted(asked, id)) {
            CopySetView set =
                    sets.stream()
                            .filter(s -> s.database().equals(database))
                            .filter(s -> id == null || s.id().equals(id))
                            .findFirst()
                            .orElseThrow(() -> missing(database, id));
            Change change = new Change(of(database, id), copy(database).orElse(null), set);
            // Who names neither database nor set wants what is new.
            if (!asked.isEmpty() || id != null || !change.isCurrent()) {
                changes.add(change);
            }
        }
        if (changes.isEmpty()) {
            throw console.failure(
                    ExitCode.FAILED, "restore.current", copies.node(), copies.instance());
        }
        String own =
                changes.stream()
                        .filter(c -> c.now() != null && c.now().ownChanges())
                        .map(Change::database)
                        .collect(Collectors.joining(" "));
        if (!own.isEmpty() && !replaceOwn) {
            throw console.failure(ExitCode.FAILED, "restore.own", own, copies.node());
        }
        return changes;
    }

    private List<String> wanted(List<String> asked, String id) {
        if (!asked.isEmpty()) {
            return asked;
        }
        List<String> kept =
                sets.stream()
                        .filter(s -> id == null || s.id().equals(id))
                        .map(CopySetView::database)
                        .distinct()
                        .toList();
        if (kept.isEmpty()) {
            throw id == null
                    ? console.failure(
                            ExitCode.FAILED, "restore.nothing", copies.node(), copies.instance())
                    : missing(copies.instance(), id);
        }
        return kept;
    }

    private RuntimeException missing(String of, String id) {
        return id == null
                ? console.failure(ExitCode.FAILED, "restore.nothing", copies.node(), of)
                : console.failure(
                        ExitCode.FAILED,
                        "restore.no-set",
                        copies.node(),
                        id,
                        of,
                        copies.instance());
    }

    private CopiesView.Database of(String database, String id) {
        return copies.databases().stream()
                .filter(d -> d.name().equals(database))
                .findFirst()
                .orElseThrow(() -> missing(database, id));
    }

    private Optional<CopiesView.Copy> copy(String database) {
        return copies.databases().stream()
                .filter(d -> d.name().equals(database))
                .flatMap(d -> d.copies().stream())
                .filter(c -> c.node().equals(copies.node()))
                .findFirst();
    }

    /** Returns what to read before the question, at most 80 cells wide. */
    List<String> lines(List<Change> changes) {
        List<String> lines = new ArrayList<>();
        List<Change> kept = changes.stream().filter(c -> !c.of().cold()).toList();
        if (!kept.isEmpty()) {
            unpacked(lines, kept);
        }
        if (kept.size() < changes.size()) {
            replaced(lines, changes.stream().filter(c -> c.of().cold()).toList());
        }
        return lines;
    }

    private void unpacked(List<String> lines, List<Change> changes) {
        wrapped(lines, 0, "restore.beside", copies.node());
        for (Change change : changes) {
            String name = change.database();
            wrapped(lines, 2, "restore.unpacked", name, LocalTimes.show(change.set().taken()));
            wrapped(lines, 4, "restore.where", change.of().unpackedTo());
        }
    }

    private void replaced(List<String> lines, List<Change> changes) {
        wrapped(lines, 0, "restore.plan", copies.node());
        for (Change change : changes) {
            String name = change.database();
            wrapped(lines, 2, "restore.becomes", name, LocalTimes.show(change.set().taken()));
            CopiesView.Copy now = change.now();
            if (now == null) {
                continue;
            }
            if (now.ownChanges()) {
                wrapped(lines, 4, "restore.loses-own", name);
            } else if (isOlder(change)) {
                wrapped(lines, 4, "restore.older", LocalTimes.show(now.restoredTime()));
            }
            if (now.previous()) {
                wrapped(lines, 4, "restore.deletes", name);
            }
        }
        wrapped(lines, 0, "restore.kept");
        lines.add("  understudy backup standby undo " + copies.instance() + " NAME");
    }

    private static boolean isOlder(Change change) {
        return change.now().restoredTime() != null
                && OffsetDateTime.parse(change.set().taken())
                        .isBefore(OffsetDateTime.parse(change.now().restoredTime()));
    }

    private void wrapped(List<String> lines, int indent, String key, Object... arguments) {
        for (String line : Wrapping.wrap(console.messages().text(key, arguments), WIDTH - indent)) {
            lines.add(" ".repeat(indent) + line);
        }
    }
}
