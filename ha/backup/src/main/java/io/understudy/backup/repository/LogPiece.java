package io.understudy.backup.repository;

import io.understudy.backup.archive.Store;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A piece of a database's log. Its file name holds all of this, so that a listing shows what can be
 * restored. Each piece names the one that it continues; after a failover two may name the same.
 *
 * @param prefix as that of the cluster's archives
 * @param time all that was committed before it is in this piece or an earlier one
 * @param epoch of the primary that wrote it
 * @param base the archive whose backup of the database ended before {@code time}, if it is new
 * @param bytes of the file, which is incomplete if it has another size
 */
public record LogPiece(
        String prefix,
        Store store,
        Instant time,
        long epoch,
        String id,
        String previous,
        Optional<Base> base,
        long bytes) {
    /** Follows the prefix in the name of the logs' directory. */
    static final String DIRECTORY = "logs";

    private static final String ID = "([0-9a-f]{12})";
    private static final Pattern NAME =
            Pattern.compile(
                    "([^/]+-)"
                            + DIRECTORY
                            + "/([\\w-]+)/([\\w-]+)/"
                            + ArchiveName.TIME
                            + "-(\\d{1,18})-"
                            + ID
                            + "-"
                            + ID
                            + "(?:-"
                            + ArchiveName.TIME
                            + "-"
                            + ID
                            + ")?-(\\d{1,18})\\.log");

    /**
     * A backup that the log continues.
     *
     * @param archive when that was created
     * @param since the last piece before the backup began
     */
    public record Base(Instant archive, String since) {}

    public static String newId() {
        return UUID.randomUUID().toString().substring(24);
    }

    static Optional<LogPiece> parse(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Optional<Base> base =
                Optional.ofNullable(parts.group(8))
                        .flatMap(ArchiveName::time)
                        .map(archive -> new Base(archive, parts.group(9)));
        return ArchiveName.time(parts.group(4))
                .map(
                        time ->
                                new LogPiece(
                                        parts.group(1),
                                        new Store(parts.group(2), parts.group(3)),
                                        time,
                                        Long.parseLong(parts.group(5)),
                                        parts.group(6),
                                        parts.group(7),
                                        base,
                                        Long.parseLong(parts.group(10))));
    }

    /** Returns what the piece's key is made from. */
    public String identity() {
        return store + " " + id + " " + previous;
    }

    public String name() {
        return "%s%s/%s/%s-%s-%s-%s%s-%s.log"
                .formatted(
                        prefix,
                        DIRECTORY,
                        store,
                        ArchiveName.STAMP.format(time),
                        epoch,
                        id,
                        previous,
                        base.map(
                                        one ->
                                                "-"
                                                        + ArchiveName.STAMP.format(one.archive())
                                                        + "-"
                                                        + one.since())
                                .orElse(""),
                        bytes);
    }
}
