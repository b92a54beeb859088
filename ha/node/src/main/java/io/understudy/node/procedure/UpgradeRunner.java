package io.understudy.node.procedure;

import io.understudy.cluster.member.ReleaseSwitch;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.node.NodeName;
import io.understudy.core.procedure.ClusterFacts;
import io.understudy.core.procedure.MemberRelease;
import io.understudy.core.procedure.Upgrade;
import io.understudy.core.procedure.Upgrade.UpgradeState;
import io.understudy.core.procedure.UpgradeRules;
import io.understudy.core.procedure.UpgradeRules.Next;
import io.understudy.node.face.RefusedException;
import io.understudy.os.files.ReleaseCache;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the upgrade while this node is its coordinator. Every action is first claimed in the
 * replicated record, so a node with an outdated record does nothing. For one thread at a time.
 */
public final class UpgradeRunner {

    private static final System.Logger LOG = System.getLogger(UpgradeRunner.class.getName());

    private final ProcedureContext context;
    private final ReleaseSwitch releases;
    private final Map<String, MoveAttempt> moves = new HashMap<>();
    private List<Object> step = List.of();
    private long stepBegan;
    private long lastTick;
    private long failingMillis;

    public UpgradeRunner(ProcedureContext context, ReleaseSwitch releases) {
        this.context = context;
        this.releases = releases;
    }

    /** Does what is due, and returns the alarms of the upgrade. */
    public List<Fault> tick() throws IOException {
        Upgrade upgrade = context.repository().read().upgrade();
        if (upgrade != null && upgrade.state() == UpgradeState.RUNNING) {
            try {
                coordinate(upgrade);
            } catch (RefusedException | IOException e) {
                // Members restart during an upgrade. The step's time limit ends a lasting fault.
                LOG.log(System.Logger.Level.INFO, "the upgrade tries again: {0}", e.getMessage());
            }
            return List.of();
        }
        step = List.of();
        if (upgrade != null && upgrade.open()) {
            return List.of(
                    Fault.of(
                            "UPGRADE_PAUSED",
                            Severity.WARNING,
                            upgrade.version(),
                            upgrade.activity()));
        }
        return pinned();
    }

    private List<Fault> pinned() throws IOException {
        Optional<ReleaseCache> cache = releases.cache();
        if (cache.isEmpty() || !cache.get().isPinned()) {
            return List.of();
        }
        String node = context.self().value();
        return List.of(
                Fault.of(
                                "RELEASE_PINNED",
                                Severity.WARNING,
                                node,
                                MemberRelease.versionOf(cache.get().running()),
                                MemberRelease.versionOf(cache.get().installed()))
                        .onNode(node));
    }

    private void coordinate(Upgrade upgrade) throws RefusedException, IOException {
        ClusterFacts cluster = context.facts();
        if (!UpgradeRules.coordinator(upgrade, cluster)
                .equals(Optional.of(context.self().value()))) {
            step = List.of();
            return;
        }
        long now = context.millis();
        List<Object> current = List.of(upgrade.id(), upgrade.rollback(), upgrade.position());
        if (!current.equals(step)) {
            step = current;
            stepBegan = now;
            lastTick = now;
            failingMillis = 0;
            moves.clear();
        }
        UpgradeRules rules =
                new UpgradeRules(
                        upgrade,
                        cluster,
                        UpgradeService.releasesOf(cluster, releases),
                        Duration.ofMillis(now - stepBegan),
                        Duration.ofMillis(failingMillis));
        if (rules.failure().isPresent()) {
            failingMillis += now - lastTick;
        }
        lastTick = now;
        perform(rules, rules.next());
    }

    private void perform(UpgradeRules rules, Next next) throws RefusedException, IOException {
        Upgrade upgrade = rules.upgrade();
        ProcedureRepository repository = context.repository();
        switch (next.action()) {
            case WAIT -> repository.replace(upgrade, upgrade.waiting(next.why()));
            case PAUSE -> repository.replace(upgrade, upgrade.paused(next.why()));
            case MOVE -> move(rules, next);
            case RESTART -> restart(upgrade, next);
            case ADVANCE -> {
                Upgrade after = upgrade.advanced();
                if (repository.replace(upgrade, after) && !after.open()) {
                    context.events()
                            .append(
                                    Optional.empty(),
                                    after.rollback() ? "UPGRADE_ROLLED_BACK" : "UPGRADE_DONE",
                                    "INFO",
                                    Map.of("version", after.version()));
                }
            }
            case ROLL_BACK -> {
                if (repository.replace(
                        upgrade, upgrade.rollingBack(next.why(), upgrade.placement()))) {
                    context.events()
                            .append(
                                    Optional.empty(),
                                    "UPGRADE_FAILED",
                                    "WARNING",
                                    Map.of("version", upgrade.version(), "why", next.why()));
                }
            }
        }
    }

    private void move(UpgradeRules rules, Next next) throws RefusedException, IOException {
        Upgrade upgrade = rules.upgrade();
        MoveAttempt attempt =
                moves.computeIfAbsent(
                        next.instance(),
                        name ->
                                new MoveAttempt(
                                        context,
                                        rules.cluster().instance(name).orElseThrow(),
                                        next.member()));
        Optional<Phrase> failure = attempt.failure();
        if (failure.isPresent()) {
            perform(rules, rules.failed(failure.get()));
        } else if (attempt.isDue()
                && context.repository()
                        .replace(upgrade, upgrade.acting(attempt.refusal().orElse(next.why())))) {
            attempt.submit(upgrade.by(), "upgrade " + upgrade.id());
        }
    }

    private void restart(Upgrade upgrade, Next next) throws RefusedException, IOException {
        Upgrade claimed = upgrade.acting(next.why());
        if (context.repository().replace(upgrade, claimed)) {
            Optional<Phrase> refusal =
                    releases.restart(
                            NodeName.of(next.member()),
                            upgrade.id(),
                            upgrade.step().build(),
                            !upgrade.rollback());
            if (refusal.isPresent()) {
                context.repository().replace(claimed, claimed.paused(refusal.get()));
            }
        }
    }
}
