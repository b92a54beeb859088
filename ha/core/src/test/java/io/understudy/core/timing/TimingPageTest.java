package io.understudy.core.timing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Outage.Fault;
import io.understudy.core.timing.Outage.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The tables of the timers and the outage model are what the code computes. To write them anew:
 * {@code mvn -pl ha/core test -Dtest=TimingPageTest -DargLine=-Dunderstudy.rewrite=true}.
 */
class TimingPageTest {

    private static final Path TIMERS = Path.of("../../docs/reference/timers.md");
    private static final Path OUTAGES = Path.of("../../docs/internals/outage-model.md");

    @Test
    void theTimersPageShowsEveryProfile() throws IOException {
        assertCurrent(TIMERS, replace(Files.readString(TIMERS), "timers", timers()));
    }

    @Test
    void theOutageModelShowsWhatTheCodeComputes() throws IOException {
        String expected = Files.readString(OUTAGES);
        expected = replace(expected, "outages-fast", outages(Timers.FAST));
        expected = replace(expected, "outages-classic", outages(Timers.CLASSIC));
        expected = replace(expected, "terms", terms());
        expected = replace(expected, "settling", settling());
        assertCurrent(OUTAGES, expected);
    }

    private static void assertCurrent(Path page, String expected) throws IOException {
        if (Boolean.getBoolean("understudy.rewrite")) {
            Files.writeString(page, expected);
        } else {
            assertEquals(
                    expected, Files.readString(page), page + " is stale: see this test's comment");
        }
    }

    @Test
    void meetsTheAims() {
        assertTrue(expected(Fault.KILLED_WITH_PROOF).toMillis() < 1000);
        assertTrue(expected(Fault.HANGS).toMillis() < 2000);
        assertTrue(expected(Fault.HOST_LOST).toMillis() < 4000);
        assertTrue(expected(Fault.SWITCHOVER).toMillis() < 1000);
        assertTrue(expected(Fault.STANDBY_LOST).toMillis() < 2000);
        assertEquals(0, Outage.of(Fault.WITNESS_LOST, Timers.FAST).worstTotal().toMillis());
    }

    private static Duration expected(Fault fault) {
        return Outage.of(fault, Timers.FAST).expectedTotal();
    }

    private static String replace(String page, String name, String table) {
        String begin = "<!-- computed: " + name + " -->\n";
        String end = "<!-- end -->";
        int from = page.indexOf(begin);
        assertTrue(from >= 0, () -> "no mark " + begin);
        int to = page.indexOf(end, from);
        return page.substring(0, from + begin.length()) + table + page.substring(to);
    }

    private static String timers() {
        StringBuilder table =
                new StringBuilder(
                        "| timer | fast | rapid | wan | classic | from | to |\n|---|---|---|---|---|---|---|\n");
        for (Timer timer : Timer.values()) {
            table.append(
                    "| `%s` | %s | %s | %s | %s | %s | %s |%n"
                            .formatted(
                                    timer.key(),
                                    text(timer.in(Timers.FAST)),
                                    text(timer.in(Timers.RAPID)),
                                    text(timer.in(Timers.WAN)),
                                    text(timer.in(Timers.CLASSIC)),
                                    text(timer.least()),
                                    text(timer.most())));
        }
        return table.toString();
    }

    private static String outages(Timers timers) {
        StringBuilder table = new StringBuilder("| fault | expected | worst |\n|---|---|---|\n");
        for (Fault fault : Fault.values()) {
            Outage outage = Outage.of(fault, timers);
            table.append(
                    "| %s | %s | %s |%n"
                            .formatted(
                                    fault.words(),
                                    seconds(outage.expectedTotal()),
                                    seconds(outage.worstTotal())));
        }
        return table.toString();
    }

    private static String terms() {
        StringBuilder list = new StringBuilder();
        for (Fault fault : Fault.values()) {
            Outage outage = Outage.of(fault, Timers.FAST);
            list.append("- **%s**%n".formatted(fault.words()));
            list.append(
                    "  expected: %s%n".formatted(sum(outage.expected(), outage.expectedTotal())));
            list.append("  worst: %s%n".formatted(sum(outage.worst(), outage.worstTotal())));
        }
        return list.toString();
    }

    private static String settling() {
        return sum(Outage.settling(Timers.FAST), Outage.settlesWithin(Timers.FAST)) + "\n";
    }

    private static String sum(List<Term> terms, Duration total) {
        return terms.isEmpty()
                ? "nothing"
                : terms.stream()
                                .map(t -> t.name() + " " + text(t.duration()))
                                .collect(Collectors.joining(" + "))
                        + " = "
                        + seconds(total);
    }

    private static String text(Duration duration) {
        return DurationText.format(duration);
    }

    private static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.2f s", duration.toMillis() / 1000.0);
    }
}
