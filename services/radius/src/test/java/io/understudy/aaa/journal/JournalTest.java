package io.understudy.aaa.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalTest {

    private static final Journal.Limits SMALL = new Journal.Limits(1000, 1 << 20);

    @TempDir private Path directory;

    private static void add(Journal journal, int from, int to) throws InterruptedException {
        for (int i = from; i < to; i++) {
            CountDownLatch stored = new CountDownLatch(1);
            byte[] record = ("record " + i).getBytes(StandardCharsets.UTF_8);
            assertTrue(journal.add(record, stored::countDown));
            assertTrue(stored.await(10, TimeUnit.SECONDS));
        }
    }

    private static List<String> read(Journal journal, long from) throws Exception {
        List<String> all = new ArrayList<>();
        try (JournalReader reader = new JournalReader(journal, from)) {
            List<byte[]> some = reader.next(7).records();
            while (!some.isEmpty()) {
                some.forEach(r -> all.add(new String(r, StandardCharsets.UTF_8)));
                some = reader.next(7).records();
            }
        }
        return all;
    }

    private static List<String> records(int from, int to) {
        List<String> all = new ArrayList<>();
        for (int i = from; i < to; i++) {
            all.add("record " + i);
        }
        return all;
    }

    /** A crash leaves any number of bytes of what was being written. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void whatWasStoredIsReadAfterAnyCrash(long seed) throws Exception {
        Random random = new Random(seed);
        int written = 0;
        for (int life = 0; life < 5; life++) {
            try (Journal journal = new Journal(directory, SMALL)) {
                int next = written + random.nextInt(60);
                add(journal, written, next);
                written = next;
                assertEquals(records(0, written), read(journal, 0), "seed " + seed);
            }
            List<Segment> segments = Segment.in(directory);
            byte[] torn = new byte[random.nextInt(40)];
            random.nextBytes(torn);
            Files.write(segments.get(segments.size() - 1).file(), torn, StandardOpenOption.APPEND);
        }
    }

    @Test
    void aReaderKeepsUpWithTheWriter() throws Exception {
        try (Journal journal = new Journal(directory, SMALL);
                JournalReader reader = new JournalReader(journal, 0)) {
            List<String> seen = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                journal.add(("record " + i).getBytes(StandardCharsets.UTF_8), () -> {});
                reader.next(100)
                        .records()
                        .forEach(r -> seen.add(new String(r, StandardCharsets.UTF_8)));
            }
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
            while (seen.size() < 500 && System.nanoTime() < end) {
                reader.next(100)
                        .records()
                        .forEach(r -> seen.add(new String(r, StandardCharsets.UTF_8)));
            }
            assertEquals(records(0, 500), seen);
        }
    }

    @Test
    void readingGoesOnWhereItWasAlsoInAnotherLife() throws Exception {
        long reached;
        try (Journal journal = new Journal(directory, SMALL)) {
            add(journal, 0, 100);
            try (JournalReader reader = new JournalReader(journal, 0)) {
                reached = reader.next(60).next();
            }
        }
        try (Journal journal = new Journal(directory, SMALL)) {
            add(journal, 100, 120);
            assertEquals(records(60, 120), read(journal, reached));
        }
    }

    @Test
    void whatADatabaseHasIsRemovedWhenItIsOld() throws Exception {
        try (Journal journal = new Journal(directory, SMALL)) {
            add(journal, 0, 300);
            int before = Segment.in(directory).size();
            journal.tidy(journal.end(), Instant.EPOCH);
            assertEquals(before, Segment.in(directory).size(), "nothing is old");
            Instant later = Instant.now().plusSeconds(60);
            journal.tidy(1500, later);
            assertEquals(before - 1, Segment.in(directory).size(), "only what a database has");
            journal.tidy(journal.end(), later);
            assertEquals(1, Segment.in(directory).size());
        }
    }

    @Test
    void aSecondServerIsTurnedAwayBeforeItWritesAnything() throws Exception {
        try (Journal journal = new Journal(directory, SMALL)) {
            add(journal, 0, 3);
            IOException refused =
                    assertThrows(IOException.class, () -> new Journal(directory, SMALL));
            assertTrue(refused.getMessage().contains(directory.toString()), refused::getMessage);
            assertEquals(1, Segment.in(directory).size());
            add(journal, 3, 6);
            assertEquals(records(0, 6), read(journal, 0));
        }
    }

    @Test
    void anAnswerThatFailsDoesNotEndTheJournal() throws Exception {
        try (Journal journal = new Journal(directory, SMALL)) {
            Runnable failing =
                    () -> {
                        throw new StackOverflowError("for this test");
                    };
            assertTrue(journal.add("record 0".getBytes(StandardCharsets.UTF_8), failing));
            add(journal, 1, 3);
            assertEquals(records(0, 3), read(journal, 0));
        }
    }

    @Test
    void anEmptiedDirectoryIsAnotherJournal() throws Exception {
        String id;
        try (Journal journal = new Journal(directory, SMALL)) {
            id = journal.id();
            add(journal, 0, 3);
        }
        try (Journal journal = new Journal(directory, SMALL)) {
            assertEquals(id, journal.id());
        }
        for (Segment segment : Segment.in(directory)) {
            Files.delete(segment.file());
        }
        try (Journal journal = new Journal(directory, SMALL)) {
            assertNotEquals(id, journal.id());
        }
    }

    @Test
    void aFullJournalTakesNothingMoreAndSaysSo() throws Exception {
        try (Journal journal = new Journal(directory, new Journal.Limits(100, 300))) {
            CountDownLatch many = new CountDownLatch(100);
            for (int i = 0; i < 100; i++) {
                journal.add(new byte[50], many::countDown);
                many.await(20, TimeUnit.MILLISECONDS);
            }
            assertTrue(many.getCount() > 50, "stored " + (100 - many.getCount()));
        }
    }
}
