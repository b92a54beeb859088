package io.understudy.host.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.os.process.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A time namespace shifts the kernel's clocks against each other, as a suspend does. */
@Tag("full")
class BootClockTest {

    /** Prints the milliseconds of all suspends. */
    static final class Reader {
        private Reader() {}

        public static void main(String[] arguments) {
            System.out.println(TimeUnit.NANOSECONDS.toMillis(new BootClock().suspendedNanos()));
        }
    }

    private static long millisWith(String... offsets) {
        List<String> command = new ArrayList<>(List.of("unshare", "--time", "--fork"));
        command.addAll(List.of(offsets));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(Reader.class.getName());
        String printed = Command.of(command).output(Duration.ofMinutes(1)).orElseThrow();
        return Long.parseLong(printed.lines().reduce("", (first, last) -> last));
    }

    @Test
    void onlyTheTimeThatTheMonotonicClockHasMissedCounts() {
        long here = TimeUnit.NANOSECONDS.toMillis(new BootClock().suspendedNanos());

        assertEquals(here + 3_600_000, millisWith("--boottime=3700", "--monotonic=100"), 5);
    }
}
