package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.run.JobKey;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.backup.testing.TestJobs;
import io.understudy.node.task.JobHandle;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup lock. The node is not active, so a dump that gets past the lock is refused. */
class BackupLockTest {
    @TempDir Path data;

    private final TestJobs jobs = new TestJobs();
    private LoopbackNode node;
    private ColdComponents parts;

    @BeforeEach
    void start() throws IOException {
        node = new LoopbackNode(LoopbackNode.ALPHA, LoopbackNode.freePort(), data);
        node.groups = List.of(ColdScheduleTest.group());
        parts = ColdComponents.open(node, jobs.on(task -> {}));
    }

    @AfterEach
    void stop() {
        parts.close();
        node.close();
    }

    @Test
    void aBackupWaitsWhileTheLockIsHeldAndReleasesItAfterAFailure() throws IOException {
        RunPart part = backupBy("alice");
        JobHandle held = jobs.locks.tryLock("backup", "imc/settings").orElseThrow();
        assertThrows(BackupLockedException.class, this::dump);
        assertEquals(RunPart.Step.WAITING, part.step());
        assertEquals(Phrase.of("heard.copy-locked", "imc/settings"), part.view().problem());

        held.close();
        assertThrows(BackupRefusedException.class, this::dump);
        assertEquals(RunPart.State.FAILED, part.state());
        assertEquals(List.of(), jobs.locks.running());
    }

    @Test
    void theLastCopyOfAPlannedMoveIgnoresTheLock() throws IOException {
        backupBy(Run.MOVE);
        assertTrue(jobs.locks.tryLock("backup", "imc/settings").isPresent());
        assertThrows(BackupRefusedException.class, this::dump);
    }

    private void dump() throws Exception {
        ColdTask task = parts.scheduler().task(new JobKey("1", "settings"));
        parts.scheduler().execute(task, "backup", task.dumpNeedsLock(), ColdTask::dump);
    }

    private RunPart backupBy(String who) throws IOException {
        List<String> databases = List.of("settings");
        CopyRequest request =
                new CopyRequest(
                        CopyRequest.Kind.BACKUP,
                        ColdScheduleTest.IMC,
                        databases,
                        Optional.empty(),
                        false,
                        who);
        Run run =
                new Run(
                        "1",
                        request,
                        databases,
                        LoopbackNode.ALPHA,
                        node.wall().instant(),
                        node.nanos());
        parts.scheduler().begin(run);
        return run.part("settings").orElseThrow();
    }
}
