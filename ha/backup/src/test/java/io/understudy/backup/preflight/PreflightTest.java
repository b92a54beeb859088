package io.understudy.backup.preflight;

import static io.understudy.backup.testing.LoopbackNode.ALPHA;
import static io.understudy.backup.testing.LoopbackNode.BETA;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.testing.LoopbackNode;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.GroupConfiguration.Assignment;
import io.understudy.core.config.group.GroupConfiguration.Mode;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.group.QuorumLoss;
import io.understudy.core.copy.HostFacts;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.PreflightView;
import io.understudy.core.view.PreflightView.Check;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.testsupport.Timing;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes with real peer servers and clients; their engines are told by the test. */
class PreflightTest {

    static final HostFacts.Engine GOOD =
            new HostFacts.Engine(
                    "H2", "2.2.224", 1_000_000, true, true, Map.of("encoding", "UTF8"), null);

    private final int port = LoopbackNode.freePort();
    private final int transfer = port + 3;
    private LoopbackNode alpha;
    private LoopbackNode beta;
    private ServerSocket doorOfAlpha;
    private ServerSocket doorOfBeta;
    private final FakeSchemas ofAlpha = new FakeSchemas();
    private final FakeSchemas ofBeta = new FakeSchemas();
    private Preflight onAlpha;
    private Preflight onBeta;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        alpha = new LoopbackNode(ALPHA, port, directory.resolve("alpha"));
        beta = new LoopbackNode(BETA, port, directory.resolve("beta"));
        for (LoopbackNode node : List.of(alpha, beta)) {
            node.active = Optional.of(ALPHA);
            node.groups = List.of(group(instance(CopyPlan.Mode.STANDBY)));
        }
        doorOfAlpha = door(ALPHA);
        doorOfBeta = door(BETA);
        onAlpha = new Preflight(alpha, ofAlpha, transfer);
        onBeta = new Preflight(beta, ofBeta, transfer);
    }

    private ServerSocket door(NodeName node) throws IOException {
        return new ServerSocket(transfer, 50, InetAddress.getByName(LoopbackNode.address(node)));
    }

    @AfterEach
    void stop() throws IOException {
        onAlpha.close();
        onBeta.close();
        doorOfAlpha.close();
        doorOfBeta.close();
        alpha.close();
        beta.close();
    }

    @Test
    void twoNodesThatFitPassEveryCheck() {
        PreflightView view = onAlpha.look(instance(CopyPlan.Mode.STANDBY));
        assertEquals("nms", view.instance());
        assertEquals(12, view.checks().size());
        for (Check check : view.checks()) {
            // How long a round trip takes is this host's affair: that it was measured is ours.
            if (check.code().equals("ROUND_TRIP")) {
                assertTrue(check.here().endsWith("s"), check::toString);
            } else {
                assertEquals("PASSED", check.result(), check::toString);
            }
        }
        assertEquals("beta:" + transfer, named(view, "PORTS").here());
        assertEquals("alpha:" + transfer, named(view, "PORTS").there());
    }

    @Test
    void aStandbyThatHasNotRegisteredItsHandlerYetIsWaitedFor(@TempDir Path directory)
            throws Exception {
        onBeta.close();
        beta.close();
        beta = new LoopbackNode(BETA, port, directory);
        beta.active = alpha.active;
        beta.groups = alpha.groups;

        FutureTask<PreflightView> view =
                new FutureTask<>(() -> onAlpha.look(instance(CopyPlan.Mode.STANDBY)));
        Thread asker = new Thread(view);
        asker.start();
        // Its first timed wait comes after a refusal.
        await().atMost(Duration.ofSeconds(60))
                .until(() -> view.isDone() || asker.getState() == Thread.State.TIMED_WAITING);
        onBeta = new Preflight(beta, ofBeta, transfer);

        assertEquals("PASSED", named(view.get(), "PORTS").result());
    }

    @Test
    void theStandbyTriesTheSchemaOfWhatServesWhoeverLooks() {
        for (Preflight node : List.of(onAlpha, onBeta)) {
            ofBeta.loaded = null;
            PreflightView view = node.look(instance(CopyPlan.Mode.STANDBY));
            assertEquals("PASSED", named(view, "TRIAL").result());
            assertEquals(FakeSchemas.SCHEMA, ofBeta.loaded);
        }
        assertEquals(2, ofBeta.dropped);
        assertEquals(null, ofAlpha.loaded, "nothing is loaded where the instance is served");
    }

    @Test
    void aSchemaThatCannotBeLoadedFailsWithTheEnginesAdvice() {
        ofBeta.refusesToLoad =
                new EngineException(
                        Phrase.plain("role \"ops\" is missing"), Phrase.plain("Create it."));
        for (Preflight node : List.of(onAlpha, onBeta)) {
            PreflightView view = node.look(instance(CopyPlan.Mode.STANDBY));
            assertFalse(view.passed());
            Check trial = named(view, "TRIAL");
            assertEquals("FAILED", trial.result());
            assertEquals("nms_db", trial.about());
            assertTrue(trial.mend().endsWith("role \"ops\" is missing. Create it."), trial::mend);
        }
        assertEquals(2, ofBeta.dropped, "what was loaded in part is dropped too");
    }

    @Test
    void aSchemaThatCannotBeDumpedFailsWithTheEnginesAdvice() {
        ofAlpha.refusesToDump =
                new EngineException(Phrase.plain("a row is hidden"), Phrase.plain("Show it."));
        for (Preflight node : List.of(onAlpha, onBeta)) {
            Check trial = named(node.look(instance(CopyPlan.Mode.STANDBY)), "TRIAL");
            assertEquals("FAILED", trial.result());
            assertTrue(trial.mend().endsWith("a row is hidden. Show it."), trial::mend);
        }
        assertEquals(null, ofBeta.loaded);
    }

    @Test
    void whatServesIsHereWhoeverLooks() {
        alpha.version = "1.2.0";
        beta.version = "1.3.0";
        beta.wall = Clock.offset(beta.wall, Duration.ofMinutes(5));
        for (Preflight node : List.of(onAlpha, onBeta)) {
            PreflightView view = node.look(instance(CopyPlan.Mode.STANDBY));
            assertFalse(view.passed());
            Check version = named(view, "PRODUCT_VERSION");
            assertEquals("FAILED", version.result());
            assertEquals("1.2.0", version.here());
            assertEquals("1.3.0", version.there());
            Check clock = named(view, "CLOCK");
            assertEquals("FAILED", clock.result());
            assertTrue(clock.there().matches("\\+(299|300)\\.[0-9] s"), clock::toString);
        }
    }

    @Test
    void aPortThatIsShutFailsWhoeverLooks() throws IOException {
        doorOfBeta.close();
        for (Preflight node : List.of(onAlpha, onBeta)) {
            Check ports = named(node.look(instance(CopyPlan.Mode.STANDBY)), "PORTS");
            assertEquals("FAILED", ports.result());
            assertTrue(
                    ports.mend()
                            .startsWith(
                                    "Allow alpha to connect to TCP port " + transfer + " of beta"),
                    ports::mend);
        }
    }

    @Test
    void aPeerThatIsDownIsToldAndCostsLittle() {
        beta.close();
        long begun = System.nanoTime();
        PreflightView view = onAlpha.look(instance(CopyPlan.Mode.STANDBY));
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        assertFalse(view.passed());
        assertEquals("FAILED", named(view, "ROUND_TRIP").result());
        assertEquals(
                Set.of("FAILED", "UNKNOWN"),
                view.checks().stream().map(Check::result).collect(Collectors.toSet()));
        assertTrue(
                named(view, "OS").mend().startsWith("beta did not respond (beta cannot be"),
                named(view, "OS")::mend);
        assertNotNull(named(view, "OS").here());
        Timing.record("preflight with a silent standby", took, Duration.ofSeconds(30));
    }

    @Test
    void theStandbyToldOfASilentServingNodeNamesThatOne() {
        alpha.close();
        PreflightView view = onBeta.look(instance(CopyPlan.Mode.STANDBY));
        assertTrue(
                view.checks().stream().allMatch(c -> c.mend().startsWith("alpha did not respond")),
                view::toString);
    }

    @Test
    void anEngineThatRefusesOnTheStandbyIsToldWithItsAdvice() {
        onBeta.close();
        beta.close();
        ofBeta.refusesToSay =
                new EngineException(Phrase.plain("no such role"), Phrase.plain("Make it."));
        try (LoopbackNode again = restarted();
                Preflight refusing = new Preflight(again, ofBeta, transfer)) {
            assertNotNull(refusing);
            Check databases = named(onAlpha.look(instance(CopyPlan.Mode.STANDBY)), "DATABASES");
            assertEquals("FAILED", databases.result());
            assertEquals(
                    "Make sure that beta can connect to nms_db: no such role. Make it.",
                    databases.mend());
        }
    }

    private LoopbackNode restarted() {
        try {
            LoopbackNode again = new LoopbackNode(BETA, port, beta.data());
            again.groups = beta.groups;
            return again;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aStandbyThatDoesNotKnowTheDatabasesYetSaysSo() {
        beta.groups = List.of();
        Check os = named(onAlpha.look(instance(CopyPlan.Mode.STANDBY)), "OS");
        assertEquals("UNKNOWN", os.result());
        assertTrue(os.mend().contains("beta has no cold databases of nms"), os::mend);
    }

    @Test
    void withoutAStandbyOnlyThisNodeIsLookedAt() {
        beta.close();
        PreflightView view = onAlpha.look(instance(CopyPlan.Mode.SINGLE));
        assertTrue(view.passed(), view::toString);
        assertEquals(
                List.of("SPACE", "DATABASES", "CLIENT_PROGRAMS"),
                view.checks().stream().map(Check::code).toList());
        assertNotEquals(null, named(view, "SPACE").here());
    }

    private static Check named(PreflightView view, String code) {
        return view.checks().stream().filter(c -> c.code().equals(code)).findFirst().orElseThrow();
    }

    private static GroupConfiguration group(InstanceConfiguration instance) {
        return new GroupConfiguration(
                "campus",
                "",
                List.of(ALPHA, BETA),
                Assignment.ACTIVE_STANDBY,
                Timers.FAST,
                Mode.AUTOMATIC,
                Mode.AUTOMATIC,
                QuorumLoss.STOP,
                List.of(instance));
    }

    static InstanceConfiguration instance(CopyPlan.Mode mode) {
        ColdDatabase database =
                new ColdDatabase(
                        "nms_db",
                        ColdDatabase.Engine.H2,
                        "/srv/nms",
                        0,
                        "nms",
                        Optional.empty(),
                        true,
                        true,
                        true,
                        List.of());
        return new InstanceConfiguration(
                InstanceName.of("nms"),
                ALPHA,
                BETA,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(plan(mode, database)),
                List.of());
    }

    static CopyPlan plan(CopyPlan.Mode mode, ColdDatabase... databases) {
        return new CopyPlan(
                mode,
                "02:00",
                Optional.empty(),
                true,
                true,
                "copies/out",
                "copies/in",
                7,
                Optional.empty(),
                Optional.empty(),
                2,
                Optional.empty(),
                Optional.empty(),
                Duration.ofHours(26),
                List.of(databases));
    }
}
