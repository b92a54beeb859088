package io.understudy.node.procedure;

import io.understudy.cluster.member.ReleaseSwitch;
import io.understudy.core.node.NodeName;
import io.understudy.core.procedure.ClusterFacts;
import io.understudy.core.procedure.MemberRelease;
import io.understudy.core.procedure.Upgrade;
import io.understudy.core.procedure.Upgrade.UpgradeState;
import io.understudy.core.procedure.UpgradePlan;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Upgrades;
import io.understudy.os.files.ReleaseCache;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Operators' requests about upgrades. They change the record, and {@link UpgradeRunner} acts. */
public record UpgradeService(ProcedureContext context, ReleaseSwitch releases) implements Upgrades {

    private static final Duration CHECK_LIMIT = Duration.ofSeconds(40);

    /** Asks all members that are online. */
    static Map<String, MemberRelease> releasesOf(ClusterFacts cluster, ReleaseSwitch releases) {
        Map<String, MemberRelease> found = new HashMap<>();
        cluster.members().stream()
                .filter(ClusterFacts.MemberFacts::online)
                .forEach(
                        member ->
                                releases.of(NodeName.of(member.name()))
                                        .ifPresent(release -> found.put(member.name(), release)));
        return found;
    }

    @Override
    public UpgradePlan plan(boolean failback) {
        ClusterFacts cluster = context.facts();
        Map<String, MemberRelease> found = releasesOf(cluster, releases);
        UpgradePlan plan = UpgradePlan.of(cluster, found, failback);
        return context.repository()
                .read()
                .busy()
                .or(
                        () ->
                                plan.obstacle() == null
                                        ? whyUnreadable(
                                                found.get(context.self().value()).installed())
                                        : Optional.empty())
                .map(plan::refused)
                .orElse(plan);
    }

    /** Has another build on this host read the configuration in force. */
    private Optional<Phrase> whyUnreadable(String build) {
        String version = MemberRelease.versionOf(build);
        Optional<ReleaseCache> cache = releases.cache();
        if (cache.isEmpty()) {
            return Optional.of(Phrase.of("upgrade.not-packaged", context.self()));
        }
        if (!cache.get().has(build)) {
            return Optional.of(
                    Phrase.of("upgrade.no-copy", context.self(), cache.get().directory(), build));
        }
        Command check =
                Command.of(
                        cache.get().installation().resolve("bin/understudy").toString(),
                        "cluster",
                        "upgrade",
                        "check-configuration");
        check.environment().put("UNDERSTUDY_BUILD", build);
        check.environment().put("UNDERSTUDY_ARBITER_WATCHED", "true");
        try {
            CommandResult result =
                    check.input(Objects.toString(context.configurations().view().document(), ""))
                            .run(CHECK_LIMIT);
            return result.succeeded()
                    ? Optional.empty()
                    : Optional.of(
                            Phrase.of(
                                    "upgrade.unreadable",
                                    version,
                                    result.output()
                                            .strip()
                                            .lines()
                                            .limit(5)
                                            .collect(Collectors.joining(" "))));
        } catch (IOException e) {
            return Optional.of(Phrase.of("upgrade.unreadable", version, e));
        }
    }

    @Override
    public Upgrade start(Duration soak, boolean failback, String archive, String by)
            throws RefusedException {
        UpgradePlan plan = plan(failback);
        if (plan.obstacle() != null) {
            throw refusal(plan.obstacle());
        }
        Upgrade upgrade = plan.start(context.newId(), by, context.now(), archive, soak);
        ProcedureRepository.State stored =
                context.repository()
                        .update(state -> state.busy().isPresent() ? state : state.with(upgrade));
        if (stored.upgrade() == null || !stored.upgrade().id().equals(upgrade.id())) {
            throw refusal(stored.busy().orElse(Phrase.of("procedure.changed")));
        }
        context.events()
                .append(
                        Optional.empty(),
                        "UPGRADE_STARTED",
                        "INFO",
                        Map.of("version", upgrade.version(), "by", by));
        return upgrade;
    }

    @Override
    public Upgrade status() throws RefusedException {
        return Optional.ofNullable(context.repository().read().upgrade())
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_FOUND,
                                        Phrase.of("upgrade.none"),
                                        Phrase.of("upgrade.none.next")));
    }

    @Override
    public Upgrade pause(String by) throws RefusedException {
        return change(
                upgrade ->
                        upgrade.state() == UpgradeState.RUNNING
                                ? upgrade.paused(Phrase.of("procedure.requested", by))
                                : upgrade,
                upgrade -> upgrade.state() == UpgradeState.PAUSED);
    }

    @Override
    public Upgrade resume() throws RefusedException {
        return change(
                upgrade -> upgrade.state() == UpgradeState.PAUSED ? upgrade.resumed() : upgrade,
                upgrade -> upgrade.state() == UpgradeState.RUNNING);
    }

    @Override
    public Upgrade rollBack(String by) throws RefusedException {
        Upgrade seen = status();
        ClusterFacts cluster = context.facts();
        Map<String, MemberRelease> found = releasesOf(cluster, releases);
        Optional<Phrase> obstacle =
                context.repository()
                        .read()
                        .running()
                        .map(one -> Phrase.of("rehearsal.running", one.instance()));
        for (Upgrade.UpgradeMember member : seen.members()) {
            MemberRelease release = found.get(member.name());
            if (release != null
                    && release.running() != null
                    && !List.of(member.from(), member.to()).contains(release.running())) {
                obstacle = Optional.of(Phrase.of("upgrade.superseded", member.name()));
            } else if (member.name().equals(context.self().value())) {
                obstacle = obstacle.or(() -> whyUnreadable(member.from()));
            }
        }
        if (obstacle.isPresent()) {
            throw refusal(obstacle.get());
        }
        return change(
                upgrade ->
                        upgrade.rollback()
                                ? upgrade
                                : upgrade.rollingBack(
                                        Phrase.of("procedure.requested", by),
                                        upgrade.open()
                                                ? upgrade.placement()
                                                : UpgradePlan.placementOf(cluster)),
                upgrade -> upgrade.rollback() && upgrade.open());
    }

    private Upgrade change(UnaryOperator<Upgrade> change, Predicate<Upgrade> achieved)
            throws RefusedException {
        String id = status().id();
        Upgrade stored =
                context.repository()
                        .update(
                                state ->
                                        state.upgrade() != null && state.upgrade().id().equals(id)
                                                ? state.with(change.apply(state.upgrade()))
                                                : state)
                        .upgrade();
        if (stored == null || !stored.id().equals(id) || !achieved.test(stored)) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("upgrade.ended"),
                    Phrase.of("upgrade.ended.next"));
        }
        return stored;
    }

    private static RefusedException refusal(Phrase why) {
        return new RefusedException(
                ErrorCode.WRONG_STATE, why, Phrase.of("procedure.refused.next"));
    }
}
