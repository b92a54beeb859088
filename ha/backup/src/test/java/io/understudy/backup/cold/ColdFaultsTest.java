package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.backup.set.SetWriter;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.backup.testing.TestJobs;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.node.NodeName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColdFaultsTest {

    private static final ColdDatabase DATABASE =
            new ColdDatabase(
                    "config db",
                    ColdDatabase.Engine.H2,
                    "h2",
                    0,
                    "sa",
                    Optional.empty(),
                    true,
                    true,
                    true,
                    List.of());

    @TempDir private Path data;
    private LoopbackNode node;
    private ColdComponents parts;

    @BeforeEach
    void start() throws IOException {
        node = new LoopbackNode(LoopbackNode.ALPHA, LoopbackNode.freePort(), data);
        node.active = Optional.of(LoopbackNode.ALPHA);
        mode(CopyPlan.Mode.SINGLE);
        parts = ColdComponents.open(node, new TestJobs().on(task -> {}));
    }

    @AfterEach
    void stop() {
        parts.close();
        node.close();
    }

    @Test
    void aFailedBackupOutlastsARestartAndADrillButNotTheNextBackup() throws IOException {
        fail(CopyRequest.Kind.BACKUP, RunPart.Step.DUMPING);
        stop();
        start();
        pass(Duration.ofMinutes(1));
        succeed(CopyRequest.Kind.DRILL, "ann");
        assertFaults("COPY_FAILED");
        Fault fault = new ColdFaults(node, parts).find().get(0);
        assertTrue(fault.why().toString().startsWith("disk full."));
        assertTrue(
                fault.next()
                        .toString()
                        .endsWith("on alpha: understudy backup run imc 'config db'"));
        succeed(CopyRequest.Kind.BACKUP, "ann");
        assertFaults();
    }

    @Test
    void aFailedBackupOutlastsAFailoverUntilASetArrives() throws IOException {
        mode(CopyPlan.Mode.STANDBY);
        fail(CopyRequest.Kind.BACKUP, RunPart.Step.DUMPING);
        node.active = Optional.of(LoopbackNode.BETA);
        assertFaults("COPY_FAILED");
        succeed(CopyRequest.Kind.RESTORE, Run.ARRIVED);
        assertFaults();
    }

    @Test
    void aFailedDrillEndsWithOneThatPasses() throws IOException {
        fail(CopyRequest.Kind.DRILL, RunPart.Step.DRILLING);
        assertFaults("COPY_DRILL_FAILED");
        succeed(CopyRequest.Kind.DRILL, "ann");
        assertFaults();
    }

    @Test
    void aBackupIsOverdueUntilThereIsANewSetOrBackupsAreOff() throws IOException {
        pass(Duration.ZERO);
        assertFaults();
        pass(Duration.ofDays(2));
        assertFaults("COPY_LATE");
        storeSet(LoopbackNode.ALPHA);
        pass(Duration.ofSeconds(11));
        assertFaults();

        fail(CopyRequest.Kind.BACKUP, RunPart.Step.DUMPING);
        pass(Duration.ofDays(2));
        assertFaults("COPY_FAILED", "COPY_LATE");
        mode(CopyPlan.Mode.OFF);
        pass(Duration.ZERO);
        assertFaults();
    }

    @Test
    void aStandbyThatDoesNotAnswerMakesNoBackupOverdue() throws IOException {
        mode(CopyPlan.Mode.STANDBY);
        pass(Duration.ZERO);
        pass(Duration.ofDays(2));
        assertFaults();
    }

    @Test
    void aReceivedSetWaitsWhileTheStandbyHasLocalChanges() throws Exception {
        mode(CopyPlan.Mode.STANDBY);
        pass(Duration.ZERO);
        node.active = Optional.of(LoopbackNode.BETA);
        assertFaults();
        storeSet(LoopbackNode.BETA);
        assertFaults("COPY_WAITS");
        node.served().handedOver(ColdScheduleTest.IMC, List.of(DATABASE.name()));
        assertFaults();
    }

    private void mode(CopyPlan.Mode mode) {
        node.groups = List.of(ColdScheduleTest.group(mode, "off", 7, DATABASE));
    }

    private Cold cold() {
        return parts.places().find(ColdScheduleTest.IMC, DATABASE.name()).orElseThrow();
    }

    private void pass(Duration time) {
        node.wall = Clock.offset(node.wall, time);
        parts.schedule().look();
    }

    private void assertFaults(String... codes) throws IOException {
        assertEquals(
                List.of(codes),
                new ColdFaults(node, parts).find().stream().map(Fault::code).toList());
    }

    private void fail(CopyRequest.Kind kind, RunPart.Step step) throws IOException {
        run(
                kind,
                Run.SCHEDULE,
                part -> {
                    part.enter(step);
                    parts.scheduler().fail(cold(), part, new IOException("disk full"));
                });
    }

    private void succeed(CopyRequest.Kind kind, String by) throws IOException {
        run(kind, by, RunPart::done);
    }

    private void run(CopyRequest.Kind kind, String by, Consumer<RunPart> work) throws IOException {
        node.wall = Clock.offset(node.wall, Duration.ofSeconds(1));
        List<String> names = List.of(DATABASE.name());
        Run run =
                Run.begin(
                        node,
                        new CopyRequest(
                                kind, ColdScheduleTest.IMC, names, Optional.empty(), false, by),
                        names);
        parts.scheduler().begin(run);
        run.parts().forEach(work);
        parts.scheduler().goOn();
    }

    private void storeSet(NodeName from) throws IOException {
        Instant now = Instant.ofEpochMilli(node.wall.millis());
        SetOrigin origin =
                new SetOrigin(
                        "campus",
                        ColdScheduleTest.IMC,
                        DATABASE.name(),
                        DATABASE.engine(),
                        "2.2",
                        "1.2.3",
                        from,
                        2,
                        now,
                        "run",
                        Map.of(),
                        "");
        SetFolder folder =
                from.equals(LoopbackNode.ALPHA)
                        ? parts.places().backups(cold().plan())
                        : parts.places().restores(cold().plan());
        try (SetWriter writer = folder.begin(SetId.of(now, from, 1), origin)) {
            writer.readFrom(new ByteArrayInputStream(new byte[1]));
            writer.finish(Map.of(), now);
        }
    }
}
