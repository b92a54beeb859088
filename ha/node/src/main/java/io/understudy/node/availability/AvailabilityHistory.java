package io.understudy.node.availability;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.move.Move;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ClientView;
import io.understudy.core.view.AvailabilityView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.EventView;
import io.understudy.core.view.HostHistoryView;
import io.understudy.core.view.LagSample;
import io.understudy.node.availability.HistoryEntry.Kind;
import io.understudy.node.face.Availability;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * This node's copy of the availability history. It is separate from the event log, which other
 * events may fill. Any thread; no method waits for a disk or a peer.
 */
public final class AvailabilityHistory implements Availability {

    private static final System.Logger LOG = System.getLogger(AvailabilityHistory.class.getName());
    private static final int MAX_ENTRIES = 50_000;
    private static final int MAX_VERIFICATIONS = 20_000;
    private static final int MAX_TEXT = 200;

    private final NodeName self;
    private final InstantSource wall;
    private final Supplier<Set<String>> instances;
    private final UptimeObserver observer;
    private final HistoryStore store = new HistoryStore(MAX_ENTRIES, MAX_VERIFICATIONS);
    private final UptimeObserver serviceObserver;
    private final HistoryStore serviceStore = new HistoryStore(MAX_ENTRIES, 0);
    private final HostHistory hosts;

    /** Reports take turns, which bounds their memory and processor time. */
    private final Object reporting = new Object();

    private volatile List<String> missingNodes = List.of();

    /**
     * @param instances the names of the configured instances
     */
    public AvailabilityHistory(NodeName self, InstantSource wall, Supplier<Set<String>> instances) {
        this.self = self;
        this.wall = wall;
        this.instances = instances;
        observer = new UptimeObserver(self.value(), wall.millis());
        serviceObserver = new UptimeObserver(self.value(), wall.millis());
        hosts = new HostHistory(self.value(), wall);
    }

    /**
     * Notes who serves an instance; to be called several times a second, like {@link #unserved}.
     */
    public void served(InstanceName instance, NodeName active) {
        observer.observe(instance.value(), servedBy(active), "", wall.millis(), 0);
    }

    private Kind servedBy(NodeName active) {
        return active.equals(self) ? Kind.SERVED_HERE : Kind.SERVED_ELSEWHERE;
    }

    /**
     * Notes that no node serves an instance.
     *
     * @param silence for how long the node that served last has been silent; zero if it is not
     */
    public void unserved(InstanceName instance, String cause, Duration silence) {
        observer.observe(instance.value(), Kind.UNSERVED, cause, wall.millis(), silence.toMillis());
    }

    /**
     * Notes the state of a service that clients depend on; to be called as often as {@link
     * #served}.
     *
     * @param state on the active node; ignored if there is none
     */
    public void service(
            InstanceName instance, String service, Optional<NodeName> active, ClientView state) {
        String key = instance + "/" + service;
        long now = wall.millis();
        // The start of a service that has just been enabled is no outage.
        boolean restarting = state == ClientView.STARTING && serviceObserver.isObserving(key);
        if (active.isEmpty()) {
            serviceObserver.observe(key, Kind.NO_ACTIVE_NODE, "", now, 0);
        } else if (state == ClientView.UP) {
            serviceObserver.observe(key, servedBy(active.get()), "", now, 0);
        } else if (state == ClientView.STOPPED_BY_HAND) {
            serviceObserver.observe(key, Kind.UNSERVED, "PARKED", now, 0);
        } else if (state == ClientView.DOWN || restarting) {
            serviceObserver.observe(key, Kind.UNSERVED, "FAILED", now, 0);
        }
    }

    /**
     * Notes a service that runs on both nodes. It is up while either answers. Clients that know
     * only the virtual address depend on the active node, which is recorded as {@code SERVICE@vip}.
     */
    public void serviceOnBoth(
            InstanceName instance,
            String service,
            Optional<NodeName> active,
            ClientView onActive,
            List<NodeName> answering) {
        service(instance, service + "@vip", active, onActive);
        if (answering.isEmpty()) {
            service(instance, service, active, onActive);
        } else {
            service(
                    instance,
                    service,
                    Optional.of(answering.contains(self) ? self : answering.get(0)),
                    ClientView.UP);
        }
    }

    /** Returns the history of the nodes' resource usage. */
    public HostHistory hosts() {
        return hosts;
    }

    @Override
    public HostHistoryView hostUsage(Duration period) {
        return hosts.view(period);
    }

    /** Keeps the events that explain an outage. */
    public void happened(EventView event) {
        if (event.instance() == null || event.details() == null) {
            return;
        }
        try {
            if ("OUTAGE".equals(event.code())) {
                addOutage(event);
            } else if ("MOVED".equals(event.code())) {
                Move.of(event.instance(), event.details()).ifPresent(move -> addMove(event, move));
            }
        } catch (DateTimeParseException e) {
            LOG.log(System.Logger.Level.DEBUG, "event " + event.number() + " has no valid time", e);
        }
    }

    private void addOutage(EventView event) {
        Map<String, String> details = event.details();
        // The event's own time has the milliseconds that its detail "to" does not.
        long from = millis(details.getOrDefault("from", ""));
        String cause = details.getOrDefault("cause", "FAILED");
        store.add(
                HistoryEntry.span(
                        Kind.OUTAGE,
                        event.instance(),
                        event.node(),
                        from,
                        millis(event.time()),
                        cause));
    }

    private void addMove(EventView event, Move move) {
        long to = millis(event.time());
        store.add(
                new HistoryEntry(
                        Kind.MOVE,
                        event.instance(),
                        event.node(),
                        to - move.total(),
                        to,
                        move.kind().name(),
                        move.reason().name(),
                        0));
    }

    private static long millis(String time) {
        return OffsetDateTime.parse(time).toInstant().toEpochMilli();
    }

    /**
     * Records that this node has verified a backup.
     *
     * @param instance empty for a cluster backup
     * @param problem empty if it passed
     */
    public void verified(Optional<InstanceName> instance, String backup, Optional<Phrase> problem) {
        long now = wall.millis();
        store.add(
                new HistoryEntry(
                        Kind.VERIFICATION,
                        instance.map(InstanceName::value).orElse(""),
                        self.value(),
                        now,
                        now,
                        cut(backup),
                        problem.map(Phrase::toString)
                                .map(text -> text.isEmpty() ? "-" : cut(text))
                                .orElse(""),
                        0,
                        problem.filter(why -> cut(why.toString()).equals(why.toString()))
                                .orElse(null)));
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...";
    }

    /** Records the highest replication lag. */
    public void sampleLag(ClusterView view) {

        view.groups().stream()
                .flatMap(group -> group.instances().stream())
                .flatMap(instance -> instance.databases().stream())
                .map(ClusterView.Database::lagBytes)
                .filter(Objects::nonNull)
                .max(Long::compare)
                .ifPresent(hosts::recordLag);
        // Earlier releases keep their samples here.
        store.removeAll(store.select(entry -> entry.kind() == Kind.LAG));
    }

    @Override
    public List<LagSample> replicationLag(Duration period) {
        return hosts.lag(period);
    }

    @Override
    public AvailabilityView report(Optional<YearMonth> month, ZoneId zone, int limit) {
        synchronized (reporting) {
            Instant now = collect();
            return new ReportCalculator(month, zone, now)
                    .report(
                            store.select(entry -> true),
                            serviceStore.select(entry -> true),
                            instances.get(),
                            missingNodes,
                            limit);
        }
    }

    /** Moves the observations into the store, and returns the moment up to which they reach. */
    Instant collect() {
        Instant now = wall.instant();
        observer.drain(now.toEpochMilli()).forEach(store::add);
        serviceObserver.drain(now.toEpochMilli()).forEach(serviceStore::add);
        return now;
    }

    HistoryStore store() {
        return store;
    }

    HistoryStore serviceStore() {
        return serviceStore;
    }

    void setMissingNodes(List<String> nodes) {
        missingNodes = List.copyOf(nodes);
    }
}
