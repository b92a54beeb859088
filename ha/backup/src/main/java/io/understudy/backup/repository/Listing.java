package io.understudy.backup.repository;

import io.understudy.backup.archive.Store;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds an index from the files of a repository, with a limited part of the log. */
final class Listing {
    /** About 140 days of one database. */
    private static final int MAX_PIECES = 200_000;

    private final Map<ArchiveName, Long> archives = new HashMap<>();
    private final Set<String> confirmed = new HashSet<>();
    private final Map<String, Instant> remains = new HashMap<>();
    private final Map<String, Long> packFiles = new HashMap<>();
    private final Set<String> archivedAway = new HashSet<>();
    private final PriorityQueue<LogPiece> pieces;
    private final Map<String, String> prefixes = new HashMap<>();
    private final Map<Store, Store> stores = new HashMap<>();
    private boolean cut;

    /**
     * @param around the log that is furthest from this time is left out
     */
    Listing(Instant around) {
        pieces =
                new PriorityQueue<>(
                        Comparator.comparingLong(
                                piece ->
                                        -Math.abs(
                                                piece.time().getEpochSecond()
                                                        - around.getEpochSecond())));
    }

    /**
     * @param away whether it is in a storage class from which it has to be retrieved
     */
    void add(String name, long bytes, boolean away) {
        if (name.startsWith(
                RepositoryIndex.PACKS, name.indexOf('/') - RepositoryIndex.PACKS.length())) {
            packFiles.put(name, bytes);
        } else if (name.contains("/")) {
            LogPiece.parse(name).ifPresent(piece -> add(piece, name, bytes));
            return;
        } else if (name.endsWith(RcloneRepository.CHECKSUM) && bytes > 0) {
            confirmed.add(name);
        } else {
            ArchiveName.parse(name).ifPresent(archive -> archives.put(archive, bytes));
        }
        if (away) {
            archivedAway.add(name);
        }
    }

    private void add(LogPiece piece, String name, long bytes) {
        if (piece.bytes() != bytes) {
            remains.put(name, piece.time());
            return;
        }
        pieces.add(
                new LogPiece(
                        prefixes.computeIfAbsent(piece.prefix(), same -> same),
                        stores.computeIfAbsent(piece.store(), same -> same),
                        piece.time(),
                        piece.epoch(),
                        piece.id(),
                        piece.previous(),
                        piece.base(),
                        bytes));
        if (pieces.size() > MAX_PIECES) {
            pieces.remove();
            cut = true;
        }
    }

    /**
     * @param checksums whether a complete upload leaves a checksum file
     */
    RepositoryIndex index(boolean checksums) {
        return new RepositoryIndex(
                archives,
                List.copyOf(pieces),
                remains,
                packFiles,
                archives.keySet().stream()
                        .filter(
                                one ->
                                        checksums
                                                && !confirmed.contains(
                                                        one + RcloneRepository.CHECKSUM))
                        .collect(Collectors.toSet()),
                archivedAway,
                cut);
    }
}
