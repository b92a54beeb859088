package io.understudy.core.explain;

import io.understudy.core.state.Gravity;
import io.understudy.core.view.ClusterView.Service;
import io.understudy.core.view.ExplanationView.Sentence;
import java.util.HashMap;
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
    private Function<Observed, Optional<WhatFailed>> trouble = o -> Optional.empty();
    private Function<Observed, String> why = o -> "why.unknown";
    private Function<Observed, String> next = o -> "next.wait";
    private Function<Observed, String> remedy = o -> null;
    private Function<Observed, List<Service>> services = o -> List.of();
    private boolean interruption;
    private Function<Observed, Optional<WhatFailed>> blamed = o -> Optional.empty();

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
                                .filter(s -> !"STOPPED".equals(s.condition()))
                                .map(WhatFailed::now));
    }

    /** Clients are not served meanwhile, so the row becomes an alarm unless it passes quickly. */
    HeadlineRow interruption() {
        interruption = true;
        return this;
    }

    /**
     * A change that the failure followed, or its rollback, replaces the next step and the remedy.
     */
    HeadlineRow blamesChanges() {
        return blamesChanges(o -> trouble.apply(o));
    }

    /** The same for a failure that is not given as the reason. */
    HeadlineRow blamesChanges(Function<Observed, Optional<WhatFailed>> failure) {
        blamed = failure;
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
    HeadlineRow trouble(Function<Observed, Optional<WhatFailed>> failed) {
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

    /** Advises by the failure's cause where that is known and no remedy is offered. */
    HeadlineRow nextByCause(Function<Observed, String> otherwise) {
        return next(
                o ->
                        trouble.apply(o)
                                .filter(failure -> remedy.apply(o) == null)
                                .flatMap(failure -> ServiceAdvice.next(o, failure))
                                .orElseGet(() -> otherwise.apply(o)));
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

    /** Returns the service that a row of {@link #ofServices} is about. */
    Optional<String> service(Observed o) {
        return services.apply(o).stream().findFirst().map(Service::name);
    }

    /** Returns the placeholders for what failed, where, and after which change. */
    Map<String, Object> values(Observed o) {
        Map<String, Object> values = new HashMap<>();
        blamed.apply(o)
                .or(() -> trouble.apply(o))
                .ifPresent(failure -> values.putAll(failure.values(o)));
        change(o).ifPresent(change -> values.putAll(change.values()));
        List<Service> found = services.apply(o);
        if (found.isEmpty()) {
            return values;
        }
        String name = found.get(0).name();
        String nodes =
                found.stream()
                        .filter(s -> s.name().equals(name))
                        .map(Service::node)
                        .collect(Collectors.joining(", "));
        values.put("times", String.valueOf(found.get(0).endings()));
        values.putAll(Map.of("service", name, "at", nodes, "on", found.get(0).node()));
        return values;
    }

    private Optional<PartChange> change(Observed o) {
        return blamed.apply(o).flatMap(failure -> ChangeAdvice.about(o, failure));
    }

    boolean holds(Observed o) {
        return holds.test(o);
    }

    String what(Observed o) {
        return what.apply(o);
    }

    Long sinceMillis(Observed o) {
        if (since.contains(Observed.FAILING)) {
            return trouble.apply(o)
                    .flatMap(WhatFailed::service)
                    .map(name -> o.age(Observed.FAILING + name))
                    .orElse(null);
        }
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
        if (gravity.compareTo(Gravity.BUSY) < 0) {
            return false;
        }
        Long event = o.ages().get(code);
        Long well = o.ages().get(Observed.LAST_WELL);
        return event != null && well != null && event > well + EVENT_LEAD_MILLIS;
    }

    Optional<Sentence> trouble(Observed o) {
        return trouble.apply(o).map(failure -> failure.sentence(o));
    }

    String why(Observed o) {
        return why.apply(o);
    }

    String next(Observed o) {

        return change(o)
                .map(change -> change.rollback() ? "next.rolled-back" : "next.roll-back")
                .orElseGet(() -> isOverdue(o) ? "next.overdue" : next.apply(o));
    }

    String remedy(Observed o) {
        return change(o).isPresent() ? null : remedy.apply(o);
    }
}
