package io.understudy.core.procedure;

import io.understudy.core.service.ClientView;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.StopPlan;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The part of the status on which upgrades and rehearsals depend. */
public record ClusterFacts(List<MemberFacts> members, List<InstanceFacts> instances) {

    /**
     * @param online whether it answers, and votes if it has a vote
     */
    public record MemberFacts(String name, boolean witness, boolean online) {}

    /** A service that should run on a node and does not. */
    public record ServiceProblem(String node, String service, boolean failed) {}

    /**
     * @param active null if no node serves it
     * @param movable whether a switchover is possible now
     * @param cold whether a move includes a last copy of its databases
     * @param gravity of its headline, unless that is a silenced warning
     * @param situation the code of its headline
     */
    public record InstanceFacts(
            String name,
            String home,
            String backup,
            String active,
            boolean movable,
            boolean inMaintenance,
            boolean cold,
            Gravity gravity,
            String situation,
            List<ServiceProblem> problems) {

        public boolean concerns(String node) {
            return node.equals(home) || node.equals(backup);
        }

        public String peerOf(String node) {
            return node.equals(home) ? backup : home;
        }

        /** Returns why it is not served with a ready standby; empty if it is. */
        public Optional<Phrase> whyNotReady() {
            if (home.equals(backup)) {
                return Optional.of(Phrase.of("procedure.standalone", name));
            } else if (inMaintenance) {
                return Optional.of(Phrase.of("procedure.maintenance", name));
            } else if (active == null) {
                return Optional.of(Phrase.of("procedure.not-served", name));
            } else if (!problems.isEmpty()) {
                return Optional.of(describe(problems.get(0)));
            }
            return movable
                    ? Optional.empty()
                    : Optional.of(Phrase.of("procedure.standby-not-ready", name, peerOf(active)));
        }

        /** Returns why it is not ready, or else that its headline is at least as grave as that. */
        public Optional<Phrase> whyUnhealthy(Gravity least) {
            return whyNotReady()
                    .or(
                            () ->
                                    gravity.compareTo(least) >= 0
                                            ? Optional.of(
                                                    Phrase.of("procedure.alarm", name, situation))
                                            : Optional.empty());
        }

        /** Returns the first service that has failed on a node. */
        public Optional<Phrase> failureOn(String node) {
            return problemOn(node, true);
        }

        /** Returns the first service that is still starting on a node. */
        public Optional<Phrase> startingOn(String node) {
            return problemOn(node, false);
        }

        private Optional<Phrase> problemOn(String node, boolean failed) {
            return problems.stream()
                    .filter(one -> one.failed() == failed && one.node().equals(node))
                    .findFirst()
                    .map(this::describe);
        }

        private Phrase describe(ServiceProblem problem) {
            return Phrase.of("procedure.service-down", problem.service(), name, problem.node());
        }
    }

    public static ClusterFacts of(ClusterView view) {
        return new ClusterFacts(
                view.members().stream()
                        .filter(member -> !member.removed())
                        .map(ClusterFacts::member)
                        .toList(),
                view.groups().stream()
                        .flatMap(group -> group.instances().stream())
                        .map(one -> instance(one, view))
                        .toList());
    }

    private static MemberFacts member(ClusterView.Member member) {
        boolean answers = Set.of("SELF", "HEARD").contains(member.contact());
        return new MemberFacts(
                member.name(),
                "WITNESS".equalsIgnoreCase(member.role()),
                answers && (member.voter() || !member.seat()));
    }

    private static InstanceFacts instance(ClusterView.Instance instance, ClusterView view) {
        List<ServiceProblem> problems = new ArrayList<>();
        for (ClusterView.Service service : instance.services()) {
            ClientView state = ClientView.of(service.condition(), service.problem() != null);
            if (state == ClientView.DOWN || state == ClientView.STARTING) {
                problems.add(
                        new ServiceProblem(
                                service.node(), service.name(), state == ClientView.DOWN));
            }
        }
        return new InstanceFacts(
                instance.name(),
                instance.home(),
                instance.backup(),
                instance.active(),
                StopPlan.canMove(instance),
                instance.hold() != null,
                instance.cold(),
                instance.headline() == null || isSilenced(instance, view)
                        ? Gravity.GOOD
                        : Gravity.valueOf(instance.headline().gravity()),
                instance.headline() == null ? "" : instance.headline().situation(),
                problems);
    }

    private static boolean isSilenced(ClusterView.Instance instance, ClusterView view) {
        List<AlarmView> own =
                Stream.ofNullable(view.alarms())
                        .flatMap(List::stream)
                        .filter(alarm -> instance.name().equals(alarm.instance()))
                        .toList();
        return instance.headline().gravity().equals(Gravity.WARN.name())
                && !own.isEmpty()
                && own.stream().noneMatch(AlarmView::reported);
    }

    public Optional<InstanceFacts> instance(String name) {
        return instances.stream().filter(one -> one.name().equals(name)).findFirst();
    }

    public List<InstanceFacts> instancesOf(String node) {
        return instances.stream().filter(one -> one.concerns(node)).toList();
    }

    public boolean isOnline(String name) {
        return members.stream().anyMatch(member -> member.name().equals(name) && member.online());
    }

    /** Returns a sentence for each member that is not online. */
    public List<Phrase> offlineMembers() {
        return members.stream()
                .filter(member -> !member.online())
                .map(member -> Phrase.of("procedure.offline", member.name()))
                .toList();
    }
}
