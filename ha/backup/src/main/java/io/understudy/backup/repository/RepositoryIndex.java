package io.understudy.backup.repository;

import io.understudy.backup.archive.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a repository holds, as its file names show it.
 *
 * @param archives the complete ones, with their sizes
 * @param pieces the complete ones
 * @param remains the files of uploads that were cut, with the time in their names
 * @param packFiles the sizes of the files in the directories of packs
 */
public record RepositoryIndex(
        Map<ArchiveName, Long> archives,
        List<LogPiece> pieces,
        Map<String, Instant> remains,
        Map<String, Long> packFiles) {
    /** Follows the prefix in the name of the directory of packs. */
    public static final String PACKS = "packs";

    public static final RepositoryIndex EMPTY =
            new RepositoryIndex(Map.of(), List.of(), Map.of(), Map.of());

    /** What is newer than the newest archive less this may still be on its way. */
    private static final Duration GRACE = Duration.ofDays(1);

    static RepositoryIndex of(Map<String, Long> files, Predicate<String> completeArchive) {
        RepositoryIndex index =
                new RepositoryIndex(
                        new HashMap<>(), new ArrayList<>(), new HashMap<>(), new HashMap<>());
        files.forEach(
                (name, bytes) -> {
                    Optional<ArchiveName> archive = ArchiveName.parse(name);
                    Optional<LogPiece> piece = LogPiece.parse(name);
                    if (name.startsWith(PACKS, name.indexOf('/') - PACKS.length())) {
                        index.packFiles.put(name, bytes);
                    } else if (archive.isPresent() && completeArchive.test(name)) {
                        index.archives.put(archive.get(), bytes);
                    } else if (piece.filter(one -> one.bytes() == bytes).isPresent()) {
                        index.pieces.add(piece.get());
                    } else {
                        archive.map(ArchiveName::created)
                                .or(() -> piece.map(LogPiece::time))
                                .ifPresent(time -> index.remains.put(name, time));
                    }
                });
        return index;
    }

    /** Returns the part of one cluster. */
    public RepositoryIndex only(String prefix) {
        Map<ArchiveName, Long> own = new HashMap<>(archives);
        own.keySet().removeIf(archive -> !archive.prefix().equals(prefix));
        Map<String, Instant> left = new HashMap<>(remains);
        left.keySet()
                .removeIf(
                        name ->
                                !ArchiveName.parse(name)
                                        .map(ArchiveName::prefix)
                                        .orElseGet(
                                                () -> LogPiece.parse(name).orElseThrow().prefix())
                                        .equals(prefix));
        Map<String, Long> packs = new HashMap<>(packFiles);
        packs.keySet().removeIf(name -> !name.startsWith(prefix + PACKS + "/"));
        return new RepositoryIndex(
                own,
                pieces.stream().filter(piece -> piece.prefix().equals(prefix)).toList(),
                left,
                packs);
    }

    public RepositoryIndex with(LogPiece piece) {
        return new RepositoryIndex(
                archives,
                Stream.concat(pieces.stream(), Stream.of(piece)).toList(),
                remains,
                packFiles);
    }

    /** Returns this index with only some of its archives and log. */
    public RepositoryIndex filter(Predicate<ArchiveName> archive, Predicate<LogPiece> piece) {
        Map<ArchiveName, Long> kept = new HashMap<>(archives);
        kept.keySet().removeIf(archive.negate());
        return new RepositoryIndex(
                kept, pieces.stream().filter(piece).toList(), remains, packFiles);
    }

    /** Returns the names of the complete files. */
    public Set<String> names() {
        return Stream.of(
                        packFiles.keySet().stream(),
                        archives.keySet().stream().map(ArchiveName::toString),
                        pieces.stream().map(LogPiece::name))
                .flatMap(names -> names)
                .collect(Collectors.toSet());
    }

    /** Returns the archives, newest first. */
    public List<ArchiveName> newest() {
        return archives.keySet().stream()
                .sorted(Comparator.comparing(ArchiveName::created).reversed())
                .toList();
    }

    /** Returns the chains of each database that has log, in the part of one cluster. */
    public Map<Store, List<LogChain>> chains() {
        return pieces.stream()
                .collect(
                        Collectors.groupingBy(
                                LogPiece::store,
                                Collectors.collectingAndThen(
                                        Collectors.toList(),
                                        own -> LogChain.of(own, archives.keySet()))));
    }

    /** Returns the files that no restore from the archives can need, in the part of one cluster. */
    public List<String> unneeded() {
        Instant settled =
                newest().stream()
                        .findFirst()
                        .map(archive -> archive.created().minus(GRACE))
                        .orElse(Instant.MIN);
        Set<LogPiece> kept = new HashSet<>();
        chains().values().stream()
                .flatMap(List::stream)
                .forEach(
                        chain ->
                                kept.addAll(
                                        chain.bases().isEmpty()
                                                        && chain.last().time().isAfter(settled)
                                                ? chain.pieces()
                                                : chain.needed()));
        return Stream.concat(
                        pieces.stream().filter(piece -> !kept.contains(piece)).map(LogPiece::name),
                        remains.keySet().stream()
                                .filter(name -> remains.get(name).isBefore(settled)))
                .toList();
    }
}
