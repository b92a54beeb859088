package io.understudy.node.service;

import io.understudy.core.alarm.Fault;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.view.ClusterView;
import io.understudy.node.service.ReportedFault.Origin;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Turns the faults that the built-in services on this node report into alarms. */
public final class TrafficCheck implements Callable<List<Fault>> {

    /** How often to run it. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Longer than a service takes to reconnect after a promotion and to report that. */
    private static final Duration DATABASE_GRACE = Duration.ofSeconds(12);

    private final String node;
    private final Supplier<Map<String, BuiltInServices>> instances;
    private final Function<String, Optional<Primary>> primaries;
    private final LongSupplier nanos;
    private Map<Failure, Long> failingSince = Map.of();

    /** A database that should accept the work of an instance's services. */
    public record Primary(Phrase database, String node, long epoch) {

        /** Returns that of the only instance in a view; empty while it moves or is down. */
        public static Optional<Primary> in(ClusterView view) {
            return view.groups().stream()
                    .flatMap(group -> group.instances().stream())
                    .filter(instance -> instance.active() != null)
                    .findFirst()
                    .flatMap(Primary::of);
        }

        private static Optional<Primary> of(ClusterView.Instance instance) {
            Optional<Phrase> name =
                    instance.databases().isEmpty()
                            ? Optional.of(Phrase.of("traffic.external-database"))
                            : instance.databases().stream()
                                    .filter(database -> database.node().equals(instance.active()))
                                    .findFirst()
                                    .filter(
                                            database ->
                                                    database.role()
                                                            .equals(DatabaseRole.PRIMARY.name()))
                                    .map(database -> Phrase.plain(database.name()));
            return name.map(database -> new Primary(database, instance.active(), instance.epoch()));
        }
    }

    private record Failure(Origin origin, Primary primary) {}

    /** Takes the services and the primary database of each instance, by its name. */
    public TrafficCheck(
            String node,
            Supplier<Map<String, BuiltInServices>> instances,
            Function<String, Optional<Primary>> primaries,
            LongSupplier nanos) {
        this.node = node;
        this.instances = instances;
        this.primaries = primaries;
        this.nanos = nanos;
    }

    @Override
    public List<Fault> call() {
        List<Fault> faults = new ArrayList<>();
        Map<Failure, Long> stillFailing = new HashMap<>();
        for (var instance : instances.get().entrySet()) {
            for (var service : instance.getValue().faults().entrySet()) {
                Origin origin = new Origin(instance.getKey(), service.getKey(), node);
                for (ReportedFault reported : service.getValue()) {
                    if (reported.isAboutDatabase()) {
                        confirm(reported, origin, stillFailing).ifPresent(faults::add);
                    } else {
                        faults.add(reported.ofPeer(origin));
                    }
                }
            }
        }
        failingSince = stillFailing;
        return faults;
    }

    /** A database fault counts once it has lasted under one and the same running primary. */
    private Optional<Fault> confirm(
            ReportedFault reported, Origin origin, Map<Failure, Long> stillFailing) {
        Primary primary = primaries.apply(origin.instance()).orElse(null);
        if (primary == null) {
            return Optional.empty();
        }
        long now = nanos.getAsLong();
        Failure failure = new Failure(origin, primary);
        long since = failingSince.getOrDefault(failure, now);
        stillFailing.put(failure, since);
        return now - since < DATABASE_GRACE.toNanos()
                ? Optional.empty()
                : Optional.of(
                        reported.ofDatabase(
                                origin, primary.database(), primary.node().equals(node)));
    }
}
