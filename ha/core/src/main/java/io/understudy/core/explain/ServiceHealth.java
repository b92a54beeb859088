package io.understudy.core.explain;

import io.understudy.core.service.ClientView;
import io.understudy.core.view.ClusterView.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Selects the services that a headline is about. Clients depend on a service of the active node if
 * it is critical or runs on both nodes. The second kind never moves the instance, but it is what
 * answers at the virtual address.
 */
final class ServiceHealth {

    private ServiceHealth() {}

    /** Critical services of the active node that failed and have not recovered yet. */
    static List<Service> restarting(Observed o) {
        return where(o, s -> onActive(o, s) && s.critical() && !isCheck(s) && isDown(s));
    }

    /** Whether all {@link #restarting} services were started by an operator after a change. */
    static boolean failsWithNewSettings(Observed o) {
        return restarting(o).stream().allMatch(Service::failsWithNewSettings);
    }

    /** Critical checks of the active node that fail, such as that of a volume. */
    static List<Service> failingChecks(Observed o) {
        return where(o, s -> onActive(o, s) && s.critical() && isCheck(s) && isDown(s));
    }

    /** Services that run on both nodes and do not work on the active one. */
    static List<Service> down(Observed o) {
        return where(o, s -> onActive(o, s) && runsOnBoth(o, s) && isDown(s));
    }

    /** Returns the key of the sentence about the first service that is {@link #down}. */
    static String describeDown(Observed o) {
        Service first = down(o).get(0);
        return "what.service-down"
                + (Observed.repeats(first) ? "-again" : "")
                + (worksOnStandby(o, first) ? "-here" : "");
    }

    /** Returns the key of the sentence about the first {@link #failed} service. */
    static String describeFailed(Observed o) {
        Service first = failed(o).get(0);
        return !onActive(o, first) && Aftermath.failedService(o).equals(Optional.of(first.name()))
                ? "what.service-moved"
                : "what.service-failed";
    }

    /** Services that clients depend on, and that have not answered since they were started. */
    static List<Service> starting(Observed o) {
        return where(o, s -> clientsDependOn(o, s) && is(s, "STARTING"));
    }

    /** Services that clients depend on, and that an operator stopped. */
    static List<Service> stopped(Observed o) {
        return where(o, s -> clientsDependOn(o, s) && isStoppedByHand(s));
    }

    /** Returns who stopped the first of the {@link #stopped} services, if that is known. */
    static Optional<String> stoppedBy(Observed o) {
        return stopped(o).stream().findFirst().map(s -> o.stoppedBy().get(s.name()));
    }

    /** Whether a service that clients depend on has failed. */
    static boolean failsClients(Observed o) {
        return !where(o, s -> clientsDependOn(o, s) && isDown(s)).isEmpty();
    }

    /** Services that are not critical and do not work, on either node. */
    static List<Service> failed(Observed o) {
        return where(o, s -> !s.critical() && isDown(s));
    }

    /** Services that are not critical and are starting, or should run on both nodes and do not. */
    static List<Service> notReady(Observed o) {
        return where(
                o,
                s -> !s.critical() && is(s, "STARTING") || runsOnBoth(o, s) && isStoppedByHand(s));
    }

    /** Whether an operator stopped the first of the {@link #notReady} services. */
    static boolean waitsForStart(Observed o) {
        return isStoppedByHand(notReady(o).get(0));
    }

    /** Services that answer their clients and report a problem. */
    static List<Service> impaired(Observed o) {
        return where(
                o,
                s ->
                        (runsOnBoth(o, s) || !isCheck(s))
                                && is(s, "RUNNING")
                                && s.problem() != null
                                && !hasTheWorkingKey(o, s));
    }

    /** Advice to align the keys must never overwrite the only one that is known to work. */
    private static boolean hasTheWorkingKey(Observed o, Service s) {
        return ServiceAdvice.keysDiffer(s.problem())
                && !where(o, other -> other.name().equals(s.name()) && !is(other, "RUNNING"))
                        .isEmpty();
    }

    /** Whether the service works on the standby, so that a switchover would restore it. */
    static boolean worksOnStandby(Observed o, Service failed) {
        return o.instance().services().stream()
                .filter(s -> s.name().equals(failed.name()) && s.node().equals(o.other()))
                .anyMatch(s -> is(s, "RUNNING") && s.problem() == null);
    }

    private static List<Service> where(Observed o, Predicate<Service> wanted) {
        return o.instance().services().stream().filter(wanted).toList();
    }

    private static boolean clientsDependOn(Observed o, Service s) {
        return onActive(o, s) && ClientView.clientsDependOn(s.critical(), runsOnBoth(o, s));
    }

    private static boolean onActive(Observed o, Service s) {
        return s.node().equals(o.instance().active());
    }

    private static boolean runsOnBoth(Observed o, Service s) {
        return o.traits().onBoth().contains(s.name());
    }

    /** A check is never started, so it has no start mode. */
    private static boolean isCheck(Service s) {
        return s.mode() == null;
    }

    static boolean isDown(Observed o, String service, String node) {
        return !where(o, s -> s.name().equals(service) && s.node().equals(node) && isDown(s))
                .isEmpty();
    }

    static boolean isDown(Service s) {
        return ClientView.of(s.condition(), s.problem() != null) == ClientView.DOWN;
    }

    private static boolean isStoppedByHand(Service s) {
        return ClientView.of(s.condition(), s.problem() != null) == ClientView.STOPPED_BY_HAND;
    }

    private static boolean is(Service s, String condition) {
        return condition.equals(s.condition());
    }
}
