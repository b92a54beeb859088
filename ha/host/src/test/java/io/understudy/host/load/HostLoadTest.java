package io.understudy.host.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostLoadTest {
    private static final Duration LIMIT = Duration.ofSeconds(1);
    private final HostLoad load = new HostLoad();
    private long second;

    /** The shares are of each second; the disk always has 32 requests. */
    private void pass(
            int seconds, double runnable, double stolen, double memory, double io, long completed) {
        for (int i = 0; i < seconds; i++) {
            second++;
            load.add(
                    new LoadCounters(
                            second * 1_000_000_000,
                            runnable,
                            second * 100,
                            (long) (second * 100 * stolen),
                            (long) (second * 1e6 * memory),
                            (long) (second * 1e6 * io),
                            Map.of(
                                    "vda",
                                    new LoadCounters.Disk(
                                            second * completed, 32, second * 32_000))));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "5, 0, 0.1, 0.3, 900, 1,",
        "9, 0, 0, 0, 900, 3,",
        "300, 0, 0, 0, 900, 10, CPU",
        "1, 1, 0, 0, 900, 10, CPU",
        "1, 0, 0.6, 0, 900, 10, MEMORY",
        "1, 0, 0, 0.9, 20, 5, DISK",
        "1, 0, 0, 0.9, 0, 1,"
    })
    void limitsGrowWithTheShortageButNotForAHungDisk(
            double runnable,
            double stolen,
            double memory,
            double io,
            long completed,
            int factor,
            Overload.Resource named) {
        pass(40, runnable, stolen, memory, io, completed);
        assertEquals(LIMIT.multipliedBy(factor), load.extend(LIMIT));
        assertEquals(Optional.ofNullable(named), load.lasting().map(Overload::resource));
    }

    @Test
    void aBurstRaisesNoAlarmAndItsLimitsOutlastIt() {
        pass(10, 30, 0, 0, 0, 1);
        pass(3, 1, 0, 0, 0, 1);
        assertEquals(Optional.empty(), load.lasting());
        assertEquals(LIMIT.multipliedBy(10), load.extend(LIMIT));
        pass(3, 1, 0, 0, 0, 1);
        assertEquals(LIMIT, load.extend(LIMIT));
    }

    @Test
    void thisKernelsCountersIncludeTheReader() throws IOException {
        assertTrue(LoadCounters.read(Path.of("/proc"), 0).runnablePerCore() > 0);
    }
}
