package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.testing.Configured;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import io.understudy.host.Wait;
import io.understudy.host.child.GuardLink;
import io.understudy.host.child.MarkedChildren;
import io.understudy.host.process.Spawner;
import io.understudy.host.process.StopMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The effect of a change of configuration on services that run. */
class ChangedServiceTest {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration SHORT = Duration.ofMillis(500);
    private static final String ENDS = "exit 0";
    private static final InstanceName NMS = InstanceName.of("nms");
    private static final NodeName ALPHA = NodeName.of("alpha");

    @TempDir Path data;
    private final Spawner spawner = new Spawner();
    private final JdbcProber jdbc = new JdbcProber();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService workers = Executors.newFixedThreadPool(3);
    private final AtomicLong skipped = new AtomicLong();
    private ServiceRunner runner;

    @AfterEach
    void close() {
        runner.close();
        timer.shutdownNow();
        workers.shutdownNow();
        spawner.close();
        jdbc.close();
    }

    /** Writes {@code says} into the journal when it starts. */
    private ServiceConfiguration service(String name, String says, String end, Probe probe) {
        String script = "trap 'END' TERM; echo " + says + " >> JOURNAL; sleep 300 & wait";
        String journal = data.resolve("journal").toString();
        return Configured.service(
                name,
                ServiceKind.PROCESS,
                List.of("sh", "-c", script.replace("END", end).replace("JOURNAL", journal)),
                List.of(),
                Map.of(),
                probe,
                true,
                Duration.ofSeconds(5),
                3);
    }

    private ServiceConfiguration service(String name, String says, String end) {
        return service(name, says, end, new Probe.Alive());
    }

    private ServiceConfiguration service(String name, String says) {
        return service(name, says, "echo " + says + " ends >> JOURNAL; exit 0");
    }

    private static InstanceConfiguration instance(ServiceConfiguration... services) {
        return Configured.instance(
                NMS, ALPHA, NodeName.of("beta"), List.of(), List.of(services), List.of());
    }

    private void start(ServiceConfiguration... services) throws Exception {
        start(Timers.FAST, services);
    }

    private void start(Timers timers, ServiceConfiguration... services) throws Exception {
        runner =
                new ServiceRunner(
                        instance(services),
                        timers,
                        new ServiceBodies(
                                new ServiceCommands(
                                        NMS,
                                        ALPHA,
                                        data,
                                        MarkedChildren.of(
                                                data.resolve("run"), spawner, GuardLink.none()),
                                        List::of),
                                jdbc),
                        new Ticks(timer, ServiceRunner.TICK),
                        workers,
                        () -> System.nanoTime() + skipped.get(),
                        facts -> {});
        runner.startAll(new Epoch(1)).toCompletableFuture().get(15, TimeUnit.SECONDS);
    }

    private void configure(ServiceConfiguration... services) {
        runner.configure(instance(services), Timers.FAST);
    }

    private List<String> journal() throws Exception {
        return Files.readAllLines(data.resolve("journal"));
    }

    private ServiceFacts facts(String name) {
        return runner.facts().stream().filter(f -> f.name().equals(name)).findFirst().orElseThrow();
    }

    private long pid(String name) {
        return facts(name).pid().orElseThrow();
    }

    private void awaitAnother(String name, long former) throws Exception {
        Wait.until(
                "what was configured",
                LIMIT,
                () ->
                        facts(name).condition() == ServiceCondition.RUNNING
                                && facts(name).pid().filter(p -> p != former).isPresent());
    }

    @Test
    void anotherCommandInterruptsNothingAndWaitsForARestart() throws Exception {
        start(service("web", "old"));
        long before = pid("web");
        configure(service("web", "new"));
        assertEquals(List.of("web"), runner.waiting());
        assertEquals(before, pid("web"));

        runner.restartByHand("web").toCompletableFuture().get(15, TimeUnit.SECONDS);
        awaitAnother("web", before);
        assertEquals(List.of("old", "old ends", "new"), journal());
        assertEquals(List.of(), runner.waiting());
    }

    @Test
    void aServiceThatWasKilledComesBackWithItsNewCommand() throws Exception {
        start(service("web", "old"));
        long before = pid("web");
        configure(service("web", "new"));
        ProcessHandle.of(before).orElseThrow().destroyForcibly();
        awaitAnother("web", before);
        assertEquals(List.of("old", "new"), journal());
        assertEquals(List.of(), runner.waiting());
    }

    private static ServiceConfiguration running(String script) {
        return Configured.service(
                "web",
                ServiceKind.PROCESS,
                List.of("sh", "-c", script),
                List.of(),
                Map.of(),
                new Probe.Alive(),
                true,
                Duration.ofSeconds(1),
                0);
    }

    private void awaitFailure() throws Exception {
        Wait.until(
                "the failure",
                LIMIT,
                () -> facts("web").problem().flatMap(why -> why.find("heard.see-log")).isPresent());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBrokenCommandThatAnOperatorStartsMovesNothingUntilItIsRolledBack(boolean stoppedFirst)
            throws Exception {
        start(running("exec sleep 300"));
        long before = pid("web");
        if (stoppedFirst) {
            runner.stopByHand("web").toCompletableFuture().get(15, TimeUnit.SECONDS);
            configure(running("exit 127"));
            runner.startByHand("web");
        } else {
            configure(running("exit 127"));
            runner.restartByHand("web").toCompletableFuture().get(15, TimeUnit.SECONDS);
        }
        awaitFailure();
        assertEquals(ServiceCondition.DOWN, facts("web").condition());
        assertTrue(facts("web").critical());

        configure(running("exec sleep 300"));
        awaitAnother("web", before);
        ProcessHandle.of(pid("web")).orElseThrow().destroyForcibly();
        awaitFailure();
        assertEquals(ServiceCondition.FAILED, facts("web").condition());
    }

    @Test
    void aBrokenCommandAfterACrashIsAnOrdinaryFailure() throws Exception {
        start(running("exec sleep 300"));
        configure(running("exit 127"));
        ProcessHandle.of(pid("web")).orElseThrow().destroyForcibly();
        awaitFailure();
        assertEquals(ServiceCondition.FAILED, facts("web").condition());
    }

    @Test
    void aNewCommandThatHasWorkedFailsOverAgain() throws Exception {
        start(running("exec sleep 300"));
        long before = pid("web");
        configure(running("exec sleep 301"));
        runner.restartByHand("web").toCompletableFuture().get(15, TimeUnit.SECONDS);
        awaitAnother("web", before);
        skipped.addAndGet(Duration.ofSeconds(11).toNanos());
        ProcessHandle.of(pid("web")).orElseThrow().destroyForcibly();
        awaitFailure();
        assertEquals(ServiceCondition.FAILED, facts("web").condition());
    }

    @Test
    void whatIsTakenBackWaitsNoMore() throws Exception {
        start(service("web", "old"));
        configure(service("web", "new"));
        configure(service("web", "old"));
        assertEquals(List.of(), runner.waiting());
    }

    @Test
    void anotherProbeHoldsAtOnceForWhatRuns() throws Exception {
        start(service("web", "same", ENDS));
        long before = pid("web");
        configure(service("web", "same", ENDS, new Probe.Command(List.of("false"))));
        assertEquals(List.of(), runner.waiting());
        Wait.until(
                "that it is down", LIMIT, () -> facts("web").condition() == ServiceCondition.DOWN);
        assertEquals(before, pid("web"));
    }

    @Test
    void aRaisedStopLimitHoldsForWhatRuns() throws Exception {
        // Its last second is longer than the first limit.
        ServiceConfiguration slow = service("slow", "up", "sleep 1; echo done >> JOURNAL; exit 0");
        start(Timers.FAST.with(Map.of(Timer.STOP_LIMIT, SHORT)), slow);
        runner.configure(instance(slow), Timers.FAST);
        runner.stopAll(StopMode.ORDERLY).toCompletableFuture().get(15, TimeUnit.SECONDS);
        assertEquals(List.of("up", "done"), journal());
    }

    @Test
    void anAddedServiceStartsAndARemovedOneIsEndedBefore() throws Exception {
        start(service("web", "web"), service("old", "old"));
        long web = pid("web");
        configure(service("web", "web"), service("new", "new"));
        Wait.until(
                "what was configured",
                LIMIT,
                () ->
                        runner.facts().size() == 2
                                && facts("new").condition() == ServiceCondition.RUNNING);
        assertEquals(List.of("web", "old", "old ends", "new"), journal());
        assertEquals(web, pid("web"));
        assertTrue(runner.service("old").isEmpty());
    }

    @Test
    void whatIsNotConfiguredAnyMoreIsStoppedWithTheRest() throws Exception {
        start(service("web", "web"), service("old", "old"));
        long old = pid("old");
        configure(service("web", "web"));
        runner.stopAll(StopMode.KILL).toCompletableFuture().get(15, TimeUnit.SECONDS);
        assertNotEquals(true, ProcessHandle.of(old).map(ProcessHandle::isAlive).orElse(false));
    }
}
