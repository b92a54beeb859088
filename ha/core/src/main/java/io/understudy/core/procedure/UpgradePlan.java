package io.understudy.core.procedure;

import io.understudy.core.peer.VersionSkew;
import io.understudy.core.procedure.ClusterFacts.InstanceFacts;
import io.understudy.core.procedure.ClusterFacts.MemberFacts;
import io.understudy.core.procedure.Upgrade.UpgradeMember;
import io.understudy.core.procedure.Upgrade.UpgradeState;
import io.understudy.core.procedure.Upgrade.UpgradeStep;
import io.understudy.core.procedure.Upgrade.UpgradeStepKind;
import io.understudy.core.state.Gravity;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What an upgrade would do.
 *
 * @param steps empty if there is an obstacle
 * @param obstacle all reasons why it cannot start; null if it can
 */
public record UpgradePlan(
        List<UpgradeMember> members,
        Map<String, String> placement,
        List<UpgradeStep> steps,
        @EnglishInJson Phrase obstacle) {

    /**
     * Plans the witness first, then the nodes that serve least. The first node serves on the new
     * build while its peer still has the old one to return to.
     *
     * @param releases of the members that answered
     */
    public static UpgradePlan of(
            ClusterFacts cluster, Map<String, MemberRelease> releases, boolean failback) {
        List<Phrase> obstacles = new ArrayList<>(cluster.offlineMembers());
        cluster.instances()
                .forEach(one -> one.whyUnhealthy(Gravity.ALARM).ifPresent(obstacles::add));
        List<MemberFacts> order =
                cluster.members().stream()
                        .sorted(
                                Comparator.comparing((MemberFacts member) -> !member.witness())
                                        .thenComparing(member -> served(cluster, member.name()))
                                        .thenComparing(MemberFacts::name))
                        .toList();
        List<UpgradeMember> members = new ArrayList<>();
        for (MemberFacts member : order) {
            MemberRelease release = releases.get(member.name());
            if (release != null && release.obstacle() == null) {
                members.add(
                        new UpgradeMember(member.name(), release.running(), release.installed()));
            } else if (member.online()) {
                obstacles.add(
                        release == null
                                ? Phrase.of("upgrade.no-answer", member.name())
                                : release.obstacle());
            }
        }
        if (members.size() == order.size()) {
            whyNotThese(members).ifPresent(obstacles::add);
        }
        if (!obstacles.isEmpty()) {
            return new UpgradePlan(
                    members, Map.of(), List.of(), Phrase.join(obstacles).orElseThrow());
        }
        return new UpgradePlan(
                members, placementOf(cluster), steps(cluster, members, failback), null);
    }

    /** Returns the active node of each instance that has one. */
    public static Map<String, String> placementOf(ClusterFacts cluster) {
        Map<String, String> placement = new TreeMap<>();
        cluster.instances().stream()
                .filter(one -> one.active() != null)
                .forEach(one -> placement.put(one.name(), one.active()));
        return placement;
    }

    private static long served(ClusterFacts cluster, String node) {
        return cluster.instances().stream().map(InstanceFacts::active).filter(node::equals).count();
    }

    private static Optional<Phrase> whyNotThese(List<UpgradeMember> members) {
        UpgradeMember first = members.get(0);
        String version = MemberRelease.versionOf(first.to());
        for (UpgradeMember member : members) {
            String installed = MemberRelease.versionOf(member.to());
            String running = MemberRelease.versionOf(member.from());
            if (!installed.equals(version)) {
                return Optional.of(
                        Phrase.of(
                                "upgrade.packages-differ",
                                first.name(),
                                version,
                                member.name(),
                                installed));
            }
            if (!VersionSkew.between(running, version).allowed()) {
                return Optional.of(Phrase.of("upgrade.too-far", member.name(), running, version));
            }
        }
        return members.stream().allMatch(member -> member.from().equals(member.to()))
                ? Optional.of(Phrase.of("upgrade.nothing-new", version))
                : Optional.empty();
    }

    private static List<UpgradeStep> steps(
            ClusterFacts cluster, List<UpgradeMember> members, boolean failback) {
        List<UpgradeStep> steps = new ArrayList<>();
        boolean tried = false;
        for (UpgradeMember member : members) {
            steps.add(new UpgradeStep(UpgradeStepKind.RESTART, member.name(), member.to()));
            if (!tried && !cluster.instancesOf(member.name()).isEmpty()) {
                tried = true;
                steps.add(new UpgradeStep(UpgradeStepKind.SWITCH_OVER, member.name(), null));
                steps.add(new UpgradeStep(UpgradeStepKind.SOAK, member.name(), null));
            }
        }
        if (failback) {
            steps.add(new UpgradeStep(UpgradeStepKind.RESTORE_PLACEMENT, null, null));
        }
        return steps;
    }

    public UpgradePlan refused(Phrase why) {
        return new UpgradePlan(members, Map.of(), List.of(), why);
    }

    public Upgrade start(String id, String by, String now, String archive, Duration soak) {
        return new Upgrade(
                id,
                UpgradeState.RUNNING,
                false,
                by,
                now,
                archive,
                soak.toMillis(),
                members,
                placement,
                steps,
                0,
                0,
                null,
                null);
    }
}
