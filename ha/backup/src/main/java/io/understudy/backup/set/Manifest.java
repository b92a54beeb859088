package io.understudy.backup.set;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A whole set in its own words, under the seal of the cluster.
 *
 * @param id its name
 * @param origin where it comes from
 * @param blocks how many blocks it has
 * @param rawBytes the dump's size
 * @param storedBytes what its blocks take on disk
 * @param blocksHash SHA-256 over the list of blocks, which holds the SHA-256 of each: it stands for
 *     every stored byte and their order; 64 hexadecimal digits
 * @param keyId of the key that the blocks are encrypted with; null: they are not
 * @param rows the rows of each table at that moment
 * @param ended when the dump was complete
 */
public record Manifest(
        SetId id,
        SetOrigin origin,
        int blocks,
        long rawBytes,
        long storedBytes,
        String blocksHash,
        String keyId,
        Map<String, Long> rows,
        Instant ended) {

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    /**
     * Refuses nulls and sizes that cannot be.
     *
     * @throws IllegalArgumentException naming the part
     */
    public Manifest {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(origin, "origin");
        Objects.requireNonNull(ended, "ended");
        long fewest = blocks == 0 ? 0 : (blocks - 1L) * Block.RAW + 1;
        if (blocks < 0 || rawBytes < fewest || rawBytes > (long) blocks * Block.RAW) {
            throw new IllegalArgumentException("blocks: do not go with rawBytes");
        }
        if (storedBytes < 0 || storedBytes > (long) blocks * Block.LONGEST) {
            throw new IllegalArgumentException("storedBytes: do not go with blocks");
        }
        if (!HASH.matcher(blocksHash).matches()) {
            throw new IllegalArgumentException("blocksHash: no SHA-256");
        }
        rows = Collections.unmodifiableMap(new TreeMap<>(rows));
    }
}
