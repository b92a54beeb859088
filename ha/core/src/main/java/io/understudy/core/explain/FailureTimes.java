package io.understudy.core.explain;

import io.understudy.core.view.ClusterView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Remembers what one view of an instance does not show: since when each service has been failing,
 * through its restarts and moves, and which member hung. Not thread-safe.
 */
public final class FailureTimes {

    /** A service that has not failed again for this long has recovered. */
    private static final long CALM_MILLIS = 30_000;

    private final Map<String, History> services = new HashMap<>();
    private final Map<String, Long> hungAt = new HashMap<>();

    private static final class History {
        /** Null while it is not failing. */
        private Long began;

        private long lastFailure;
        private int endings;

        void observe(List<ClusterView.Service> copies, long now) {
            int before = endings;
            endings = copies.stream().mapToInt(ClusterView.Service::endings).sum();
            if (endings > before || copies.stream().anyMatch(ServiceHealth::isDown)) {
                lastFailure = now;
                if (began == null) {
                    began = now;
                }
                return;
            }
            boolean runs =
                    copies.stream().anyMatch(s -> "RUNNING".equals(s.condition()))
                            && copies.stream().noneMatch(s -> "STARTING".equals(s.condition()));
            boolean fresh = endings == 0 && copies.stream().allMatch(s -> s.restarts() == 0);
            if (runs && (fresh || now - lastFailure >= CALM_MILLIS)) {
                began = null;
            }
        }
    }

    /**
     * Takes the current state.
     *
     * @param now milliseconds of a monotonic clock
     */
    public void observe(
            List<ClusterView.Service> copies, List<ClusterView.Member> members, long now) {
        Map<String, List<ClusterView.Service>> byName =
                copies.stream().collect(Collectors.groupingBy(ClusterView.Service::name));
        services.keySet().retainAll(byName.keySet());
        byName.forEach(
                (name, same) ->
                        services.computeIfAbsent(name, n -> new History()).observe(same, now));
        for (ClusterView.Member member : members) {
            if ("HUNG".equals(member.loss())) {
                hungAt.put(member.name(), now);
            } else if ("RESTARTING".equals(member.loss()) || "ENDED".equals(member.loss())) {
                hungAt.remove(member.name());
            }
        }
    }

    /** Returns its entries for {@link Observed#ages}. */
    public Map<String, Long> ages(long now) {
        Map<String, Long> ages = new HashMap<>();
        services.forEach(
                (name, history) -> {
                    if (history.began != null) {
                        ages.put(Observed.FAILING + name, now - history.began);
                    } else if (history.endings > 0) {
                        ages.put(Observed.RECOVERED + name, now - history.lastFailure);
                    }
                });
        hungAt.forEach((name, at) -> ages.put(Observed.HUNG + name, now - at));
        return ages;
    }
}
