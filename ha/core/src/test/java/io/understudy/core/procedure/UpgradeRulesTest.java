package io.understudy.core.procedure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.procedure.ClusterFacts.InstanceFacts;
import io.understudy.core.procedure.ClusterFacts.MemberFacts;
import io.understudy.core.procedure.ClusterFacts.ServiceProblem;
import io.understudy.core.procedure.Upgrade.UpgradeState;
import io.understudy.core.procedure.UpgradeRules.Next;
import io.understudy.core.state.Gravity;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays upgrades against a model of a balanced pair with a witness, one second at a time. */
class UpgradeRulesTest {

    private static final String OLD = "1.0.0+1-aaaaaaaaaaaa";
    private static final String NEW = "1.1.0+2-bbbbbbbbbbbb";
    private static final List<String> MEMBERS = List.of("alpha", "beta", "witness");
    private static final Map<String, String> PLACEMENT =
            Map.of("nms", "alpha", "radius", "alpha", "chat", "beta");

    private enum Defect {
        NONE,
        DOES_NOT_START,
        DOES_NOT_SERVE,
        HANGS
    }

    private static final class Model {
        final Map<String, String> running =
                new HashMap<>(Map.of("alpha", OLD, "beta", OLD, "witness", OLD));
        final Map<String, String> installed =
                new HashMap<>(Map.of("alpha", NEW, "beta", NEW, "witness", NEW));
        final Map<String, String> active = new TreeMap<>(PLACEMENT);
        final Map<String, Integer> offlineUntil = new HashMap<>();
        final Map<String, String> failed = new HashMap<>();
        final List<String> restarts = new ArrayList<>();
        Defect defect = Defect.NONE;
        String defective = "";
        boolean maintenance;
        int now;

        boolean online(String member) {
            return now >= offlineUntil.getOrDefault(member, 0);
        }

        boolean has(String node, Defect wanted) {
            return defect == wanted && node.equals(defective) && running.get(node).equals(NEW);
        }

        /** A node's daemon needs longer after a start than its replica. */
        boolean daemonStarts(String node) {
            return online(node) && now < offlineUntil.getOrDefault(node, -99) + 12;
        }

        ClusterFacts facts() {
            boolean synced =
                    Stream.of("alpha", "beta")
                            .allMatch(
                                    node ->
                                            now >= offlineUntil.getOrDefault(node, -9) + 5
                                                    && !has(node, Defect.HANGS));
            List<ServiceProblem> problems =
                    Stream.of("alpha", "beta")
                            .filter(
                                    node ->
                                            daemonStarts(node)
                                                    || (online(node)
                                                            && has(node, Defect.DOES_NOT_SERVE)))
                            .map(node -> new ServiceProblem(node, "daemon", !daemonStarts(node)))
                            .toList();
            return new ClusterFacts(
                    MEMBERS.stream()
                            .map(
                                    name ->
                                            new MemberFacts(
                                                    name, name.equals("witness"), online(name)))
                            .toList(),
                    active.entrySet().stream()
                            .map(
                                    one ->
                                            new InstanceFacts(
                                                    one.getKey(),
                                                    PLACEMENT.get(one.getKey()),
                                                    other(PLACEMENT.get(one.getKey())),
                                                    one.getValue(),
                                                    synced && !maintenance,
                                                    maintenance,
                                                    false,
                                                    Gravity.GOOD,
                                                    "",
                                                    problems))
                            .toList());
        }

        Map<String, MemberRelease> releases() {
            return MEMBERS.stream()
                    .filter(this::online)
                    .collect(
                            Collectors.toMap(
                                    name -> name,
                                    name ->
                                            new MemberRelease(
                                                    running.get(name),
                                                    installed.get(name),
                                                    false,
                                                    false,
                                                    failed.get(name),
                                                    null)));
        }

        UpgradePlan plan() {
            return UpgradePlan.of(facts(), releases(), true);
        }

        Upgrade start() {
            return plan().start("u1", "root", "now", null, Duration.ofSeconds(60));
        }

        /** A node whose peer is ready crashes, and its instances fail over. */
        void crash(String node) {
            if (facts().instances().get(0).movable()) {
                offlineUntil.put(node, now + 20);
                active.replaceAll((instance, at) -> other(node));
            }
        }

        Upgrade play(Upgrade begun, UnaryOperator<Upgrade> eachSecond) {
            Upgrade upgrade = begun;
            List<Object> step = List.of();
            int stepBegan = 0;
            int failing = 0;
            for (int limit = now + 20_000; upgrade.state() == UpgradeState.RUNNING; now++) {
                assertTrue(now < limit, "it never ends");
                upgrade = eachSecond.apply(upgrade);
                List<Object> current =
                        List.of(
                                upgrade.rollback(),
                                upgrade.position(),
                                UpgradeRules.coordinator(upgrade, facts()));
                if (!current.equals(step)) {
                    step = current;
                    stepBegan = now;
                    failing = 0;
                }
                UpgradeRules rules =
                        new UpgradeRules(
                                upgrade,
                                facts(),
                                releases(),
                                Duration.ofSeconds(now - stepBegan),
                                Duration.ofSeconds(failing));
                failing += rules.failure().isPresent() ? 1 : 0;
                upgrade = perform(upgrade, rules.next());
            }
            return upgrade;
        }

        private Upgrade perform(Upgrade upgrade, Next next) {
            return switch (next.action()) {
                case ADVANCE -> upgrade.advanced();
                case WAIT -> upgrade.waiting(next.why());
                case PAUSE -> upgrade.paused(next.why());
                case ROLL_BACK -> upgrade.rollingBack(next.why(), upgrade.placement());
                case MOVE -> {
                    assertTrue(facts().instance(next.instance()).orElseThrow().movable());
                    assertFalse(daemonStarts(next.member()), "the new node cannot serve yet");
                    active.put(next.instance(), next.member());
                    yield upgrade.acting(next.why());
                }
                case RESTART -> {
                    String member = next.member();
                    assertFalse(
                            active.containsValue(member), member + " is restarted while it serves");
                    assertTrue(MEMBERS.stream().allMatch(this::online), "two members are down");
                    restarts.add(member);
                    running.put(member, upgrade.step().build());
                    offlineUntil.put(member, now + 30);
                    if (has(member, Defect.DOES_NOT_START)) {
                        running.put(member, OLD);
                        failed.put(member, upgrade.id());
                    }
                    yield upgrade.acting(next.why());
                }
            };
        }
    }

    private final Model model = new Model();

    private static String other(String node) {
        return node.equals("alpha") ? "beta" : "alpha";
    }

    @Test
    void theWitnessGoesFirstAndTheBusierNodeLast() {
        assertEquals(UpgradeState.DONE, model.play(model.start(), upgrade -> upgrade).state());
        assertEquals(List.of("witness", "beta", "alpha"), model.restarts);
        assertEquals(Set.of(NEW), Set.copyOf(model.running.values()));
        assertEquals(PLACEMENT, model.active);
    }

    @ParameterizedTest
    @CsvSource({
        "DOES_NOT_START,witness",
        "DOES_NOT_START,beta",
        "DOES_NOT_START,alpha",
        "DOES_NOT_SERVE,beta",
        "DOES_NOT_SERVE,alpha",
        "HANGS,beta",
        "HANGS,alpha"
    })
    void aDefectiveBuildIsRolledBack(Defect defect, String member) {
        model.defect = defect;
        model.defective = member;
        Upgrade ended = model.play(model.start(), upgrade -> upgrade);
        assertEquals(UpgradeState.ROLLED_BACK, ended.state());
        assertTrue(ended.cause().known(), ended.cause().key());
        assertEquals(Set.of(OLD), Set.copyOf(model.running.values()));
        assertEquals(PLACEMENT, model.active);
    }

    @Test
    void crashesAndAnOrderedRollbackAtAnyMomentEndOnOneBuild() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            Model run = new Model();
            int rollBackAt = random.nextInt(300);
            Upgrade ended =
                    run.play(
                            run.start(),
                            upgrade -> {
                                if (random.nextInt(120) == 0) {
                                    run.crash(MEMBERS.get(random.nextInt(2)));
                                }
                                return run.now == rollBackAt && !upgrade.rollback()
                                        ? upgrade.rollingBack(
                                                Phrase.plain("ordered"), upgrade.placement())
                                        : upgrade;
                            });
            assertFalse(ended.open(), "seed " + seed);
            assertEquals(
                    Set.of(ended.rollback() ? OLD : NEW),
                    Set.copyOf(run.running.values()),
                    "seed " + seed);
            assertEquals(PLACEMENT, run.active, "seed " + seed);
        }
    }

    @Test
    void maintenanceModePausesItUntilItIsResumed() {
        Upgrade started = model.start();
        model.maintenance = true;
        Upgrade paused = model.play(started, upgrade -> upgrade);
        assertEquals(UpgradeState.PAUSED, paused.state());
        assertTrue(paused.activity().find("procedure.maintenance").isPresent());
        model.maintenance = false;
        assertEquals(UpgradeState.DONE, model.play(paused.resumed(), upgrade -> upgrade).state());
    }

    @ParameterizedTest
    @CsvSource({
        "1.0.0+1-aaaaaaaaaaaa, 1.0.0+1-aaaaaaaaaaaa, upgrade.nothing-new",
        "1.1.0+2-bbbbbbbbbbbb, 1.0.0+1-aaaaaaaaaaaa, upgrade.packages-differ",
        "1.2.0+2-bbbbbbbbbbbb, 1.2.0+2-cccccccccccc, upgrade.too-far"
    })
    void wrongPackagesAreAnObstacle(String onNodes, String onWitness, String obstacle) {
        model.installed.putAll(Map.of("alpha", onNodes, "beta", onNodes, "witness", onWitness));
        assertEquals(obstacle, model.plan().obstacle().key());
        assertEquals(List.of(), model.plan().steps());
    }

    @Test
    void anOfflineOrSilentMemberIsAnObstacle() {
        model.offlineUntil.put("witness", 1);
        assertEquals("procedure.offline", model.plan().obstacle().key());
        model.now++;
        Map<String, MemberRelease> releases = model.releases();
        releases.remove("beta");
        assertEquals(
                "upgrade.no-answer",
                UpgradePlan.of(model.facts(), releases, true).obstacle().key());
    }
}
