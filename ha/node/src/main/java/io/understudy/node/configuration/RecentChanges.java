package io.understudy.node.configuration;

import io.understudy.cluster.configuration.Document;
import io.understudy.core.config.change.InstanceSettings;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.explain.FailureTimes;
import io.understudy.core.explain.Observed;
import io.understudy.core.explain.PartChange;
import io.understudy.core.explain.ServiceAdvice;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.service.ServiceEnd;
import io.understudy.core.view.ClusterView;
import io.understudy.text.Phrase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Remembers the changes of each part of each instance, and when its failures began, so that a
 * failure can be attributed to the change that it followed. Thread-safe.
 */
public final class RecentChanges {

    private static final int KEPT = 32;

    private final Function<String, List<GroupConfiguration>> groups;
    private final LongSupplier nanos;
    private final Map<InstanceName, Tracked> instances = new HashMap<>();
    private String version = "";

    /**
     * One change of a part.
     *
     * @param before the settings that it replaced; null if it added the part
     * @param at milliseconds of the monotonic clock; null if it was before this process began
     */
    private record Step(Object before, String by, String previous, Long at, boolean rollback) {}

    private static final class Tracked {
        private Map<String, Object> settings;

        /** By part, newest first. A rollback replaces the steps that it undoes. */
        private final Map<String, Deque<Step>> steps = new HashMap<>();

        private final FailureTimes failures = new FailureTimes();

        Tracked(Map<String, Object> settings) {
            this.settings = settings;
        }

        void change(Map<String, Object> newer, String by, String previous, Long at) {
            steps.keySet().retainAll(newer.keySet());
            newer.forEach(
                    (part, value) -> {
                        if (!value.equals(settings.get(part))) {
                            Deque<Step> past =
                                    steps.computeIfAbsent(part, key -> new ArrayDeque<>());
                            boolean rollback = undo(past, value);
                            past.push(new Step(settings.get(part), by, previous, at, rollback));
                            if (past.size() > KEPT) {
                                past.removeLast();
                            }
                        }
                    });
            settings = newer;
        }

        /** Settings that were rolled back count as a new change when they are applied again. */
        private static boolean undo(Deque<Step> past, Object value) {
            boolean undone = false;
            while (past.stream()
                    .anyMatch(step -> !step.rollback() && value.equals(step.before()))) {
                past.pop();
                undone = true;
            }
            return undone;
        }
    }

    /**
     * @param known the stored versions, oldest first, ending with the one in force
     * @param groups reads a document; nothing where it cannot be read
     */
    RecentChanges(
            List<Document> known,
            Function<String, List<GroupConfiguration>> groups,
            LongSupplier nanos) {
        this.groups = groups;
        this.nanos = nanos;
        known.forEach(document -> add(document, null));
    }

    /** Another document is in force. */
    synchronized void learned(Document document) {
        add(document, now());
    }

    private void add(Document document, Long at) {
        Map<InstanceName, Map<String, Object>> all = new HashMap<>();
        for (GroupConfiguration group : groups.apply(document.text())) {
            group.instances().forEach(one -> all.put(one.name(), InstanceSettings.of(one)));
        }
        instances.keySet().retainAll(all.keySet());
        all.forEach(
                (name, settings) ->
                        instances
                                .computeIfAbsent(name, key -> new Tracked(settings))
                                .change(settings, document.author(), version, at));
        version = document.version().toString();
    }

    /** Returns the changes of an instance that this process has seen, newest first. */
    public synchronized List<PartChange> of(InstanceName instance) {
        long now = now();
        List<PartChange> changes = new ArrayList<>();
        for (Map.Entry<String, Deque<Step>> part : tracked(instance).steps.entrySet()) {
            for (Step step : part.getValue()) {
                if (step.at() != null) {
                    changes.add(
                            new PartChange(
                                    part.getKey(),
                                    step.by(),
                                    now - step.at(),
                                    step.previous(),
                                    step.rollback()));
                }
            }
        }
        changes.sort(Comparator.comparingLong(PartChange::ageMillis));
        return changes;
    }

    /** Takes the current state of an instance, and returns the {@link FailureTimes#ages}. */
    public synchronized Map<String, Long> observe(ClusterView view, ClusterView.Instance instance) {
        FailureTimes failures = tracked(InstanceName.of(instance.name())).failures;
        failures.observe(instance.services(), view.members(), now());
        return failures.ages(now());
    }

    /**
     * Returns what an event about a failure says besides: nothing, or the change that it followed.
     */
    public synchronized Map<String, String> before(
            InstanceName instance, EventCode code, Map<String, ?> details) {
        Phrase why =
                details.get("why") instanceof Phrase coded
                        ? coded
                        : Phrase.plain(String.valueOf(details.get("why")));
        if (ServiceAdvice.hasOwnCause(why)) {
            return Map.of();
        }
        Optional<String> service = ServiceEnd.serviceIn(why);
        List<String> parts =
                InstanceSettings.behindFailure(service, code == EventCode.DATABASE_FAILED);
        Map<String, Long> ages = tracked(instance).failures.ages(now());
        return PartChange.suspect(
                        of(instance).stream()
                                .filter(change -> parts.contains(change.part()))
                                .toList(),
                        service.map(name -> ages.get(Observed.FAILING + name)).orElse(0L))
                .map(PartChange::values)
                .orElse(Map.of());
    }

    private Tracked tracked(InstanceName instance) {
        return instances.getOrDefault(instance, new Tracked(Map.of()));
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    }
}
