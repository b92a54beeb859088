package io.understudy.backup.repository;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An unbroken sequence of pieces, oldest first, and the archives that it continues.
 *
 * @param bases oldest first
 */
public record LogChain(List<LogPiece> pieces, List<Base> bases) {
    /**
     * @param first the index of the first piece that a restore from the archive needs
     * @param from the earliest time to which it can be restored
     */
    public record Base(ArchiveName archive, int first, Instant from) {}

    /** The whole seconds to which a database can be restored. */
    public record Window(Instant from, Instant to) {}

    /**
     * Returns the chain that leads to each last piece, that of the newest primary first.
     *
     * @param pieces of one database
     * @param archives that exist
     */
    static List<LogChain> of(Collection<LogPiece> pieces, Collection<ArchiveName> archives) {
        Map<String, LogPiece> byId = new HashMap<>();
        pieces.forEach(piece -> byId.put(piece.id(), piece));
        Set<String> continued = pieces.stream().map(LogPiece::previous).collect(Collectors.toSet());
        return pieces.stream()
                .filter(piece -> !continued.contains(piece.id()))
                .sorted(
                        Comparator.comparingLong(LogPiece::epoch)
                                .thenComparing(LogPiece::time)
                                .reversed())
                .map(last -> endingWith(last, byId, archives))
                .toList();
    }

    private static LogChain endingWith(
            LogPiece last, Map<String, LogPiece> byId, Collection<ArchiveName> archives) {
        List<LogPiece> path =
                new ArrayList<>(
                        Stream.iterate(last, Objects::nonNull, piece -> byId.get(piece.previous()))
                                .limit(byId.size())
                                .toList());
        Collections.reverse(path);
        Map<String, Integer> after = new HashMap<>();
        List<Base> bases = new ArrayList<>();
        for (LogPiece piece : path) {
            after.put(piece.previous(), after.size());
            piece.base()
                    .filter(base -> after.containsKey(base.since()))
                    .ifPresent(
                            base ->
                                    archives.stream()
                                            .filter(
                                                    archive ->
                                                            archive.created()
                                                                    .equals(base.archive()))
                                            .forEach(
                                                    archive ->
                                                            bases.add(
                                                                    new Base(
                                                                            archive,
                                                                            after.get(base.since()),
                                                                            piece.time()))));
        }
        return new LogChain(path, bases);
    }

    public LogPiece last() {
        return pieces.get(pieces.size() - 1);
    }

    /** Returns the pieces that a restore can need. */
    List<LogPiece> needed() {
        return bases.isEmpty() ? List.of() : pieces.subList(bases.get(0).first(), pieces.size());
    }

    /** Returns the pieces that bring an archive to a time; empty if this chain cannot. */
    Optional<List<LogPiece>> toTime(ArchiveName archive, Instant time) {
        return bases.stream()
                .filter(base -> base.archive().equals(archive) && !base.from().isAfter(time))
                .findFirst()
                .flatMap(
                        base ->
                                IntStream.range(base.first(), pieces.size())
                                        .filter(index -> !pieces.get(index).time().isBefore(time))
                                        .boxed()
                                        .findFirst()
                                        .map(end -> pieces.subList(base.first(), end + 1)));
    }

    /** Returns the windows of some chains, oldest first; those that overlap are one. */
    public static List<Window> windows(List<LogChain> chains) {
        List<Window> all =
                chains.stream()
                        .filter(chain -> !chain.bases.isEmpty())
                        .map(
                                chain ->
                                        new Window(
                                                chain.bases
                                                        .get(0)
                                                        .from()
                                                        .plusMillis(999)
                                                        .truncatedTo(ChronoUnit.SECONDS),
                                                chain.last()
                                                        .time()
                                                        .truncatedTo(ChronoUnit.SECONDS)))
                        .filter(window -> !window.from().isAfter(window.to()))
                        .sorted(Comparator.comparing(Window::from))
                        .toList();
        List<Window> merged = new ArrayList<>();
        for (Window window : all) {
            int last = merged.size() - 1;
            if (last < 0 || window.from().isAfter(merged.get(last).to())) {
                merged.add(window);
            } else if (window.to().isAfter(merged.get(last).to())) {
                merged.set(last, new Window(merged.get(last).from(), window.to()));
            }
        }
        return merged;
    }
}
