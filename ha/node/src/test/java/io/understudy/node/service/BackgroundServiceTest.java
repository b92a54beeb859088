package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.testing.Configured;
import io.understudy.core.timing.Timers;
import io.understudy.host.Wait;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.process.ControlGroup;
import io.understudy.host.process.Enclosure;
import io.understudy.host.process.EnclosureMaker;
import io.understudy.host.process.Spawner;
import io.understudy.host.process.StopMode;
import io.understudy.os.process.ProcessId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Processes that services leave in the background, with control groups, where this account may make
 * them, and with marks.
 */
class BackgroundServiceTest {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final InstanceName NMS = InstanceName.of("nms");
    private static final NodeName ALPHA = NodeName.of("alpha");

    /** Writes the number of the process that stays, then ends. */
    private static final List<String> WAYS =
            List.of(
                    "nohup sh -c 'echo $$ > left; exec sleep 300' >/dev/null 2>&1 & wait_for",
                    "setsid -f sh -c 'echo $$ > left; exec sleep 300' >/dev/null 2>&1; wait_for",
                    "(setsid sh -c '(echo $(sh -c \"echo \\$PPID\") > left; exec sleep 300) &'"
                            + " >/dev/null 2>&1 &); wait_for");

    @TempDir Path data;
    private final Spawner spawner = new Spawner();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService workers = Executors.newFixedThreadPool(2);
    private final JdbcProber jdbc = new JdbcProber();
    private Optional<ServiceRunner> runner = Optional.empty();
    private Optional<Path> groups = Optional.empty();

    @AfterEach
    void close() throws Exception {
        runner.ifPresent(ServiceRunner::close);
        if (Files.exists(data.resolve("left"))) {
            ProcessId.of(left()).ifPresent(ProcessId::kill);
        }
        timer.shutdownNow();
        workers.shutdownNow();
        spawner.close();
        jdbc.close();
        if (groups.isPresent()) {
            Wait.until("the end of all control groups", LIMIT, () -> removed(groups.get()));
        }
    }

    private static boolean removed(Path node) throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(node, Files::isDirectory)) {
            for (Path one : all) {
                new ControlGroup(one).remove();
            }
        }
        new ControlGroup(node).remove();
        return !Files.exists(node);
    }

    private long left() throws IOException {
        return Long.parseLong(Files.readString(data.resolve("left")).strip());
    }

    private boolean lives(long pid) {
        return ProcessId.of(pid).isPresent();
    }

    private Children children() throws Exception {
        EnclosureMaker enclosures =
                usesControlGroups()
                        ? EnclosureMaker.of(ALPHA, data)
                        : EnclosureMaker.marks("alpha", data);
        if (usesControlGroups()) {
            Enclosure one = enclosures.make(NMS, "trial");
            assumeTrue(one instanceof ControlGroup, "this account may make no control groups");
            this.groups = Optional.of(((ControlGroup) one).directory().getParent());
        }
        return new Children(data.resolve("run"), spawner, GuardLink.none(), enclosures);
    }

    private ServiceRunner run(List<String> stop, Probe probe, String script) throws Exception {
        ServiceConfiguration service =
                Configured.service(
                        "web",
                        ServiceKind.PROCESS,
                        List.of("sh", "-c", script),
                        stop,
                        Map.of(),
                        probe,
                        true,
                        Duration.ofSeconds(30),
                        5);
        runner =
                Optional.of(
                        new ServiceRunner(
                                Configured.instance(
                                        NMS,
                                        ALPHA,
                                        NodeName.of("beta"),
                                        List.of(),
                                        List.of(service),
                                        List.of()),
                                Timers.FAST,
                                new ServiceBodies(
                                        new ServiceCommands(NMS, ALPHA, data, children(), List::of),
                                        jdbc),
                                new Ticks(timer, ServiceRunner.TICK),
                                workers,
                                System::nanoTime,
                                facts -> {}));
        runner.get().startAll(Epoch.NONE.next());
        return runner.get();
    }

    /** Whether processes are tracked by control groups instead of marks in their environment. */
    boolean usesControlGroups() {
        return false;
    }

    static List<String> ways() {
        return WAYS;
    }

    @ParameterizedTest
    @MethodSource("ways")
    void aStartCommandThatGoesIntoTheBackgroundFailsAtOnceAndLeavesNothing(String way)
            throws Exception {
        String wait = "while [ ! -s left ]; do sleep 0.01; done; echo started";
        ServiceRunner services = run(List.of(), new Probe.Alive(), way.replace("wait_for", wait));
        Wait.until("a failure", LIMIT, () -> condition(services) == ServiceCondition.FAILED);
        String problem = services.facts().get(0).problem().orElseThrow().toString();
        assertTrue(problem.contains("must stay in the foreground"), problem);
        assertEquals(0, services.facts().get(0).restarts(), "it is in vain to start it again");
        services.stopAll(StopMode.ORDERLY).toCompletableFuture().get();
        // An exiting process loses its mark a moment before it ends.
        Wait.until("the end of what was left", LIMIT, () -> !lives(left()));
    }

    private static ServiceCondition condition(ServiceRunner services) {
        return services.facts().stream().map(ServiceFacts::condition).findFirst().orElseThrow();
    }

    @Test
    void whatAServiceStartedBesideItselfEndsWithIt() throws Exception {
        ServiceRunner services =
                run(
                        List.of(),
                        new Probe.Command(List.of("test", "-s", "left")),
                        "setsid -f sh -c 'echo $$ > left; exec sleep 300'; exec sleep 300");
        Wait.until("a start", LIMIT, () -> condition(services) == ServiceCondition.RUNNING);
        long pid = left();
        assertTrue(lives(pid), "it ended while its service was running");
        services.stopAll(StopMode.ORDERLY).toCompletableFuture().get();
        Wait.until("the end of what was left", LIMIT, () -> !lives(pid));
    }

    @Test
    void whatAStopCommandLeavesMayFinishTheServiceAndEndsThen() throws Exception {
        String stop =
                "setsid -f sh -c 'echo $$ > left; sleep 0.2; touch asked; kill '$(cat main)';"
                        + " exec sleep 300' >/dev/null 2>&1";
        ServiceRunner services =
                run(
                        List.of("sh", "-c", stop),
                        new Probe.Command(List.of("test", "-s", "main")),
                        "echo $$ > main; exec sleep 300");
        Wait.until("a start", LIMIT, () -> condition(services) == ServiceCondition.RUNNING);
        services.stopAll(StopMode.ORDERLY).toCompletableFuture().get();
        assertTrue(Files.exists(data.resolve("asked")), "the stop command was cut off");
        long pid = left();
        Wait.until("the end of what was left", LIMIT, () -> !lives(pid));
    }

    @Test
    void whatAProbeLeavesEndsAfterIt() throws Exception {
        String probe =
                "[ -s left ] || setsid -f sh -c 'echo $$ > left; exec sleep 300' >/dev/null 2>&1;"
                        + " while [ ! -s left ]; do sleep 0.01; done";
        ServiceRunner services =
                run(List.of(), new Probe.Command(List.of("sh", "-c", probe)), "exec sleep 300");
        Wait.until("a start", LIMIT, () -> condition(services) == ServiceCondition.RUNNING);
        long pid = left();
        Wait.until("the end of what was left", LIMIT, () -> !lives(pid));
        assertEquals(ServiceCondition.RUNNING, condition(services));
    }
}
