package io.understudy.ejb.aaa.migration;

import io.understudy.aaa.migration.MigrationTable;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.UserTable;
import io.understudy.ejb.aaa.nas.NasAddresses;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.LongStream;

/** The names that an upload declares, in eight bytes each. */
final class ImportedNames {

    private final long[] sorted;

    ImportedNames(LongStream fingerprints) {
        sorted = fingerprints.sorted().toArray();
    }

    /** All spellings of a MAC address or of an address range have the same fingerprint. */
    static long fingerprint(String kind, String name) {
        String key = name;
        if (kind.equals(MigrationTable.USER.label())) {
            key = UserTable.key(name);
        } else if (kind.equals(MigrationTable.NAS.label())) {
            key = NasAddresses.key(name);
        }
        return ByteBuffer.wrap(Proof.md5((kind + " " + key).getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    boolean contains(String kind, String name) {
        return Arrays.binarySearch(sorted, fingerprint(kind, name)) >= 0;
    }
}
