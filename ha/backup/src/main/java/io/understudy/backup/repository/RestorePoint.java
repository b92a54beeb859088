package io.understudy.backup.repository;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Store;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a restore reads: an archive, and the log that follows it.
 *
 * @param until empty for all of the log
 * @param logs only of the databases that have some
 */
public record RestorePoint(
        ArchiveName archive, Optional<Instant> until, Map<Store, List<LogPiece>> logs) {
    /**
     * Chooses the archive from which most databases reach a time, or the newest data.
     *
     * @param index of one cluster
     * @param archives those to choose from
     * @param wanted the databases that are to be restored
     */
    public static RestorePoint choose(
            RepositoryIndex index,
            Predicate<ArchiveName> archives,
            Predicate<Store> wanted,
            Optional<Instant> until)
            throws BackupException {
        Map<Store, List<LogChain>> chains = new HashMap<>(index.chains());
        chains.keySet().removeIf(wanted.negate());
        Comparator<RestorePoint> best =
                until.isPresent()
                        ? Comparator.comparingInt(point -> point.logs.size())
                        : Comparator.comparing(RestorePoint::reach);
        RestorePoint point =
                index.newest().stream()
                        .filter(archives)
                        .map(archive -> from(archive, chains, until))
                        .max(best.thenComparing(one -> one.archive.created()))
                        .orElseThrow(
                                () ->
                                        new BackupException(
                                                Phrase.of("backup.none-there"),
                                                Phrase.of("backup.see-list")));
        if (until.isPresent() && point.logs.isEmpty()) {
            String windows =
                    chains.entrySet().stream()
                            .flatMap(
                                    one ->
                                            LogChain.windows(one.getValue()).stream()
                                                    .map(
                                                            window ->
                                                                    one.getKey()
                                                                            + " "
                                                                            + window.from()
                                                                            + " – "
                                                                            + window.to()))
                            .sorted()
                            .collect(Collectors.joining("; "));
            throw new BackupException(
                    windows.isEmpty()
                            ? Phrase.of("backup.no-window")
                            : Phrase.of("backup.outside-window", until.get(), windows),
                    Phrase.of("backup.choose-time"));
        }
        return point;
    }

    /** Chooses the last archive up to a time, for data that has no log, such as a directory. */
    public static RestorePoint archivedBy(
            RepositoryIndex index, Predicate<ArchiveName> archives, Instant time)
            throws BackupException {
        return index.newest().stream()
                .filter(archives)
                .filter(one -> !one.created().truncatedTo(ChronoUnit.SECONDS).isAfter(time))
                .findFirst()
                .map(archive -> new RestorePoint(archive, Optional.of(time), Map.of()))
                .orElseThrow(
                        () ->
                                new BackupException(
                                        Phrase.of("backup.none-before", time),
                                        Phrase.of("backup.see-list")));
    }

    private static RestorePoint from(
            ArchiveName archive, Map<Store, List<LogChain>> chains, Optional<Instant> until) {
        Map<Store, List<LogPiece>> logs = new HashMap<>();
        chains.forEach(
                (store, own) ->
                        own.stream()
                                .flatMap(
                                        chain ->
                                                chain
                                                        .toTime(
                                                                archive,
                                                                until.orElse(chain.last().time()))
                                                        .stream())
                                .findFirst()
                                .ifPresent(pieces -> logs.put(store, pieces)));
        return new RestorePoint(archive, until, logs);
    }

    /**
     * Throws if the newest data is wanted, and a database has later log that this restore cannot
     * reach.
     *
     * @param next how to restore anyway
     */
    public void requireNoGap(RepositoryIndex index, Predicate<Store> wanted, Phrase next)
            throws BackupException {
        for (Map.Entry<Store, List<LogChain>> chains : index.chains().entrySet()) {
            Store store = chains.getKey();
            Instant saved = chains.getValue().get(0).last().time().truncatedTo(ChronoUnit.SECONDS);
            if (until.isEmpty() && wanted.test(store) && saved.isAfter(timeOf(store))) {
                throw new BackupException(
                        Phrase.of("backup.log-gap", store, timeOf(store), saved), next);
            }
        }
    }

    private Instant reach() {
        return logs.keySet().stream()
                .map(this::timeOf)
                .max(Comparator.naturalOrder())
                .orElse(archive.created());
    }

    /** Returns the time whose data a store gets. */
    public Instant timeOf(Store store) {
        List<LogPiece> pieces = logs.get(store);
        return pieces == null
                ? archive.created().truncatedTo(ChronoUnit.SECONDS)
                : until.orElse(
                        pieces.get(pieces.size() - 1).time().truncatedTo(ChronoUnit.SECONDS));
    }
}
