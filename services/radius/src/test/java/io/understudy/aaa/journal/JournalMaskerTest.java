package io.understudy.aaa.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalMaskerTest {

    private static final Journal.Limits LIMITS = new Journal.Limits(1 << 20, 1 << 24);

    @TempDir private Path directory;

    private void write(String... commands) throws Exception {
        try (Journal journal = new Journal(directory, LIMITS)) {
            for (String command : commands) {
                CommandRecord record =
                        new CommandRecord(
                                Instant.EPOCH,
                                CommandRecord.Kind.TYPED,
                                "eve",
                                "",
                                "",
                                "",
                                "",
                                15,
                                command,
                                "alpha");
                journal.add(record.bytes(), () -> {});
            }
        }
    }

    private List<String> maskAndRead() throws Exception {
        try (Journal journal = new Journal(directory, LIMITS);
                JournalReader before = new JournalReader(journal, 0);
                JournalReader after = new JournalReader(journal, 0)) {
            long end = before.next(10).next();
            new JournalMasker(journal).run();
            JournalReader.Batch batch = after.next(10);
            assertEquals(end, batch.next(), "positions stay valid");
            return batch.records().stream()
                    .map(record -> CommandRecord.read(record).orElseThrow().command())
                    .toList();
        }
    }

    @Test
    void oldCommandsAreMaskedInPlaceAlsoAfterADowngrade() throws Exception {
        write("key *** simple hunter2", "show clock", "key x");
        Path segment = Segment.in(directory).get(0).file();
        Files.write(segment, new byte[] {0, 0, 0, 99, 1, 2, 3, 4, 3}, StandardOpenOption.APPEND);
        FileTime written = FileTime.fromMillis(1_000_000);
        Files.setLastModifiedTime(segment, written);

        assertEquals(List.of("key ***", "show clock", "key *"), maskAndRead());
        assertFalse(Files.readString(segment, StandardCharsets.ISO_8859_1).contains("hunter2"));
        assertEquals(written, Files.getLastModifiedTime(segment));

        write("community *** hunter2");
        assertEquals(List.of("key ***", "show clock", "key *", "community ***"), maskAndRead());
    }
}
