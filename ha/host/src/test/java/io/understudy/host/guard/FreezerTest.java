package io.understudy.host.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.time.Moment;
import io.understudy.host.Wait;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.child.GuardedLeases;
import io.understudy.host.port.HostPorts;
import io.understudy.host.process.Child;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.ControlGroup;
import io.understudy.host.process.EnclosureMaker;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.ProcessId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guard with the kernel's freezer, driven through its socket as the app server does. */
@Tag("full")
class FreezerTest {

    private static final InstanceName NMS = InstanceName.of("nms");
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir private Path directory;
    private final List<Epoch> reported = new CopyOnWriteArrayList<>();
    private ControlGroup group;
    private Guard guard;
    private GuardSocket socket;
    private GuardLink link;
    private GuardedLeases leases;
    private Process service;

    @BeforeEach
    void serve() throws Exception {
        Optional<Path> mount = ControlGroup.mount().filter(Files::isWritable);
        Assumptions.assumeTrue(mount.isPresent(), "needs root and cgroup v2");
        group =
                new ControlGroup(
                        mount.get()
                                .resolve("understudy-test-" + System.nanoTime())
                                .resolve("nms~web"));
        group.make();
        guard =
                new Guard(
                        System::nanoTime,
                        () -> 0,
                        new Registry(directory.resolve("processes")),
                        HostPorts.open("test", System::nanoTime));
        socket = new GuardSocket(guard, directory.resolve("guard.sock"), System::nanoTime);
        link = GuardLink.connect(directory.resolve("guard.sock"), LIMIT, () -> {});
        leases = link.leases().orElseThrow();
        leases.whenFrozen((instance, epoch) -> reported.add(epoch));
        leases.freezeLimit(NMS, LONG);
        lease(1, LONG);
        link.group(NMS, group.name(), ChildKind.LEASED);
        start();
    }

    private void start() throws Exception {
        service =
                new ProcessBuilder(
                                group.enter(
                                        List.of(
                                                "sh",
                                                "-c",
                                                "while :; do echo >> \"$0\"; sleep 0.01; done",
                                                directory.resolve("work").toString())))
                        .start();
        awaitWork();
        link.child(NMS, ProcessId.of(service.pid()).orElseThrow(), ChildKind.LEASED);
    }

    @AfterEach
    void close() throws Exception {
        if (guard != null) {
            link.close();
            socket.close();
            guard.close();
            group.kill(LIMIT);
            group.removeWithNode();
        }
    }

    private void lease(long epoch, Duration left) {
        link.lease(NMS, new Epoch(epoch), new Moment(System.nanoTime()).plus(left));
    }

    private long work() {
        return directory.resolve("work").toFile().length();
    }

    private void awaitWork() throws Exception {
        long before = work();
        Wait.until("the service works", LIMIT, () -> work() > before);
    }

    private void assertFrozen() throws Exception {
        long before = work();
        TimeUnit.MILLISECONDS.sleep(300);
        assertEquals(before, work());
        assertTrue(service.isAlive());
    }

    /** On a busy host the kernel may need more than 50 ms, and the guard then kills. */
    private void expire() throws Exception {
        for (int attempt = 1; ; attempt++) {
            lease(1, Duration.ofMillis(50));
            Wait.until("the service stops", LIMIT, () -> !group.isRunning());
            if (!service.waitFor(100, TimeUnit.MILLISECONDS)) {
                return;
            }
            assertTrue(attempt < 5, "it is killed instead of frozen");
            lease(1, LONG);
            assertFalse(leases.thaw(NMS));
            start();
        }
    }

    private void assertKilledAndUsable() throws Exception {
        long before = work();
        assertTrue(service.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS));
        assertEquals(before, work(), "it ran before it was killed");
        lease(2, LONG);
        assertFalse(leases.thaw(NMS));
        start();
    }

    @Test
    void aFrozenServiceRunsAgainOnlyByAThawUnderALease() throws Exception {
        expire();
        assertTrue(leases.freeze(NMS));
        link.noLease(NMS, new Epoch(1));
        assertFalse(leases.thaw(NMS));
        assertFalse(guard.isStopped());

        lease(2, LONG);
        assertFrozen();

        assertTrue(leases.thaw(NMS));
        awaitWork();
        assertEquals(List.of(), reported);
    }

    @Test
    void aLateRenewalThawsNothingAndIsReported() throws Exception {
        expire();

        lease(1, LONG);

        Wait.until("the report", LIMIT, () -> reported.equals(List.of(new Epoch(1))));
        assertFrozen();
    }

    @Test
    void aDiscardedServiceIsKilledWithoutRunning() throws Exception {
        expire();

        leases.discard(NMS);

        assertKilledAndUsable();
    }

    @Test
    void aServiceIsKilledAtTheFreezeLimit() throws Exception {
        leases.freezeLimit(NMS, Duration.ofSeconds(1));

        expire();

        assertKilledAndUsable();
    }

    @Test
    void aServiceThatAnotherProgramThawsIsKilled() throws Exception {
        expire();

        group.thaw();

        assertTrue(service.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS));
    }

    @Test
    void aFrozenServiceEndsWithTheAppServerAndLeavesNoFrozenGroup() throws Exception {
        expire();

        link.close();

        assertTrue(service.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS));
        Path freeze = group.directory().resolve("cgroup.freeze");
        Wait.until("the thaw", LIMIT, () -> Files.readString(freeze).startsWith("0"));
    }

    @Test
    void withoutAFreezeLimitTheServiceIsKilled() throws Exception {
        leases.freezeLimit(NMS, Duration.ZERO);

        assertFalse(leases.freeze(NMS));

        assertTrue(service.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS));
    }

    @Test
    void aStarvedGuardDoesNotApplyAnOldFreezeToTheNextStart() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        Semaphore starving = new Semaphore(0);
        try (Spawner spawner = new Spawner()) {
            Children children =
                    new Children(
                            directory,
                            spawner,
                            link,
                            new EnclosureMaker("test", Optional.of(group.directory().getParent())));
            Launch launch =
                    new Launch(
                            "web",
                            List.of("sleep", "100"),
                            Map.of(),
                            false,
                            directory,
                            directory.resolve("log"),
                            Optional.empty());
            threads.execute(() -> guard.noted(starving::acquireUninterruptibly));
            Wait.until("the guard stands still", LIMIT, starving::hasQueuedThreads);

            assertFalse(leases.freeze(NMS));
            leases.discard(NMS);
            assertTrue(group.kill(LIMIT));
            lease(2, LONG);
            Future<Child> next =
                    threads.submit(() -> children.start(NMS, "web", launch, ChildKind.LEASED));
            // Time for a start that does not wait for the guard.
            TimeUnit.MILLISECONDS.sleep(500);
            starving.release();

            Child started = next.get();
            assertFalse(started.awaitEnd(Duration.ofMillis(500)), "the guard has killed it");
            assertTrue(group.isRunning());

            lease(2, Duration.ofMillis(50));
            Wait.until("the new lease binds it", LIMIT, () -> !group.isRunning());
        } finally {
            starving.release();
            threads.shutdownNow();
        }
    }

    @Test
    void theNextLauncherResetsAnEmptyGroupThatWasLeftFrozen() throws Exception {
        Registry left = new Registry(directory.resolve("left"));
        left.write(List.of(), List.of(group), List.of());
        assertTrue(group.kill(LIMIT));
        assertTrue(group.freeze());

        left.clearRemnants(LIMIT.toNanos());

        start();
    }
}
