package io.understudy.core.explain;

import io.understudy.core.state.Gravity;
import io.understudy.core.view.ClusterView.Service;
import io.understudy.core.view.ExplanationView.Sentence;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A situation in the table of headlines: when it is this one, and what is said then. */
final class HeadlineRow {

    /** An interruption that lasts longer than this is an outage. */
    private static final long OVERDUE_MILLIS = 10_000;

    /** An event may be logged this long before the headline shows its effect. */
    private static final long EVENT_LEAD_MILLIS = 2_000;

    private final String situation;
    private final Gravity gravity;
    private final Predicate<Observed> holds;
    private Function<Observed, String> what;
    private List<String> since = List.of();
    private Function<Observed, Optional<Sentence>> trouble = o -> Optional.empty();
    private Function<Observed, String> why = o -> "why.unknown";
    private Function<Observed, String> next = o -> "next.wait";
    private Function<Observed, String> remedy = o -> null;
    private Function<Observed, List<Service>> services = o -> List.of();
    private boolean interruption;

    /**
     * @param situation its stable name
     * @param holds when it is this one, if none before it is
     */
    HeadlineRow(String situation, Gravity gravity, Predicate<Observed> holds) {
        this.situation = situation;
        this.gravity = gravity;
        this.holds = holds;
        this.what = o -> "what." + situation;
    }

    /** Returns a row that holds while {@code services} finds any, and that names the first. */
    static HeadlineRow ofServices(
            String situation, Gravity gravity, Function<Observed, List<Service>> services) {
        HeadlineRow row = new HeadlineRow(situation, gravity, o -> !services.apply(o).isEmpty());
        row.services = services;
        return row.trouble(
                o ->
                        Optional.of(services.apply(o).get(0))
                                .filter(s -> s.problem() != null)
                                .map(s -> WhatFailed.now(o, s)));
    }

    /** Clients are not served meanwhile, so the row becomes an alarm unless it passes quickly. */
    HeadlineRow interruption() {
        interruption = true;
        return this;
    }

    HeadlineRow what(Function<Observed, String> key) {
        what = key;
        return this;
    }

    /** The newest event of these codes tells since when; see also {@link Observed#age}. */
    HeadlineRow since(String... codes) {
        since = List.of(codes);
        return this;
    }

    /** The failure itself is the reason, where it is known. */
    HeadlineRow trouble(Function<Observed, Optional<Sentence>> failed) {
        trouble = failed;
        return this;
    }

    HeadlineRow why(String key) {
        return why(o -> key);
    }

    HeadlineRow why(Function<Observed, String> key) {
        why = key;
        return this;
    }

    HeadlineRow next(String key) {
        return next(o -> key);
    }

    HeadlineRow next(Function<Observed, String> key) {
        next = key;
        return this;
    }

    /** The remedy does the next step, where it is offered. */
    HeadlineRow remedy(Function<Observed, String> action) {
        remedy = action;
        return this;
    }

    String situation() {
        return situation;
    }

    Gravity gravity(Observed o) {
        return isOverdue(o) ? Gravity.ALARM : gravity;
    }

    private boolean isOverdue(Observed o) {
        return interruption && o.unserved() != null && o.unserved() >= OVERDUE_MILLIS;
    }

    /** Returns the service that the row is about, and the nodes on which it is affected. */
    Map<String, Object> values(Observed o) {
        List<Service> found = services.apply(o);
        if (found.isEmpty()) {
            return Map.of();
        }
        String name = found.get(0).name();
        String nodes =
                found.stream()
                        .filter(s -> s.name().equals(name))
                        .map(Service::node)
                        .collect(Collectors.joining(", "));
        return Map.of("service", name, "at", nodes);
    }

    boolean holds(Observed o) {
        return holds.test(o);
    }

    String what(Observed o) {
        return what.apply(o);
    }

    Long sinceMillis(Observed o) {
        if (since.contains(Observed.UNSERVED) && o.unserved() != null) {
            // A service may have failed again since.
            return o.unserved();
        }
        return since.stream()
                .filter(code -> !isOfEarlierIncident(o, code))
                .map(o::age)
                .filter(Objects::nonNull)
                .min(Long::compare)
                .orElse(null);
    }

    /** Trouble cannot have begun with an event after which the instance was seen to be well. */
    private boolean isOfEarlierIncident(Observed o, String code) {
        // A service that keeps failing is well between its failures.
        if (gravity.compareTo(Gravity.BUSY) < 0 || code.endsWith(":first")) {
            return false;
        }
        Long event = o.ages().get(code);
        Long well = o.ages().get(Observed.LAST_WELL);
        return event != null && well != null && event > well + EVENT_LEAD_MILLIS;
    }

    Optional<Sentence> trouble(Observed o) {
        return trouble.apply(o);
    }

    String why(Observed o) {
        return why.apply(o);
    }

    String next(Observed o) {
        return isOverdue(o) ? "next.overdue" : next.apply(o);
    }

    String remedy(Observed o) {
        return remedy.apply(o);
    }
}
