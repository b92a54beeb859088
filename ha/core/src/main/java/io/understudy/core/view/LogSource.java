package io.understudy.core.view;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the node whose log of a service an operator wants when no node is named. */
public final class LogSource {

    private LogSource() {}

    /**
     * Returns the node where the service fails or last failed; without a failure, the node that
     * runs it. Only nodes that are online count, and the viewing node comes first among equals.
     */
    public static String of(ClusterView view, String instance, String service) {
        Set<String> online =
                view.members().stream()
                        .filter(member -> Set.of("SELF", "HEARD").contains(member.contact()))
                        .map(ClusterView.Member::name)
                        .collect(Collectors.toSet());
        return view.groups().stream()
                .flatMap(group -> group.instances().stream())
                .filter(one -> one.name().equals(instance))
                .flatMap(one -> candidates(one, service, view.node()))
                .filter(online::contains)
                .findFirst()
                .orElse(view.node());
    }

    private static Stream<String> candidates(
            ClusterView.Instance instance, String name, String self) {
        List<ClusterView.Service> copies =
                instance.services().stream()
                        .filter(service -> service.name().equals(name))
                        .sorted(Comparator.comparing(service -> !service.node().equals(self)))
                        .toList();
        List<Predicate<ClusterView.Service>> reasons =
                List.of(
                        service -> service.problem() != null && !service.byHand(),
                        service -> service.endings() > 0,
                        service -> causedLastMove(instance, service),
                        service -> !"STOPPED".equals(service.condition()),
                        service -> service.node().equals(instance.active()));
        return reasons.stream()
                .flatMap(reason -> copies.stream().filter(reason))
                .map(ClusterView.Service::node);
    }

    /** A node forgets a service's problem when it has stopped the instance after the failure. */
    private static boolean causedLastMove(
            ClusterView.Instance instance, ClusterView.Service service) {
        MoveView move = instance.lastMove();
        return service.critical()
                && move != null
                && String.valueOf(move.reason()).contains("CRITICAL_SERVICE")
                && service.node().equals(move.from());
    }
}
