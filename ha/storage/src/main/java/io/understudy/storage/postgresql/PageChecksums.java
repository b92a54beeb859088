package io.understudy.storage.postgresql;

import io.understudy.text.SingleLine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Verifies the pages that pass into a base backup. The bundled PostgreSQL has no tool for that. */
final class PageChecksums {
    /** In the data directory, so that a rebuild ends the finding. */
    static final String FINDING_FILE = "understudy.damaged-pages";

    private static final int PAGE = 8192;
    private static final int SEGMENT_PAGES = 131_072;
    private static final int MAX_FILES = 10;
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final Pattern RELATION =
            Pattern.compile("(?:global|base/(\\d+))/(\\d+)(?:_vm|_fsm)?(?:\\.(\\d{1,5}))?");
    private static final int FNV_PRIME = 16_777_619;

    /** The start value of each lane, which is part of PostgreSQL's page format. */
    private static final int[] SEEDS = {
        0x5B1F36E9,
        0xB8525960,
        0x02AB50AA,
        0x1DE66D2A,
        0x79FF467A,
        0x9BB9F8A3,
        0x217E7CD2,
        0x83E13D2C,
        0xF8D4474F,
        0xE39EB970,
        0x42C6AE16,
        0x993216FA,
        0x7B093B5D,
        0x98DAFF3C,
        0xF718902A,
        0x0B1C9CDB,
        0xE58F764B,
        0x187636BC,
        0x5D7B3BB1,
        0xE73DE7DE,
        0x92BEC979,
        0xCCA6C0B2,
        0x304A0979,
        0x85AA43D4,
        0x783125BB,
        0x6CA8EAA2,
        0xE407EAC6,
        0x4B5CFC3E,
        0x9FBF8C76,
        0x15CA20BE,
        0xF2CA9FD3,
        0x959BD756
    };

    private final Path data;

    /** A page that has changed since is replaced from the log. 0 for another layout of pages. */
    private final long backupStart;

    private final boolean hasChecksums;

    /** The offset of the first bad page, by file. */
    private final Map<String, Long> suspects = new TreeMap<>();

    /** Call it when the backup has begun. */
    PageChecksums(Path data, Connection connection) throws SQLException {
        this.data = data;
        hasChecksums = Queries.truth(connection, "SELECT current_setting('data_checksums') = 'on'");
        backupStart =
                Queries.text(
                                connection,
                                """
    SELECT redo_lsn - '0/0' FROM pg_control_checkpoint()
    WHERE current_setting('block_size') = '8192' AND current_setting('segment_size') = '1GB'
    """)
                        .map(Long::parseLong)
                        .orElse(0L);
    }

    /** Checks a part of a file that begins with a page. */
    void inspect(String file, long offset, byte[] bytes, int length) {
        Matcher relation = RELATION.matcher(file);
        if (backupStart == 0
                || offset % PAGE != 0
                || !relation.matches()
                || suspects.size() >= MAX_FILES) {
            return;
        }
        long first =
                relation.group(3) == null ? 0 : Long.parseLong(relation.group(3)) * SEGMENT_PAGES;
        for (int at = 0; at + PAGE <= length; at += PAGE) {
            if (isDamaged(
                    ByteBuffer.wrap(bytes).slice(at, PAGE).order(ByteOrder.nativeOrder()),
                    (int) (first + (offset + at) / PAGE))) {
                suspects.putIfAbsent(file, offset + at);
            }
        }
    }

    private boolean isDamaged(ByteBuffer page, int block) {
        long changed = ((long) page.getInt(0) << 32) | Integer.toUnsignedLong(page.getInt(4));
        boolean unused = page.getShort(14) == 0 && page.equals(ByteBuffer.allocate(PAGE));
        // A position that is 16 TB ahead is no change, but a damaged header.
        boolean replayed = changed >= backupStart && changed - backupStart < 1L << 44;
        return !unused
                && !replayed
                && (hasChecksums
                        ? Short.toUnsignedInt(page.getShort(8)) != checksum(page, block)
                        : !hasSaneHeader(page));
    }

    /** The server refuses a page whose flags or offsets are impossible. */
    private static boolean hasSaneHeader(ByteBuffer page) {
        int lower = Short.toUnsignedInt(page.getShort(12));
        int upper = Short.toUnsignedInt(page.getShort(14));
        int special = Short.toUnsignedInt(page.getShort(16));
        return (page.getShort(10) & ~7) == 0
                && upper > 0
                && lower <= upper
                && upper <= special
                && special <= PAGE
                && special % 8 == 0;
    }

    private static int checksum(ByteBuffer page, int block) {
        // Two rows of zeros follow the page, and the stored checksum counts as zero.
        int[] words = new int[PAGE / Integer.BYTES + 2 * SEEDS.length];
        page.asIntBuffer().get(words, 0, PAGE / Integer.BYTES);
        words[2] &= page.order() == ByteOrder.LITTLE_ENDIAN ? 0xFFFF0000 : 0xFFFF;
        int[] lanes = SEEDS.clone();
        for (int row = 0; row < words.length; row += lanes.length) {
            for (int lane = 0; lane < lanes.length; lane++) {
                int mixed = lanes[lane] ^ words[row + lane];
                lanes[lane] = (mixed * FNV_PRIME) ^ (mixed >>> 17);
            }
        }
        return Integer.remainderUnsigned(
                        Arrays.stream(lanes).reduce(block, (a, b) -> a ^ b), 0xFFFF)
                + 1;
    }

    /**
     * Reads the bad pages again, as the server may have been writing them, and names their
     * relations.
     */
    List<String> confirm(Sessions own) throws IOException {
        Map<String, Long> first = Map.copyOf(suspects);
        suspects.clear();
        for (Map.Entry<String, Long> suspect : first.entrySet()) {
            try (FileChannel file = FileChannel.open(data.resolve(suspect.getKey()))) {
                ByteBuffer page = ByteBuffer.allocate(PAGE);
                inspect(
                        suspect.getKey(),
                        suspect.getValue(),
                        page.array(),
                        file.read(page, suspect.getValue()));
            } catch (NoSuchFileException dropped) {
                // Its damage is gone with it.
            }
        }
        return suspects.keySet().stream().map(file -> describe(own, file)).toList();
    }

    private static String describe(Sessions own, String file) {
        MatchResult relation = RELATION.matcher(file).results().findFirst().orElseThrow();
        try {
            Optional<String> database =
                    own.run(
                            ANSWER,
                            connection ->
                                    Queries.text(
                                            connection,
                                            "SELECT datname FROM pg_database WHERE oid = "
                                                    + relation.group(1)));
            if (database.isEmpty()) {
                return file;
            }
            try (Connection connection = own.openDatabase(database.get(), ANSWER)) {
                return Queries.text(
                                connection,
                                "SELECT pg_filenode_relation(0, " + relation.group(2) + ")")
                        .map(name -> SingleLine.of(database.get() + "." + name) + " (" + file + ")")
                        .orElse(file);
            }
        } catch (SQLException catalogUnreadable) {
            return file;
        }
    }
}
