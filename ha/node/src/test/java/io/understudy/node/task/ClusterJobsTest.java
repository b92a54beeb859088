package io.understudy.node.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Job locks without Hazelcast. */
class ClusterJobsTest {

    private final ClusterJobs jobs = new ClusterJobs();

    @Test
    void aLockExcludesOnlyTheSameKindAndSubject() {
        jobs.tryLock("import", "aaa").orElseThrow().progress(() -> 3, () -> 10);

        assertTrue(jobs.tryLock("import", "aaa").isEmpty());
        assertTrue(jobs.tryLock("import", "devices").isPresent());
        assertTrue(jobs.tryLock("backup", "aaa").isPresent());
        RunningJob holder = jobs.holder("import", "aaa").orElseThrow();
        assertEquals(List.of(3L, 10L), List.of(holder.done(), holder.total()));
    }

    @Test
    void anyThreadMayCloseAHandleAndClosingItAgainKeepsTheNextLock() {
        JobHandle first = jobs.tryLock("import", "aaa").orElseThrow();
        CompletableFuture.runAsync(first::close).join();
        assertEquals(List.of(), jobs.running());

        assertTrue(jobs.tryLock("import", "aaa").isPresent());
        first.close();
        assertTrue(jobs.tryLock("import", "aaa").isEmpty());
    }

    @Test
    void workThatMustRunTakesTheLockOrRunsWithoutItAfterWaiting() {

        JobHandle first = jobs.takeTurn("certificate-renewal");
        JobHandle second = jobs.takeTurn("certificate-renewal");
        assertEquals(
                List.of(true, false), jobs.running().stream().map(RunningJob::exclusive).toList());

        first.close();
        second.close();
        assertEquals(List.of(), jobs.running());
    }

    @Test
    void aTrackedJobIsListedButNeitherTakesNorReleasesALock() {
        JobHandle tracked = jobs.track("backup", "demo/app");
        assertEquals(1, jobs.running().size());
        assertTrue(jobs.holder("backup", "demo/app").isEmpty());

        assertTrue(jobs.tryLock("backup", "demo/app").isPresent());
        tracked.close();
        assertTrue(jobs.tryLock("backup", "demo/app").isEmpty());
    }
}
