package io.understudy.backup.repository;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Store;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
        List<ArchiveName> candidates = index.newest().stream().filter(archives).toList();
        if (candidates.isEmpty()) {
            throw new BackupException(Phrase.of("backup.none-there"), Phrase.of("backup.see-list"));
        }
        RestorePoint point = best(index, candidates, wanted, until);
        if (until.isPresent() && point.logs.isEmpty()) {
            String windows =
                    chains(index, wanted).entrySet().stream()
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

    /**
     * As {@link #choose}, among at least one archive, newest first, and whether or not it reaches
     * the time.
     */
    public static RestorePoint best(
            RepositoryIndex index,
            List<ArchiveName> candidates,
            Predicate<Store> wanted,
            Optional<Instant> until) {
        Map<Store, List<LogChain>> chains = chains(index, wanted);
        return candidates.stream()
                .map(archive -> from(archive, chains, until))
                .reduce(
                        (point, older) ->
                                (until.isPresent()
                                                ? older.logs.size() > point.logs.size()
                                                : older.reachesFurther(point))
                                        ? older
                                        : point)
                .orElseThrow();
    }

    private static Map<Store, List<LogChain>> chains(
            RepositoryIndex index, Predicate<Store> wanted) {
        return index.filter(any -> true, piece -> wanted.test(piece.store())).chains();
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
            // A chain that only earlier archives lead to has been replaced, whatever its times are.
            Instant saved =
                    chains.getValue().stream()
                            .filter(
                                    chain ->
                                            !logs.containsKey(store)
                                                    || chain.bases().isEmpty()
                                                    || chain.bases().stream()
                                                            .anyMatch(
                                                                    base ->
                                                                            ArchiveName.ORDER
                                                                                            .compare(
                                                                                                    base
                                                                                                            .archive(),
                                                                                                    archive)
                                                                                    >= 0))
                            .findFirst()
                            .map(chain -> chain.last().time().truncatedTo(ChronoUnit.SECONDS))
                            .orElse(Instant.MIN);
            if (until.isEmpty() && wanted.test(store) && saved.isAfter(timeOf(store))) {
                throw new BackupException(
                        Phrase.of("backup.log-gap", store, timeOf(store), saved), next);
            }
        }
    }

    /** Times are compared only where nothing else tells, because a clock may have been wrong. */
    private boolean reachesFurther(RestorePoint newer) {
        return logs.keySet().stream()
                .anyMatch(
                        store ->
                                newer.logs.containsKey(store)
                                        ? lastEpoch(store) > newer.lastEpoch(store)
                                        : timeOf(store).isAfter(newer.timeOf(store)));
    }

    private long lastEpoch(Store store) {
        return logs.get(store).get(logs.get(store).size() - 1).epoch();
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
