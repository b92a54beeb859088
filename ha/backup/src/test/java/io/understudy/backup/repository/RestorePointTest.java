package io.understudy.backup.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Store;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestorePointTest {
    private static final String PREFIX = "site-1a2b-";
    private static final Store STORE = new Store("shop", "db");
    private static final Instant START = Instant.parse("2027-01-05T00:00:00Z");
    private static final ZonedDateTime NOW =
            ZonedDateTime.parse("2027-01-05T10:00+08:00[Asia/Shanghai]");
    private final Map<String, Long> files = new HashMap<>();

    private static Instant minute(int minute) {
        return START.plusSeconds(60L * minute);
    }

    private static String id(int number) {
        return "%012x".formatted(number);
    }

    private ArchiveName archive(int minute) {
        ArchiveName name = new ArchiveName(PREFIX, minute(minute), "alpha", 0, true);
        files.put(name.toString(), 1L);
        return name;
    }

    private LogPiece piece(int number, int previous, int minute, long epoch, ArchiveName base) {
        LogPiece piece =
                new LogPiece(
                        PREFIX,
                        STORE,
                        minute(minute),
                        epoch,
                        id(number),
                        id(previous),
                        Optional.ofNullable(base)
                                .map(archive -> new LogPiece.Base(archive.created(), id(previous))),
                        10);
        files.put(piece.name(), piece.bytes());
        return piece;
    }

    private RepositoryIndex index() {
        Listing listing = new Listing(Instant.MAX);
        files.forEach((name, bytes) -> listing.add(name, bytes, false));
        return listing.index(false);
    }

    private RestorePoint at(int minute) throws BackupException {
        return RestorePoint.choose(
                index(), archive -> true, store -> true, Optional.of(minute(minute)));
    }

    @Test
    void filesComeFromTheLastArchiveUpToTheTime() throws BackupException {
        ArchiveName first = archive(10);
        ArchiveName second = archive(20);
        assertEquals(first, RestorePoint.archivedBy(index(), any -> true, minute(19)).archive());
        assertEquals(second, RestorePoint.archivedBy(index(), any -> true, minute(20)).archive());
        assertEquals(
                "backup.none-before",
                assertThrows(
                                BackupException.class,
                                () -> RestorePoint.archivedBy(index(), any -> true, minute(9)))
                        .phrase()
                        .key());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-05T09:41:00+08:00",
                " 2027-01-05 09:41:00.00+08 ",
                "2027-01-05 01:41 UTC",
                "2027-01-05T10:41:00+0900",
                "2027-01-05 09:41",
                "2027/1/5 9:41",
                "09:41",
                "today 9:41am",
                "19 minutes ago",
                "２０２７－０１－０５　０９：４１",
                "2027年1月5日 上午9点41分",
                "2027年1月5日9時41分00秒",
                "2027년 1월 5일 오전 10시 41분 KST",
                "2027. 1. 5. 10:41 Asia/Seoul",
                "Tue Jan  5 09:41:00 AM CST 2027",
                "2027年 01月 05日 星期二 09:41:00 CST",
                "Tue, 05 Jan 2027 01:41:00 +0000",
                "Jan 05 09:41:00",
                "2027-01-04 10:11 pm -03:30",
                "2027-01-05 09:41 UTC+8",
                "2027-01-05t01:41z"
            })
    void aTimeIsReadAsPeopleAndDatabasesWriteIt(String typed) throws BackupException {
        assertEquals(
                Optional.of(Instant.parse("2027-01-05T01:41:00Z")), RestoreTime.parse(typed, NOW));
    }

    @ParameterizedTest
    @CsvSource({
        "01/05/2027 09:41, backup.time-ambiguous",
        "2026-10-25 02:30 Europe/Berlin, backup.time-ambiguous",
        "2026-03-29 02:30 Europe/Berlin, backup.time-skipped",
        "2027-01-05 09:41 IST, backup.zone-ambiguous",
        "mon 09:41, backup.not-a-time",
        "2027-01-05 09:411, backup.not-a-time",
        "2027-02-30T09:41:00Z, backup.not-a-time",
        "yesterday, backup.not-a-time"
    })
    void aBadTimeIsRefusedWithItsCause(String typed, String key) {
        assertEquals(
                key,
                assertThrows(BackupException.class, () -> RestoreTime.parse(typed, NOW))
                        .phrase()
                        .key());
    }

    @Test
    void aCutUploadIsAGapThatSplitsTheWindow() throws BackupException {
        ArchiveName first = archive(0);
        piece(1, 0, 1, 1, first);
        piece(2, 1, 2, 1, null);
        files.put(piece(3, 2, 3, 1, null).name(), 4L);
        piece(4, 3, 4, 1, null);
        ArchiveName second = archive(5);
        piece(5, 4, 6, 1, second);
        assertEquals(first, at(2).archive());
        assertEquals(second, at(6).archive());
        for (int outside : List.of(0, 3, 4, 7)) {
            assertEquals(
                    "backup.outside-window",
                    assertThrows(BackupException.class, () -> at(outside)).phrase().key());
        }
    }

    @Test
    void afterAFailoverThatLostCommitsTheNewPrimarysLogCounts() throws BackupException {
        LogPiece shared = piece(1, 0, 1, 1, archive(0));
        piece(2, 1, 3, 1, null);
        LogPiece successor = piece(3, 1, 2, 2, null);
        assertEquals(List.of(shared, successor), at(2).logs().get(STORE));
    }

    @Test
    void retentionNeverDeletesWhatARemainingArchiveNeeds() throws BackupException {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            files.clear();
            List<ArchiveName> archives = new ArrayList<>();
            List<Integer> restorable = new ArrayList<>();
            for (int number = 1; number <= 30; number++) {
                int minute = number * 600;
                ArchiveName base =
                        number == 1 || random.nextInt(5) == 0 ? archive(minute - 1) : null;
                piece(number, number - 1, minute, 1 + number / 10, base);
                if (base != null) {
                    archives.add(base);
                }
                restorable.add(minute);
            }
            int expired = random.nextInt(archives.size());
            archives.subList(0, expired).forEach(archive -> files.remove(archive.toString()));
            restorable.removeIf(minute -> minute(minute).isBefore(archives.get(expired).created()));
            index().unneeded().forEach(files::remove);
            assertEquals(restorable.size(), index().pieces().size());
            for (int minute : restorable) {
                assertEquals(minute(minute), at(minute).timeOf(STORE));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-01-05 10:19:40.06388+00", "2027-01-05T18:19:40,063880123+08:00"})
    void theFractionOfASecondIsKept(String typed) throws BackupException {
        assertEquals(
                Optional.of(Instant.parse("2027-01-05T10:19:40.06388Z")),
                RestoreTime.parse(typed, NOW));
    }

    private void restoreLatest() throws BackupException {
        RestorePoint.choose(index(), archive -> true, store -> true, Optional.empty())
                .requireNoGap(index(), store -> true, Phrase.plain(""));
    }

    @Test
    void aGapBeforeTheNewestDataIsRefusedWithBothTimesUntilANewArchiveCoversIt()
            throws BackupException {
        piece(1, 0, 1, 1, archive(0));
        piece(9, 1, 5, 1, null);
        LogPiece lost = piece(2, 1, 2, 2, null);
        piece(3, 2, 7, 2, null);
        restoreLatest();

        files.remove(lost.name());
        String message = assertThrows(BackupException.class, this::restoreLatest).getMessage();
        assertTrue(message.contains("00:05:00Z") && message.contains("00:07:00Z"), message);

        piece(4, 3, 9, 2, archive(8));
        restoreLatest();
    }

    @ParameterizedTest
    @ValueSource(strings = {"23:50", "yesterday 11:50 pm", "昨天 23:50"})
    void aTimeWithoutADateIsInThePast(String typed) throws BackupException {
        assertEquals(
                Optional.of(Instant.parse("2027-01-04T15:50:00Z")), RestoreTime.parse(typed, NOW));
    }
}
