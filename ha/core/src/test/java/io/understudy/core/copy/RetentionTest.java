package io.understudy.core.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.copy.Retention.Held;
import io.understudy.core.copy.Retention.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {

    private static final Instant NOW = Instant.parse("2024-05-10T12:00:00Z");

    /**
     * Reads sets, each written as its database, its age in days, and a mark; each takes 10 bytes.
     * Without a mark it was restored; "!": that failed, "~": nobody tried, "*": nobody knows, "?":
     * it is damaged.
     */
    private static List<Held> sets(String text) {
        List<Held> sets = new ArrayList<>();
        for (String word : text.isBlank() ? new String[0] : text.split(" ")) {
            Duration age = Duration.ofDays(Integer.parseInt(word.replaceAll("[^0-9]", "")));
            sets.add(
                    new Held(
                            word,
                            word.substring(0, 1),
                            NOW.minus(age),
                            10,
                            !word.endsWith("?"),
                            outcome(word)));
        }
        return sets;
    }

    private static Outcome outcome(String word) {
        return switch (word.charAt(word.length() - 1)) {
            case '!' -> Outcome.FAILED;
            case '~' -> Outcome.UNTRIED;
            case '*' -> Outcome.UNKNOWN;
            default -> Outcome.RESTORED;
        };
    }

    /** A dash: no limit. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "nothing is there,                  7, -,  -, '',                ''",
        "fewer than may be,                 7, -,  -, a1 a2 a3,          ''",
        "one too many,                      2, -,  -, a1 a2 a3,          a3",
        "each database for itself,          1, -,  -, a1 a2 b1 b2 b3,    b3 a2 b2",
        "too old,                           7, 2,  -, a1 a2 a3,          a3",
        "all too old but the last good one, 7, 2,  -, a3 a4 b5,          a4",
        "no room,                           7, -, 25, a1 a2 a3 a4,       a4 a3",
        "room is shared,                    7, -, 30, a1 a2 b3 b4 b5,    b5 b4",
        "no room even for the last ones,    7, -,  5, a1 a2 b3,          a2",
        "a damaged one behind a good one,   7, -,  -, a1 a2?,            a2?",
        "a damaged one before a good one,   7, -,  -, a1? a2,            ''",
        "a damaged one counts for none,     1, -,  -, a1? a2 a3,         a3",
        "two damaged ones,                  1, -,  -, a1? a2? a3,        a2?",
        "only damaged ones,                 1, -,  -, a1? a2?,           a2?",
        "the newest failed its drill,       1, -,  -, a1! a2 a3,         a3",
        "it makes room first,               7, -, 20, a1! a2 a3,         a1!",
        "it goes with the next fit one,     1, -,  -, a1 a2! a3,         a3 a2!",
        "all failed: the newest is all,     1, 1, 10, a3! a4!,           a4!",
        "a damaged one before a failed one, 1, -, 10, a1? a2! a3!,       a3! a1?",
        "nights of restores that fail,      2, -,  -, a1! a2! a3! a4 a5, a3!",
        "they fail and it is old,           2, 3, 10, a1! a2! a4,        a2! a1!",
        "the newest is not restored yet,    2, -,  -, a1~ a2! a3! a4 a5, a5",
        "none was ever restored,            1, 1, 10, a2~ a3~ a4! a5~,   a4!",
        "untried ones after a restored one, 1, -,  -, a1~ a2~ a3 a4,     a4 a2~",
        "the standby may have restored it,  1, -,  -, a1~ a2* a3* a4 a5*, a5*",
    })
    void what_is_deleted(
            String shows, int keep, String days, String bytes, String sets, String deleted) {
        Retention retention =
                new Retention(
                        keep,
                        Optional.of(days)
                                .filter(d -> !d.equals("-"))
                                .map(d -> Duration.ofDays(Long.parseLong(d))),
                        Optional.of(bytes).filter(b -> !b.equals("-")).map(Long::valueOf));
        List<Held> shuffled = sets(sets);
        Collections.shuffle(shuffled, new Random(3));
        assertEquals(
                deleted,
                retention.toDelete(shuffled, NOW).stream()
                        .map(Held::id)
                        .collect(Collectors.joining(" ")));
    }

    /** Whatever there is: what is left of a database holds its newest fit set. */
    @Test
    void the_last_fit_set_always_stays() {
        Random random = new Random(7);
        for (int i = 0; i < 2000; i++) {
            List<Held> sets = new ArrayList<>();
            for (int s = 0; s < random.nextInt(8); s++) {
                sets.addAll(
                        sets(
                                "ab".charAt(random.nextInt(2))
                                        + ""
                                        + (10 * s + random.nextInt(10))
                                        + " !?~*".charAt(random.nextInt(5))));
            }
            Retention retention =
                    new Retention(
                            1 + random.nextInt(3),
                            Optional.of(Duration.ofDays(random.nextInt(50))),
                            Optional.of((long) random.nextInt(60)));
            List<Held> left = new ArrayList<>(sets);
            left.removeAll(retention.toDelete(sets, NOW));
            for (String database : List.of("a", "b")) {
                sets.stream()
                        .filter(s -> s.database().equals(database) && s.fit())
                        .max((x, y) -> x.taken().compareTo(y.taken()))
                        .ifPresent(last -> assertTrue(left.contains(last), sets::toString));
                sets.stream()
                        .filter(s -> s.database().equals(database) && s.restored())
                        .max((x, y) -> x.taken().compareTo(y.taken()))
                        .ifPresent(last -> assertTrue(left.contains(last), sets::toString));
            }
            assertEquals(List.of(), retention.toDelete(left, NOW), sets::toString);
        }
    }

    @Test
    void untried_sets_have_a_limit_and_the_oldest_is_the_likeliest_to_be_useful() {
        List<Held> sets = new ArrayList<>();
        for (int day = 1; day <= Retention.CANDIDATES + 2; day++) {
            sets.addAll(sets("a" + day + "~"));
        }
        Retention retention = new Retention(1, Optional.empty(), Optional.empty());
        assertEquals(
                List.of(sets.get(sets.size() - 2), sets.get(sets.size() - 3)),
                retention.toDelete(sets, NOW));
    }

    @Test
    void at_least_one_is_kept() {
        assertThrows(
                IllegalArgumentException.class,
                () -> new Retention(0, Optional.empty(), Optional.empty()));
    }
}
