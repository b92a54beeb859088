package io.understudy.core.explain;

import io.understudy.core.view.ClusterView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The names and figures that the sentences of a headline may hold, whatever the situation. */
final class HeadlineValues {

    private static final String FROM = " from ";

    private HeadlineValues() {}

    static Map<String, Object> of(Observed o) {
        Map<String, Object> values = new HashMap<>(ChangeAdvice.values(o));
        ClusterView.Instance i = o.instance();
        values.put("instance", i.name());
        values.put("active", String.valueOf(i.active()));
        values.put("node", String.valueOf(i.active()));
        values.put("other", o.other());
        values.put("peer", o.other());
        values.put("home", i.home());
        values.put("assigned", String.valueOf(i.assigned()));
        values.put("standby", i.home().equals(i.assigned()) ? i.backup() : i.home());
        values.put("reason", i.reason());
        values.put("here", String.join(", ", o.voters(true)));
        // With a majority it is not for want of a voter that a pair is out of sight.
        boolean nodes = o.seesNone() && !o.isMinority();
        List<String> missing = nodes ? o.unseen() : o.voters(false);
        values.put("missing", String.join(", ", missing));
        values.put("asked", o.view().node());
        values.put("unseen", String.join(", ", o.unseen()));
        o.unheard()
                .ifPresent(
                        gone -> {
                            values.put("gone", gone);
                            values.put("seen", gone.equals(i.home()) ? i.backup() : i.home());
                        });
        o.stale().ifPresent(node -> values.put("stale", node));
        values.put("rest", String.join(", ", o.stoppers()));
        LostMember.in(o).ifPresent(lost -> values.putAll(lost.values()));
        ClusterView.Hold hold = i.hold();
        if (hold != null) {
            values.put("by", person(hold.by()));
            values.put("comment", hold.reason());
            values.put("until", hold.until());
        }
        ServiceHealth.stoppedBy(o).ifPresent(by -> values.put("stopper", person(by)));
        values.put(
                "problem",
                o.view().redundancyProblem() == null
                        ? "-"
                        : o.view().redundancyProblem().asClause());
        o.unsteady().ifPresent(s -> values.put("service", s.name()));
        values.putAll(LostMember.secondVoter(o));
        Aftermath.failedService(o).ifPresent(name -> values.put("failed", name));
        o.pause().ifPresent(pause -> values.putAll(pause.details()));
        values.put("group", o.group().name());
        Aftermath.database(o).ifPresent(name -> values.put("database", name));
        Aftermath.minutesSinceOutage(o).ifPresent(minutes -> values.put("minutes", minutes));
        o.unsteady().ifPresent(s -> values.put("times", String.valueOf(o.endings(s.name()))));
        HostSituations.disabledService(o).ifPresent(name -> values.put("disabled", name));
        values.put("versions", versions(o));
        values.put(
                "nodes",
                o.words().stream()
                        .filter(w -> w.phase() != null && !w.phase().equals("STANDBY"))
                        .map(NodeWord::node)
                        .collect(Collectors.joining(", ")));
        values.put("healthy", o.group().timers().getOrDefault("fallback-healthy", "-"));
        if (o.view().casting() != null) {
            values.putAll(Protections.values(o.view().node(), o.view().casting()));
        }
        CastingSituations.split(o).ifPresent(id -> values.put("split", id));
        return values;
    }

    /**
     * Returns who it was without from where, if there is a name: an address helps nobody at night.
     */
    static String person(String by) {
        int from = by.indexOf(FROM);
        return from <= 0 || by.startsWith("operator" + FROM) ? by : by.substring(0, from);
    }

    static String versions(Observed o) {
        return o.view().members().stream()
                .filter(m -> m.version() != null)
                .collect(
                        Collectors.groupingBy(
                                ClusterView.Member::version,
                                TreeMap::new,
                                Collectors.mapping(
                                        ClusterView.Member::name, Collectors.joining(" + "))))
                .entrySet()
                .stream()
                .map(e -> e.getKey() + " (" + e.getValue() + ")")
                .collect(Collectors.joining(", "));
    }
}
