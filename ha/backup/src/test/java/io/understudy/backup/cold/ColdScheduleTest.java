package io.understudy.backup.cold;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.backup.testing.LoopbackNode;
import io.understudy.backup.testing.TestJobs;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.group.QuorumLoss;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.timing.Timers;
import io.understudy.node.task.ScheduledTask;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColdScheduleTest {

    private static final ColdDatabase SETTINGS =
            new ColdDatabase(
                    "settings",
                    ColdDatabase.Engine.UNDERSTUDY,
                    "",
                    0,
                    "",
                    Optional.empty(),
                    true,
                    true,
                    true,
                    List.of());

    static final InstanceName IMC = InstanceName.of("imc");

    @TempDir Path data;

    /** Its services started when nobody had to remember that, and write to the databases. */
    @Test
    void coldDatabasesOfAnInstanceThatIsServedAlreadyHoldChangesOfThisNode() throws Exception {
        try (LoopbackNode node =
                new LoopbackNode(LoopbackNode.ALPHA, LoopbackNode.freePort(), data)) {
            node.groups = List.of(group());
            node.active = Optional.of(LoopbackNode.ALPHA);
            try (ColdComponents parts =
                    ColdComponents.open(node, new TestJobs().on(Runnable::run))) {
                assertEquals(0, node.served().epoch(IMC));
                parts.schedule().look();
                assertEquals(1, node.served().epoch(IMC));
            }
        }
    }

    /** The clockwork's thread was busy when the schedule was changed, and at the time itself. */
    @Test
    void aChangedScheduleCountsFromItsChangeAndNotFromTheNextLook(@TempDir Path data)
            throws Exception {
        Instant change = Instant.parse("2026-01-02T02:59:30Z");
        try (LoopbackNode node =
                new LoopbackNode(LoopbackNode.ALPHA, LoopbackNode.freePort(), data)) {
            node.active = Optional.of(LoopbackNode.ALPHA);
            node.groups = List.of(group(CopyPlan.Mode.SINGLE, "off", 7, SETTINGS));
            node.wall = Clock.fixed(change.minusSeconds(60), ZoneOffset.UTC);
            try (ColdComponents parts = ColdComponents.open(node, new TestJobs().on(task -> {}))) {
                node.tasks().register(parts.schedule()::tasks);
                parts.schedule().look();
                node.tasks().tick();
                node.wall = Clock.fixed(change, ZoneOffset.UTC);
                node.groups = List.of(group(CopyPlan.Mode.SINGLE, "03:00", 7, SETTINGS));

                node.wall = Clock.fixed(change.plusSeconds(45), ZoneOffset.UTC);
                node.tasks().tick();
                assertEquals(1, parts.scheduler().runs().of(IMC).size());
            }
        }
    }

    @Test
    void thePreflightRunsFiveMinutesAfterEachTakeoverAndThenDaily() throws Exception {
        try (LoopbackNode node =
                        new LoopbackNode(LoopbackNode.ALPHA, LoopbackNode.freePort(), data);
                ColdComponents parts = ColdComponents.open(node, new TestJobs().on(task -> {}))) {
            List<InstanceConfiguration> instances =
                    group(CopyPlan.Mode.SINGLE, "off", 7, SETTINGS).instances();
            Supplier<List<ScheduledTask>> tasks = () -> parts.comparisons().tasks(instances);
            Supplier<Duration> wait = () -> tasks.get().get(0).timing().extraIn().orElseThrow();
            for (int takeover = 0; takeover < 2; takeover++) {
                node.active = Optional.of(LoopbackNode.BETA);
                assertEquals(List.of(), tasks.get());
                node.active = Optional.of(LoopbackNode.ALPHA);
                assertEquals(Duration.ofMinutes(5), wait.get());
                node.skipped = node.skipped.plusMinutes(5);
                assertEquals(Duration.ZERO, wait.get());
            }
            tasks.get().get(0).starter().start(ZonedDateTime.now(node.wall), Duration.ZERO);
            assertEquals(23, wait.get().toHours());
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> tasks.get().get(0).last().isPresent());
        }
    }

    static GroupConfiguration group() {
        return group(7);
    }

    /** Returns one that keeps so many sets. */
    static GroupConfiguration group(int keep) {
        return group(keep, SETTINGS);
    }

    /** Returns one with another database. */
    static GroupConfiguration group(int keep, ColdDatabase database) {
        return group(CopyPlan.Mode.OFF, "off", keep, database);
    }

    static GroupConfiguration group(
            CopyPlan.Mode mode, String schedule, int keep, ColdDatabase database) {
        CopyPlan plan =
                new CopyPlan(
                        mode,
                        schedule,
                        Optional.empty(),
                        true,
                        true,
                        "copies/backup",
                        "copies/restore",
                        keep,
                        Optional.empty(),
                        Optional.empty(),
                        2,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofHours(36),
                        List.of(database));
        InstanceConfiguration instance =
                new InstanceConfiguration(
                        IMC,
                        LoopbackNode.ALPHA,
                        LoopbackNode.BETA,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.of(plan),
                        List.of());
        return new GroupConfiguration(
                "campus",
                "",
                List.of(LoopbackNode.ALPHA, LoopbackNode.BETA),
                GroupConfiguration.Assignment.ACTIVE_STANDBY,
                Timers.FAST,
                GroupConfiguration.Mode.AUTOMATIC,
                GroupConfiguration.Mode.MANUAL,
                QuorumLoss.STOP,
                List.of(instance));
    }
}
