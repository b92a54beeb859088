package io.understudy.backup.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.Bandwidth;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.time.Schedule;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {
    private static final ZoneId ZONE = ZoneId.of("Asia/Seoul");
    private final List<ArchiveName> kept = new ArrayList<>();
    private final Set<ArchiveName> damaged = new HashSet<>();
    private final Retention retention =
            new Retention(
                    1,
                    new StorageOptions("auto", "off", 2, 3, 3, 0, List.of()),
                    Schedule.of("02:30"),
                    ZONE);

    private Retention.Decision backUp(LocalDate day) {
        ArchiveName name =
                new ArchiveName(
                        "site-", day.atTime(2, 30).atZone(ZONE).toInstant(), "alpha", 0, true);
        kept.add(name);
        Retention.Decision decision = retention.decide(kept, damaged, Optional.of(name));
        kept.removeAll(decision.expired());
        return decision;
    }

    private static String days(Collection<ArchiveName> archives) {
        return archives.stream()
                .map(one -> LocalDate.ofInstant(one.created(), ZONE).toString())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @Test
    void weeksAndMonthsEndInTheNodesZoneAlsoAcrossTheYear() {
        LocalDate last = LocalDate.of(2027, 1, 7);
        LocalDate.of(2026, 9, 1).datesUntil(last).forEach(this::backUp);
        assertEquals(
                "2026-11-30 2026-12-27 2026-12-31 2027-01-03", days(backUp(last).withoutLog()));
        assertEquals(
                "2026-11-30 2026-12-27 2026-12-31 2027-01-03 2027-01-06 2027-01-07", days(kept));
    }

    @Test
    void aClockThatJumpsKeepsTheRecentArchivesAndTheLatest() {
        Stream.of("2027-01-05", "2099-01-01", "2020-01-01")
                .map(LocalDate::parse)
                .forEach(this::backUp);
        assertEquals("2020-01-01 2027-01-05 2099-01-01", days(kept));
    }

    @Test
    void aDamagedArchiveDisplacesNoIntactOne() {
        backUp(LocalDate.of(2027, 1, 4));
        for (int day = 5; day < 9; day++) {
            backUp(LocalDate.of(2027, 1, day));
            damaged.add(kept.get(kept.size() - 1));
        }
        assertEquals("2027-01-04 2027-01-07 2027-01-08", days(kept));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "８ Mbit/s|976k",
                "19:00,OFF 8:00，8|08:00,976k 19:00,off",
                "“08:00,8 19:00,off”|08:00,976k 19:00,off",
                "8 MBps|",
                "8M|",
                "0|",
                "08:00,8|",
                "8 --config=x|"
            })
    void aBandwidthIsInMegabitsOrRefused(String typed, String timetable) {
        assertEquals(
                Optional.ofNullable(timetable), Bandwidth.parse(typed).map(Bandwidth::timetable));
    }

    @Test
    void aTargetOfAnEarlierReleaseKeepsSelfContainedArchives() throws IOException {
        assertEquals(
                "off",
                PeerJson.read(
                                "{\"offSite\": \"vault:site\", \"pointInTime\": true}"
                                        .getBytes(UTF_8),
                                BackupOptions.class)
                        .storage()
                        .incremental());
    }
}
