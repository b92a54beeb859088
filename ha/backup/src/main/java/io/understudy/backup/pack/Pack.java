package io.understudy.backup.pack;

import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.RepositoryIndex;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of encrypted chunks. Its name holds all of this, so it can be checked without the
 * passphrase.
 *
 * @param prefix as that of the cluster's archives
 * @param created the time of the backup that wrote it
 * @param id random; the pack's key is derived from it
 * @param checksum CRC-32C
 */
record Pack(String prefix, Instant created, String id, int checksum, int bytes) {
    private static final Pattern NAME =
            Pattern.compile(
                    "([^/\\p{Cntrl}]+-)"
                            + RepositoryIndex.PACKS
                            + "/"
                            + ArchiveName.TIME
                            + "-([0-9a-f]{32})-([0-9a-f]{8})-(\\d{1,9})\\.(?:pack|index)(?:\\.\\w+\\.partial)?");

    /**
     * Parses the name of a pack or of its index, also as newer versions of rclone leave it when
     * killed.
     */
    static Optional<Pack> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? ArchiveName.time(parts.group(2))
                        .map(
                                time ->
                                        new Pack(
                                                parts.group(1),
                                                time,
                                                parts.group(3),
                                                HexFormat.fromHexDigits(parts.group(4)),
                                                Integer.parseInt(parts.group(5))))
                : Optional.empty();
    }

    String name() {
        return stem() + ".pack";
    }

    /** Names the file with the hashes of the chunks. Later backups read it; a restore does not. */
    String indexName() {
        return stem() + ".index";
    }

    private String stem() {
        return prefix
                + RepositoryIndex.PACKS
                + "/"
                + String.join(
                        "-",
                        ArchiveName.STAMP.format(created),
                        id,
                        HexFormat.of().toHexDigits(checksum),
                        Integer.toString(bytes));
    }
}
