package io.understudy.ejb.imports;

import io.understudy.os.io.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * A set of keys that takes 16 bytes for each, however long it is. It stores 63 bits of a key's
 * SHA-256: about one in 500 million files of the largest size would report a false duplicate.
 */
final class KeyDigests {

    private final long[] slots;
    private final MessageDigest sha256;

    /** Creates a set for at most {@code capacity} keys. */
    KeyDigests(int capacity) {
        slots = new long[2 * capacity + 1];
        sha256 = Digests.sha256();
    }

    /** Returns whether the key is new. */
    boolean add(String key) {
        long digest = digest(key);
        int slot = slot(digest);
        boolean isNew = slots[slot] == 0;
        slots[slot] = digest;
        return isNew;
    }

    boolean contains(String key) {
        return slots[slot(digest(key))] != 0;
    }

    /** Never 0, which marks a free slot. */
    private long digest(String key) {
        return ByteBuffer.wrap(sha256.digest(key.getBytes(StandardCharsets.UTF_8))).getLong() | 1;
    }

    private int slot(long digest) {
        int slot = Math.floorMod(digest, slots.length);
        while (slots[slot] != 0 && slots[slot] != digest) {
            slot = (slot + 1) % slots.length;
        }
        return slot;
    }
}
