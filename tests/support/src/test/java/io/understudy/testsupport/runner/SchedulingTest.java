package io.understudy.testsupport.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.testsupport.Cost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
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
            int shards = 1 + random.nextInt(5);
            for (int shard = 1; shard <= shards; shard++) {
                Scheduler scheduler =
                        new Scheduler(
                                Selection.longestFirst(Selection.shard(classes, shard, shards)),
                                2,
                                3);
                List<Batch> running = new ArrayList<>(startAll(scheduler, UNLIMITED));
                while (!running.isEmpty()) {
                    boolean alone =
                            running.stream().anyMatch(one -> one.first().tier() == Tier.SAFETY);
                    assertTrue(running.size() <= (alone ? 1 : 3), "seed " + seed);
                    assertTrue(
                            running.stream().filter(one -> !one.locks().isEmpty()).count() < 2,
                            "seed " + seed);
                    Batch ended = running.remove(random.nextInt(running.size()));
                    ran.addAll(ended.classes());
                    scheduler.finished(ended, random.nextInt(400_000), List.of());
                    running.addAll(startAll(scheduler, UNLIMITED));
                }
            }
            assertEquals(classes.size(), ran.size(), "seed " + seed);
            assertEquals(Set.copyOf(classes), Set.copyOf(ran), "seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource({"30, 2", "180, 1"})
    void onlyClustersThatMostlyWaitRunTogether(int cpuSeconds, int together) {
        List<TestClass> classes =
                List.of(
                        cluster("AIT", Tier.EXTENDED, cpuSeconds),
                        cluster("BIT", Tier.EXTENDED, cpuSeconds));

        assertEquals(together, startAll(new Scheduler(Batch.of(classes), 2, 4), UNLIMITED).size());
    }

    @ParameterizedTest
    @CsvSource({"100000, 1", "400000, 0"})
    void aSlowHostLeavesMoreOutButNeverTheSafetySet(long safetyMillis, int started) {
        Scheduler scheduler =
                new Scheduler(
                        Batch.of(
                                List.of(
                                        cluster("AIT", Tier.SAFETY, 100),
                                        cluster("BIT", Tier.EXTENDED, 100))),
                        2,
                        4);
        scheduler.finished(scheduler.next(-1).orElseThrow(), safetyMillis, List.of());

        assertEquals(started, startAll(scheduler, 150_000).size());
    }

    @Test
    void changedClassesAndAreasComeFirstAndTheOthersTakeTurns() throws IOException {
        List<TestClass> classes =
                Stream.of("AIT", "BIT", "RadiusIT", "RadiusNewIT")
                        .map(name -> cluster(name, Tier.EXTENDED, 1))
                        .toList();
        Set<List<String>> orders = new HashSet<>();
        for (int rotation = 0; rotation < 4; rotation++) {
            orders.add(
                    Selection.forCi(
                                    classes,
                                    areas(),
                                    List.of("x/src/test/java/io/RadiusNewIT.java"),
                                    rotation)
                            .stream()
                            .map(batch -> batch.first().simpleName())
                            .toList());
        }

        assertEquals(
                Set.of(
                        List.of("RadiusNewIT", "RadiusIT", "AIT", "BIT"),
                        List.of("RadiusNewIT", "RadiusIT", "BIT", "AIT")),
                orders);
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

    private static TestClass cluster(String name, Tier tier, long cpuSeconds) {
        return new TestClass(
                "tests/system",
                "io." + name,
                tier,
                "",
                Set.of(),
                new Cost(100_000, cpuSeconds * 1000, 0, 0, 0, 0));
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
