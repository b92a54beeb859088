package io.understudy.node.availability;

import io.understudy.node.availability.HistoryEntry.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The timelines of an instance and its services. The instance is also down while a service is, and
 * a service is also down while its instance is, unless the active node saw it work. Pure.
 */
record InstanceTimelines(Timeline whole, Map<String, Timeline> services) {

    static InstanceTimelines of(
            String instance,
            List<HistoryEntry> entries,
            Map<String, List<HistoryEntry>> byService,
            long from,
            long to) {
        List<HistoryEntry> inherited =
                new ArrayList<>(new Timeline(instance, entries, List.of(), from, to).downtime());
        // These give an outage its cause.
        entries.stream()
                .filter(entry -> entry.kind() == Kind.MOVE || entry.kind() == Kind.OUTAGE)
                .forEach(inherited::add);
        Map<String, Timeline> services = new TreeMap<>();
        List<HistoryEntry> failures = new ArrayList<>();
        byService.forEach(
                (name, own) -> {
                    failures.addAll(new Timeline(instance, own, List.of(), from, to).downtime());
                    // A service that was removed has no further outages.
                    long lastSeen = own.stream().mapToLong(HistoryEntry::to).max().orElse(from);
                    List<HistoryEntry> all =
                            Stream.concat(own.stream(), inherited.stream()).toList();
                    Timeline timeline =
                            new Timeline(instance, all, List.of(), from, Math.min(to, lastSeen));
                    if (!timeline.isEmpty()) {
                        services.put(name, timeline);
                    }
                });
        return new InstanceTimelines(new Timeline(instance, entries, failures, from, to), services);
    }
}
