package io.understudy.core.explain;

import io.understudy.core.service.ServiceFacts;
import io.understudy.core.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The conditions of the headlines that follow from what an administrator has done to a host. */
final class HostSituations {

    /** {@code understudy service enable} names the database after the service. */
    private static final Set<String> BUILT_IN = Set.of("radius", "devices", "licences", "presence");

    private HostSituations() {}

    /** Returns the check of each node whose Java was updated under it. */
    static List<ClusterView.Service> javaUpdated(Observed o) {
        return o.instance().services().stream()
                .filter(s -> s.name().equals(ServiceFacts.JAVA))
                .toList();
    }

    /** Returns the built-in service of which only the database is left in the instance. */
    static Optional<String> disabledService(Observed o) {
        // Only the node's own checks have a colon in their names.
        boolean noService =
                o.traits().onBoth().isEmpty()
                        && o.instance().services().stream().allMatch(s -> s.name().contains(":"));
        return o.instance().databases().stream()
                .map(ClusterView.Database::name)
                .filter(name -> noService && BUILT_IN.contains(name))
                .findFirst();
    }

    /** Whether an operator has removed the other one of two servers. */
    static boolean isPeerRemoved(Observed o) {
        return o.view().casting() != null
                && o.member(o.view().casting().peer())
                        .filter(ClusterView.Member::removed)
                        .isPresent();
    }
}
