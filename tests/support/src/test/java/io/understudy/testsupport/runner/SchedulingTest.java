package io.understudy.testsupport.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.testsupport.Cost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulingTest {

    private static final long UNLIMITED = Long.MAX_VALUE;

    @Test
    void everyClassRunsOnceAndNeverBesideItsLockOrTheSafetySet() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            List<TestClass> classes = IntStream.range(0, 40).mapToObj(i -> any(i, random)).toList();
            List<TestClass> ran = new ArrayList<>();
            Scheduler scheduler = new Scheduler(Selection.longestFirst(classes), 2, 3);
            List<Batch> running = new ArrayList<>(startAll(scheduler, UNLIMITED));
            while (!running.isEmpty()) {
                boolean alone = running.stream().anyMatch(one -> one.first().tier() == Tier.SAFETY);
                assertTrue(running.size() <= (alone ? 1 : 3), "seed " + seed);
                assertTrue(
                        running.stream().filter(one -> !one.locks().isEmpty()).count() < 2,
                        "seed " + seed);
                Batch ended = running.remove(random.nextInt(running.size()));
                ran.addAll(ended.classes());
                scheduler.finished(ended, List.of());
                running.addAll(startAll(scheduler, UNLIMITED));
            }
            assertEquals(classes.size(), ran.size(), "seed " + seed);
            assertEquals(Set.copyOf(classes), Set.copyOf(ran), "seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "4, 2"})
    void eachClusterGetsTwoCores(int cores, int together) {
        List<Batch> batches =
                Batch.of(
                        Stream.of("AIT", "BIT", "CIT")
                                .map(n -> cluster(n, Tier.EXTENDED, 9))
                                .toList());

        assertEquals(together, startAll(new Scheduler(batches, cores, 4), UNLIMITED).size());
    }

    @Test
    void whatWouldEndTooLateIsLeftOutButNeverTheSafetySet() {
        Scheduler scheduler =
                new Scheduler(
                        Batch.of(
                                List.of(
                                        cluster("AIT", Tier.EXTENDED, 100),
                                        cluster("BIT", Tier.SAFETY, 100))),
                        2,
                        4);
        Batch first = scheduler.next(-1).orElseThrow();
        scheduler.finished(first, List.of());

        assertEquals("BIT", first.first().simpleName());
        assertEquals(List.of(), startAll(scheduler, 90_000));
        assertEquals(1, startAll(scheduler, 110_000).size());
    }

    @Test
    void changedClassesAndAreasComeFirstAndTheReleaseTierRunsOnlyForThem() throws IOException {
        List<TestClass> classes =
                List.of(
                        cluster("AIT", Tier.EXTENDED, 1),
                        cluster("BIT", Tier.RELEASE, 1),
                        cluster("RadiusIT", Tier.RELEASE, 200),
                        cluster("RadiusShortIT", Tier.EXTENDED, 100),
                        cluster("RadiusNewIT", Tier.EXTENDED, 300));

        assertEquals(
                List.of("RadiusNewIT", "RadiusShortIT", "RadiusIT", "AIT"),
                Selection.forCi(classes, areas(), List.of("x/src/test/java/io/RadiusNewIT.java"))
                        .stream()
                        .map(batch -> batch.first().simpleName())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "services/radius/src/main/resources/io/understudy/aaa/packet/dictionary.txt, aaa",
        "ha/host/src/main/java/io/understudy/host/guard/Guard.java, cluster",
        "web/src/main/webapp/index.html, console",
        "docs/install/quick-start.md, setup",
        "docs/internals/testing.md, ''"
    })
    void aChangedFileBelongsToItsArea(String file, String area) throws IOException {
        assertEquals(area, String.join(",", areas().of(Areas.nameOf(file))));
    }

    private static Areas areas() throws IOException {
        return new Areas(Files.readAllLines(Path.of("areas.txt")));
    }

    private static List<Batch> startAll(Scheduler scheduler, long millisLeft) {
        return Stream.generate(() -> scheduler.next(millisLeft))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    private static TestClass cluster(String name, Tier tier, long seconds) {
        return new TestClass(
                "tests/system",
                "io." + name,
                tier,
                "",
                Set.of(),
                new Cost(seconds * 1000, seconds * 500, 0, 0, 0, 0));
    }

    private static TestClass any(int number, Random random) {
        return new TestClass(
                random.nextBoolean() ? "tests/system" : "web",
                "Class" + number + "IT",
                Tier.values()[random.nextInt(Tier.values().length)],
                random.nextBoolean() ? "" : "shared",
                random.nextInt(4) == 0 ? Set.of("port") : Set.of(),
                new Cost(random.nextInt(200_000), random.nextInt(100_000), 0, 0, 0, 0));
    }
}
