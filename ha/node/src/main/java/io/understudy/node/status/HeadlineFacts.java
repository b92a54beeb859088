package io.understudy.node.status;

import io.understudy.core.explain.Observed;
import io.understudy.core.explain.Situations;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import io.understudy.node.configuration.RecentChanges;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** This node's memory of an instance for its headline, besides what is seen of it now. */
public final class HeadlineFacts {

    /** Between two looks that are no further apart a situation begins as if it were seen. */
    private static final long WATCHED = TimeUnit.MINUTES.toNanos(1);

    private final EventTimes events;
    private final OutageWatch outages;
    private final RecentChanges changes;
    private final LongSupplier nanos;
    private final Clock wall;
    private final long created;
    private final Map<InstanceName, Look> looks = new ConcurrentHashMap<>();
    private final Map<InstanceName, Long> lastWell = new ConcurrentHashMap<>();

    /**
     * The newest look at an instance.
     *
     * @param since when the situation began; null: nobody looked then
     * @param at when this look was
     */
    private record Look(String situation, Long since, long at) {}

    public HeadlineFacts(
            EventTimes events,
            OutageWatch outages,
            RecentChanges changes,
            LongSupplier nanos,
            Clock wall) {
        this.events = events;
        this.outages = outages;
        this.changes = changes;
        this.nanos = nanos;
        this.created = nanos.getAsLong();
        this.wall = wall;
    }

    Map<String, Long> ages(String instance) {
        return events.ages(instance, wall.instant());
    }

    /** Returns the situations of an instance, that of its headline first. */
    List<Headline> situations(
            ClusterView view,
            ClusterView.Group group,
            ClusterView.Instance instance,
            Sighting sighting) {
        InstanceName name = InstanceName.of(instance.name());
        long now = nanos.getAsLong();
        Map<String, Long> ages = new HashMap<>(ages(instance.name()));
        ages.putAll(changes.observe(view, instance));
        Long well = lastWell.get(name);
        if (well != null) {
            ages.put(Observed.LAST_WELL, TimeUnit.NANOSECONDS.toMillis(now - well));
        }
        List<Headline> all =
                new ArrayList<>(
                        Situations.of(
                                new Observed(
                                        view,
                                        group,
                                        instance,
                                        sighting.advice(),
                                        sighting.words(),
                                        ages,
                                        outages.unserved(name, now)
                                                .map(TimeUnit.NANOSECONDS::toMillis)
                                                .orElse(null),
                                        changes.of(name),
                                        events.stoppedBy(instance.name()),
                                        events.pause(instance.name()),
                                        sighting.traits())));
        Headline headline = all.get(0);
        if (Gravity.valueOf(headline.gravity()).compareTo(Gravity.BUSY) < 0) {
            lastWell.put(name, now);
        }
        seenFor(name, headline.situation(), now).ifPresent(age -> all.set(0, headline.since(age)));
        all.replaceAll(Situations::allowingCatchUp);
        return all;
    }

    /** The event that tells when it began is on its way for a moment. */
    private Optional<Long> seenFor(InstanceName name, String situation, long now) {
        Look look = looks.compute(name, (n, before) -> next(before, situation, now));
        return Optional.ofNullable(look.since())
                .map(since -> TimeUnit.NANOSECONDS.toMillis(Math.max(0, now - since)));
    }

    private Look next(Look before, String situation, long now) {
        if (before != null && before.situation().equals(situation)) {
            return new Look(situation, before.since(), now);
        }
        long last = before == null ? created : before.at();
        return new Look(situation, now - last <= WATCHED ? Long.valueOf(now) : null, now);
    }
}
