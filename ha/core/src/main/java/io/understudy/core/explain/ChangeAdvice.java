package io.understudy.core.explain;

import io.understudy.core.config.change.InstanceSettings;
import io.understudy.core.view.ClusterView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The next step where a change of the configuration has failed, or is not in effect yet. */
final class ChangeAdvice {

    /** A service that still fails this long after a rollback has another problem. */
    private static final long RESTART_MILLIS = 120_000;

    private ChangeAdvice() {}

    /**
     * Returns the change that is the likely cause of a failure, or the rollback that repairs it.
     */
    static Optional<PartChange> about(Observed o, WhatFailed failure) {
        List<PartChange> changes = changesOf(o, parts(o, failure));
        long failing =
                failure.service()
                        .map(name -> o.age(Observed.FAILING + name))
                        .orElseGet(() -> o.ages().getOrDefault(Observed.LAST_WELL, 0L));
        Optional<PartChange> rollback =
                changes.stream()
                        .findFirst()
                        .filter(PartChange::rollback)
                        .filter(
                                change ->
                                        failure.service().isPresent()
                                                && change.ageMillis()
                                                        <= Math.min(failing, RESTART_MILLIS));
        return rollback.or(
                () ->
                        ServiceAdvice.hasOwnCause(failure.text())
                                ? Optional.empty()
                                : PartChange.suspect(changes, failing));
    }

    private static List<String> parts(Observed o, WhatFailed failure) {
        boolean database =
                o.instance().databases().stream().anyMatch(d -> failure.text().equals(d.problem()))
                        || o.databaseFailed(failure.node());
        return InstanceSettings.behindFailure(failure.service(), database);
    }

    private static List<PartChange> changesOf(Observed o, List<String> parts) {
        return o.changes().stream().filter(change -> parts.contains(change.part())).toList();
    }

    /** Returns the first pending change. A service that is down restarts with it by itself. */
    static Optional<ClusterView.Waiting> waiting(Observed o) {
        return o.instance().waiting().stream()
                .filter(w -> !isService(w) || !ServiceHealth.isDown(o, w.name(), w.node()))
                .findFirst();
    }

    static String whyWaiting(Observed o) {
        return pending(o)
                .map(change -> change.rollback() ? "why.rollback-waiting" : "why.change-waiting-by")
                .orElse("why.change-waiting." + waiting(o).orElseThrow().part());
    }

    static String whileWaiting(Observed o) {
        ClusterView.Waiting waiting = waiting(o).orElseThrow();
        if (pending(o).filter(change -> !change.rollback()).isPresent()) {
            return "next.undo-or-restart";
        }
        return "next.change-waiting." + (waiting.command() == null ? "NODE" : waiting.part());
    }

    /** Returns the placeholders of the texts about the pending change. */
    static Map<String, String> values(Observed o) {
        Map<String, String> values =
                new HashMap<>(pending(o).map(PartChange::values).orElse(Map.of()));
        waiting(o)
                .ifPresent(
                        w ->
                                values.putAll(
                                        Map.of(
                                                "name",
                                                w.name(),
                                                "at",
                                                w.node(),
                                                "command",
                                                String.valueOf(w.command()))));
        return values;
    }

    private static Optional<PartChange> pending(Observed o) {
        return waiting(o)
                .filter(ChangeAdvice::isService)
                .flatMap(
                        w ->
                                changesOf(o, List.of(InstanceSettings.service(w.name()))).stream()
                                        .findFirst());
    }

    private static boolean isService(ClusterView.Waiting waiting) {
        return waiting.part().equals("SERVICE");
    }
}
