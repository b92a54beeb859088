package io.understudy.cluster.member;

import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Which members an operator has removed. A document of its own, changed by a majority and kept on
 * every member's disk: members that know of it refuse the removed one, except that it may learn the
 * configuration, and that it is removed. Safe for use by several threads.
 *
 * @param document keeps them; closed by its owner
 * @param clock wall time
 */
public record Removals(ReplicatedConfiguration document, Clock clock) {

    /** The space of its registers. */
    static final String SPACE = "removals";

    /**
     * Where a removed member may still call: whoever learns a value may have to complete it. It
     * leads to no service, which needs the ledger.
     */
    private static final List<String> OPEN = List.of("/" + SPACE + "/", "/configuration/");

    /** On disk and on the wire. */
    record Kept(Map<String, Removal> removed) {}

    /**
     * A removal.
     *
     * @param by who said so
     * @param at when, ISO 8601 with offset
     */
    public record Removal(String by, String at) {}

    /** Returns the removal of {@code member}, as this member knows. */
    public Optional<Removal> of(NodeName member) {
        return Optional.ofNullable(
                read(document.current().map(Document::text).orElse("")).get(member.value()));
    }

    /**
     * Returns why a call of {@code member} is refused; empty if it is not.
     *
     * @param path what it calls
     */
    Optional<Phrase> refusal(NodeName member, String path) {
        return of(member)
                .filter(removal -> OPEN.stream().noneMatch(path::startsWith))
                .map(removal -> Phrase.of("peer.removed", member, removal.at(), removal.by()));
    }

    /**
     * Notes a removal.
     *
     * @return the one in force, perhaps an earlier one; exceptionally {@link
     *     io.understudy.core.ledger.NoQuorumException}, and then it may happen yet
     */
    public CompletionStage<Removal> remove(NodeName member, String by) {
        String at = OffsetDateTime.now(clock).truncatedTo(ChronoUnit.SECONDS).toString();
        return change(by, all -> all.putIfAbsent(member.value(), new Removal(by, at)))
                .thenApply(now -> now.get(member.value()));
    }

    /**
     * Takes a removal back.
     *
     * @return whether there was one; exceptionally as above
     */
    public CompletionStage<Boolean> admit(NodeName member, String by) {
        boolean removed = of(member).isPresent();
        return change(by, all -> all.remove(member.value())).thenApply(now -> removed);
    }

    /** Lets this member's voter vote again after its file was damaged; an operator's act. */
    public CompletionStage<Boolean> readmit() {
        return document.readmit();
    }

    private CompletionStage<Map<String, Removal>> change(
            String by, Consumer<Map<String, Removal>> change) {
        return document.change(
                        by,
                        text -> {
                            Map<String, Removal> before = read(text);
                            Map<String, Removal> after = new TreeMap<>(before);
                            change.accept(after);
                            return after.equals(before)
                                    ? text
                                    : new String(
                                            PeerJson.write(new Kept(after)),
                                            StandardCharsets.UTF_8);
                        })
                .thenApply(Removals::read);
    }

    private static Map<String, Removal> read(String text) {
        try {
            return text.isEmpty()
                    ? Map.of()
                    : PeerJson.read(text.getBytes(StandardCharsets.UTF_8), Kept.class).removed();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The replicated removals cannot be read; do all members run the same version?",
                    e);
        }
    }
}
