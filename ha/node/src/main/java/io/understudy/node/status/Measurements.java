package io.understudy.node.status;

import io.understudy.cluster.heartbeat.Heartbeat;
import io.understudy.core.alarm.AlarmMetrics;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.metric.Metric;
import io.understudy.core.metric.Sample;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ClientView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.DirectoryView;
import io.understudy.core.view.EventView;
import io.understudy.node.availability.AvailabilityHistory;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.history.Moves;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** What is measured of this node; {@link Metric} says what each value means. */
public final class Measurements {

    /** How often {@link #look} wants to be called. */
    public static final Duration LOOK_EVERY = Duration.ofMillis(200);

    private final NodeConfiguration node;
    private final ClusterViews views;
    private final Configurations configurations;
    private final Heartbeat heartbeat;
    private final LongSupplier decisions;
    private final BooleanSupplier guarded;
    private final LongSupplier nanos;
    private final OutageWatch outages;
    private final OutageEvents told;
    private final AvailabilityHistory availability;
    private final Map<List<String>, Long> events = new TreeMap<>(Measurements::compare);

    public Measurements(
            NodeConfiguration node,
            ClusterViews views,
            Configurations configurations,
            Heartbeat heartbeat,
            LongSupplier decisions,
            BooleanSupplier guarded,
            OutageWatch outages,
            OutageEvents told,
            AvailabilityHistory availability,
            LongSupplier nanos) {
        this.outages = outages;
        this.told = told;
        this.availability = availability;
        this.node = node;
        this.views = views;
        this.configurations = configurations;
        this.heartbeat = heartbeat;
        this.decisions = decisions;
        this.guarded = guarded;
        this.nanos = nanos;
    }

    private static int compare(List<String> a, List<String> b) {
        return String.join(" ", a).compareTo(String.join(" ", b));
    }

    /** Counts an event; called on the event log's thread. */
    public void happened(EventView event) {
        synchronized (events) {
            events.merge(List.of(event.severity(), event.code()), 1L, Long::sum);
        }
    }

    /** Looks who serves; cheap, never blocks. */
    public void look() {
        long now = nanos.getAsLong();
        for (GroupConfiguration group : configurations.groups()) {
            for (InstanceConfiguration instance : group.instances()) {
                Optional<NodeName> holder = views.active(instance);
                Optional<NodeName> active =
                        holder.filter(
                                n ->
                                        !views.degraded(n, instance)
                                                && !views.unreachable(n, instance));
                Optional<Long> heard =
                        active.isPresent()
                                ? Optional.empty()
                                : outages.last(instance.name()).flatMap(this::silentSince);
                outages.look(instance.name(), active, now, heard);
                heard.ifPresent(any -> told.nodeLost(instance.name()));
                told.look(
                        instance.name(),
                        active,
                        () -> views.epoch(instance),
                        () -> views.obstacles(instance));
                if (active.isPresent()) {
                    availability.served(instance.name(), active.get());
                } else {
                    availability.unserved(
                            instance.name(),
                            OutageEvents.cause(views.obstacles(instance)),
                            Duration.ofNanos(now - heard.orElse(now)));
                }
                lookAtServices(instance, holder);
            }
        }
    }

    private void lookAtServices(InstanceConfiguration instance, Optional<NodeName> active) {
        Map<String, ClientView> seen =
                active.map(name -> views.services(name, instance)).orElse(Map.of());
        for (ServiceConfiguration service : instance.services()) {
            ClientView onActive = seen.getOrDefault(service.name(), ClientView.IDLE);
            if (service.runs() == RunsOn.BOTH) {
                List<NodeName> answering =
                        Stream.of(instance.home(), instance.backup())
                                .filter(
                                        name ->
                                                views.services(name, instance).get(service.name())
                                                        == ClientView.UP)
                                .toList();
                availability.serviceOnBoth(
                        instance.name(), service.name(), active, onActive, answering);
            } else if (service.critical()) {
                availability.service(instance.name(), service.name(), active, onActive);
            }
        }
    }

    private Optional<Long> silentSince(NodeName name) {
        return name.equals(node.name()) || heartbeat.facts(name).contact() == Contact.HEARD
                ? Optional.empty()
                : Optional.of(heartbeat.facts(name).since().nanos());
    }

    /** Returns all values, each metric and each set of tags once. */
    public List<Sample> samples() {
        ClusterView view = views.view();
        List<Sample> samples = new ArrayList<>();
        samples.add(Sample.of(Metric.NODE_UP, true));
        samples.addAll(AlarmMetrics.of(view.alarms()));
        samples.add(Sample.of(Metric.REDUNDANT, view.redundant()));
        if (view.casting() != null) {
            samples.add(Sample.of(Metric.ALONE, view.casting().alone()));
            samples.add(Sample.of(Metric.ARBITER_UP, view.casting().problem() == null));
        }
        samples.add(Sample.of(Metric.GUARD, guarded.getAsBoolean()));
        samples.add(Sample.of(Metric.DECISIONS, (double) decisions.getAsLong()));
        synchronized (events) {
            events.forEach((tags, count) -> samples.add(new Sample(Metric.EVENTS, tags, count)));
        }
        view.members().forEach(m -> member(m, samples));
        HashSet<String> seen = new HashSet<>();
        for (ClusterView.Group group : view.groups()) {
            for (ClusterView.Instance instance : group.instances()) {
                if (seen.add(instance.name())) {
                    instance(instance, samples);
                }
            }
        }
        return samples;
    }

    private static void member(ClusterView.Member member, List<Sample> samples) {
        String name = member.name();
        if (member.contact().equals("SELF")) {
            return;
        }
        samples.add(Sample.of(Metric.PEER_HEARD, member.contact().equals("HEARD"), name));
        seconds(Metric.PEER_SINCE, member.sinceMillis(), samples, name);
        seconds(Metric.PEER_RESPONSE, member.meanResponseMillis(), samples, name);
        seconds(Metric.PEER_JITTER, member.jitterMillis(), samples, name);
        for (ClusterView.Path path : member.paths()) {
            path(name, path, samples);
        }
    }

    private static void path(String peer, ClusterView.Path path, List<Sample> samples) {
        String name = path.path().toLowerCase(Locale.ROOT);
        if (!path.state().equals("UNKNOWN")) {
            samples.add(Sample.of(Metric.PATH_UP, path.state().equals("UP"), peer, name));
        }
        seconds(Metric.PATH_RESPONSE, path.meanResponseMillis(), samples, peer, name);
        seconds(Metric.PATH_JITTER, path.jitterMillis(), samples, peer, name);
    }

    /** Adds a value, unless it is null: then it is not known. */
    private static void seconds(
            Metric metric, Number millis, List<Sample> samples, String... tags) {
        if (millis != null) {
            samples.add(Sample.of(metric, millis.doubleValue() / 1000.0, tags));
        }
    }

    private void instance(ClusterView.Instance instance, List<Sample> samples) {
        String name = instance.name();
        InstanceName key = InstanceName.of(name);
        boolean here = node.name().value().equals(instance.active());
        samples.add(Sample.of(Metric.ACTIVE, here, name));
        samples.add(Sample.of(Metric.SERVED, instance.active() != null, name));
        samples.add(Sample.of(Metric.EPOCH, (double) instance.epoch(), name));
        samples.add(Sample.of(Metric.PROMOTABLE, instance.promotable(), name));
        boolean both =
                instance.inSync().contains(instance.home())
                        && instance.inSync().contains(instance.backup());
        boolean withoutData = instance.databases().isEmpty() && instance.files().isEmpty();
        samples.add(Sample.of(Metric.IN_SYNC, both || withoutData, name));
        samples.add(Sample.of(Metric.FAILOVERS, (double) outages.moves(key), name));
        outages.lastOutage(key)
                .ifPresent(n -> samples.add(Sample.of(Metric.LAST_OUTAGE, n / 1e9, name)));
        if (instance.lastMove() != null) {
            Moves.measure(instance.lastMove(), samples);
        }
        seconds(Metric.LEASE_LEFT, instance.leaseLeftMillis(), samples, name);
        for (DirectoryView directory : instance.files()) {
            if (directory.lagSeconds() != null && directory.node().equals(instance.active())) {
                samples.add(
                        Sample.of(
                                Metric.FILES_LAG,
                                (double) directory.lagSeconds(),
                                name,
                                directory.path()));
            }
        }
        for (ClusterView.Database database : instance.databases()) {
            String[] tags = {name, database.name(), database.node()};
            if (database.lagBytes() != null) {
                samples.add(Sample.of(Metric.LAG, (double) database.lagBytes(), tags));
            }
            if (database.resyncPercent() != null) {
                samples.add(Sample.of(Metric.RESYNC, (double) database.resyncPercent(), tags));
            }
        }
    }
}
