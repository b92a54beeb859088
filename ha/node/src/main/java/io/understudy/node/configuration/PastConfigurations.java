package io.understudy.node.configuration;

import io.understudy.cluster.configuration.Document;
import io.understudy.core.config.change.Change;
import io.understudy.core.config.change.GroupDiff;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.FormerConfiguration;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The last configurations that this node learned: an operator may go back to one, and whoever comes
 * second with a change is told who changed what since the version that he saw.
 */
final class PastConfigurations {

    static final int KEPT = 32;
    private static final int LINES = 12;

    private final Deque<Document> kept = new ArrayDeque<>();
    private final Function<String, List<GroupConfiguration>> groups;

    /**
     * @param groups reads a document; nothing where it cannot be read
     */
    PastConfigurations(Function<String, List<GroupConfiguration>> groups) {
        this.groups = groups;
    }

    synchronized void keep(Document document) {
        kept.addLast(document);
        if (kept.size() > KEPT) {
            kept.removeFirst();
        }
    }

    /** Returns all that are kept, the current one last. */
    synchronized List<Document> all() {
        return List.copyOf(kept);
    }

    /** Returns those that are kept from before {@code version}, the newest first. */
    synchronized List<FormerConfiguration> before(String version) {
        List<FormerConfiguration> all = new ArrayList<>();
        for (Document d : kept) {
            if (!d.version().toString().equals(version)) {
                all.add(
                        0,
                        new FormerConfiguration(
                                d.version().toString(),
                                d.author(),
                                d.node().value(),
                                d.time(),
                                d.text()));
            }
        }
        return all;
    }

    /**
     * Returns the refusal of a change that was made from a version no longer in force.
     *
     * @param seen the version it was made from
     * @param now what is in force
     */
    synchronized RefusedException changed(String seen, Optional<Document> now) {
        String version = now.map(d -> d.version().toString()).orElse("0.0");
        Phrase whose =
                now.map(
                                d ->
                                        Phrase.of(
                                                "applied-by",
                                                d.author(),
                                                d.node(),
                                                d.time(),
                                                since(seen, d)))
                        .orElse(Phrase.plain(""));
        return new RefusedException(
                ErrorCode.CONFIGURATION_CHANGED,
                Phrase.of("configuration-in-force-not", version, seen, whose));
    }

    private Phrase since(String seen, Document now) {
        boolean first = seen.equals("0.0");
        Optional<Document> old =
                kept.stream().filter(d -> d.version().toString().equals(seen)).findFirst();
        if (!first && old.isEmpty()) {
            return Phrase.plain("");
        }
        List<GroupConfiguration> before =
                old.map(d -> groups.apply(d.text())).orElse(List.<GroupConfiguration>of());
        List<String> lines =
                GroupDiff.between(before, groups.apply(now.text())).stream()
                        .map(Change::line)
                        .toList();
        String shown = lines.stream().limit(LINES).collect(Collectors.joining("; "));
        return lines.size() > LINES
                ? Phrase.of("changed-since-and-more", shown, lines.size() - LINES)
                : Phrase.of("changed-since", shown);
    }
}
