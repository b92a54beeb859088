package io.understudy.alerts.delivery;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertSettings;
import io.understudy.alerts.rule.AlertState;
import io.understudy.alerts.rule.DeliveryState;
import io.understudy.alerts.rule.DispatcherElection;
import io.understudy.alerts.rule.DueNotifications;
import io.understudy.alerts.rule.NotificationRules;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.EventView;
import io.understudy.text.Phrase;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Updates the alert state and passes due notifications to the delivery pool while this node is the
 * elected dispatcher. Confined to one thread, which it never blocks.
 */
final class AlertDispatcher {

    private static final System.Logger LOG = System.getLogger(AlertDispatcher.class.getName());

    /** How long an announcement is valid. The dispatcher sends one every two seconds. */
    private static final Duration ANNOUNCEMENT_TTL = Duration.ofSeconds(7);

    private static final int READ_AT_ONCE = 200;

    /** Consecutive failures after which a destination is reported as failing. */
    private static final int FAILURE_THRESHOLD = 3;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    private final NodeName self;
    private final Supplier<AlertSettings> settings;
    private final AlertSource cluster;
    private final DeliveryPool deliveries;
    private final Function<AlertSettings, NotificationText.Context> textContext;
    private final Executor thread;
    private final Clock wall;
    private final LongSupplier nanos;
    private final long began;
    private final Map<NodeName, Long> announcedAt = new ConcurrentHashMap<>();
    private final Set<String> busy = new HashSet<>();
    private final Map<String, Long> again = new HashMap<>();
    private long lastTold;

    /** Increases whenever another node's state, with its own numbering, replaces ours. */
    private int generation;

    private volatile boolean tells;
    private volatile Optional<AlertState> state;

    /**
     * @param state the state from this node's disk; empty if there is none
     * @param textContext supplies the sender, language and time zone of notifications
     * @param thread the thread to which this object is confined
     */
    AlertDispatcher(
            NodeName self,
            Optional<AlertState> state,
            Supplier<AlertSettings> settings,
            AlertSource cluster,
            DeliveryPool deliveries,
            Function<AlertSettings, NotificationText.Context> textContext,
            Executor thread,
            Clock wall,
            LongSupplier nanos) {
        this.self = self;
        this.state = state;
        this.settings = settings;
        this.cluster = cluster;
        this.deliveries = deliveries;
        this.textContext = textContext;
        this.thread = thread;
        this.wall = wall;
        this.nanos = nanos;
        this.began = nanos.getAsLong();
        this.lastTold = began + DispatcherElection.STARTUP_DELAY.toNanos();
    }

    /** Returns whether this node is the dispatcher. Thread-safe. */
    boolean tells() {
        return tells;
    }

    /** Returns the alert state, if there is one yet. Thread-safe. */
    Optional<AlertState> book() {
        return state;
    }

    /** Returns a fault for each destination to which delivery keeps failing. Thread-safe. */
    List<Fault> failingDestinations() {
        List<Fault> faults = new ArrayList<>();
        Map<String, DeliveryState> all = state.map(AlertState::courses).orElse(Map.of());
        for (AlertDestination to : settings.get().destinations()) {
            DeliveryState progress = all.get(to.name());
            if (progress != null && progress.failures() >= FAILURE_THRESHOLD) {
                faults.add(
                        Fault.of(
                                        "NOTICES_FAIL",
                                        Severity.WARNING,
                                        to.name(),
                                        progress.failures(),
                                        progress.problem().asClause())
                                .about(to.name()));
            }
        }
        return faults;
    }

    /** Ends the back-off of a destination that has accepted a test alert. Thread-safe. */
    void tested(String destination, NotificationText test) {
        later(
                () -> {
                    if (tells && failures(destination) > 0) {
                        again.remove(destination);
                        delivered(generation, destination, test);
                    }
                });
    }

    /** Returns the dispatcher as far as this node knows. */
    Optional<NodeName> dispatcher() {
        return tells
                ? Optional.of(self)
                : announcedAt.keySet().stream().filter(this::announcedRecently).findFirst();
    }

    private boolean announcedRecently(NodeName other) {
        Long said = announcedAt.get(other);
        return said != null && nanos.getAsLong() - said < ANNOUNCEMENT_TTL.toNanos();
    }

    /** Handles another node's announcement. */
    void heard(NodeName from, DispatcherAnnouncement announcement) {
        if (announcement.tells()) {
            announcedAt.put(from, nanos.getAsLong());
        } else {
            announcedAt.remove(from);
        }
        // If both were dispatchers, the one that remains keeps its own state.
        boolean follows = !tells || from.compareTo(self) < 0;
        if (follows && announcement.book() != null) {
            state = Optional.of(announcement.book());
            generation++;
        }
    }

    /** Runs the election and sends what is due. Call it every two seconds. */
    void look() {
        AlertSettings wanted = settings.get();
        if (wanted.destinations().isEmpty()) {
            // The election delay starts when the first destination is added.
            lastTold = Math.max(lastTold, nanos.getAsLong());
        }
        boolean due = !wanted.destinations().isEmpty() && isDue();
        if (due != tells) {
            tells = due;
            LOG.log(
                    System.Logger.Level.INFO,
                    due
                            ? "this node sends the alerts from now on"
                            : "another node sends the alerts from now on");
        }
        if (tells) {
            read(wanted);
            keep(NotificationRules.look(present(), cluster.alarms(), wanted, wall.instant()));
            deliver(wanted);
        }
    }

    private boolean isDue() {
        Map<NodeName, Boolean> heard = cluster.others();
        // An announcement is void once its node has been unreachable.
        announcedAt.keySet().removeIf(name -> !heard.getOrDefault(name, false));
        List<DispatcherElection.Other> others =
                heard.entrySet().stream()
                        .map(
                                o ->
                                        new DispatcherElection.Other(
                                                o.getKey(),
                                                o.getValue(),
                                                announcedRecently(o.getKey())))
                        .toList();
        long now = nanos.getAsLong();
        if (tells || others.stream().anyMatch(o -> o.heard() && o.tells())) {
            lastTold = now;
        }
        return DispatcherElection.isDue(
                self,
                tells,
                others,
                Duration.ofNanos(now - began),
                Duration.ofNanos(now - lastTold));
    }

    /** Processes new events immediately. */
    void happened() {
        if (tells) {
            AlertSettings wanted = settings.get();
            read(wanted);
            deliver(wanted);
        }
    }

    private AlertState present() {
        return state.orElseThrow();
    }

    private void keep(AlertState next) {
        if (state.isEmpty() || state.get() != next) {
            state = Optional.of(next);
        }
    }

    private void read(AlertSettings wanted) {
        AlertState next =
                state.orElseGet(() -> AlertState.from(cluster.lastEvent()))
                        .within(cluster.lastEvent())
                        .kept(wanted.destinations());
        List<EventView> events = cluster.events(next.read(), READ_AT_ONCE);
        while (!events.isEmpty()) {
            next = NotificationRules.read(next, events);
            events =
                    events.size() < READ_AT_ONCE
                            ? List.of()
                            : cluster.events(next.read(), READ_AT_ONCE);
        }
        keep(next);
    }

    private void deliver(AlertSettings wanted) {
        for (AlertDestination one : wanted.destinations()) {
            DeliveryState progress = present().courses().get(one.name());
            boolean waits =
                    busy.contains(one.name())
                            || nanos.getAsLong() - again.getOrDefault(one.name(), began) < 0;
            if (progress == null || waits || progress.isPaused(wall.instant())) {
                continue;
            }
            DueNotifications due =
                    DueNotifications.of(
                            present(),
                            one,
                            cluster.events(progress.event(), READ_AT_ONCE),
                            wall.instant());
            if (due.notices().isEmpty()) {
                keep(present().past(one.name(), due));
            } else {
                begin(one, progress, due, textContext.apply(wanted));
            }
        }
    }

    private void begin(
            AlertDestination to,
            DeliveryState progress,
            DueNotifications due,
            NotificationText.Context how) {
        int begun = generation;
        busy.add(to.name());
        deliveries.begin(
                to,
                progress.failures() > 0,
                due.notices().stream().map(notice -> NotificationText.of(notice, how)).toList(),
                text -> later(() -> delivered(begun, to.name(), text)),
                result -> later(() -> ended(begun, to, due, result)));
    }

    private void later(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "a message arrived while this node stops", e);
        }
    }

    /** Records a delivery, unless the state was replaced meanwhile; it may then be repeated. */
    private void delivered(int begun, String destination, NotificationText text) {
        if (begun != generation) {
            return;
        }
        boolean troubled = failures(destination) >= FAILURE_THRESHOLD;
        keep(present().delivered(destination, text.notice(), wall.instant()));
        if (troubled) {
            cluster.tell(false, "NOTICES_ARRIVE", Map.of("destination", destination));
        }
    }

    private int failures(String destination) {
        DeliveryState progress = present().courses().get(destination);
        return progress == null ? 0 : progress.failures();
    }

    private void ended(
            int begun, AlertDestination to, DueNotifications due, DeliveryPool.Result result) {
        Phrase problem = result.problem();
        busy.remove(to.name());
        if (begun != generation) {
            return;
        }
        if (problem == null) {
            again.remove(to.name());
            keep(present().past(to.name(), due));
            happened();
            return;
        }
        keep(present().failed(to.name(), problem, wall.instant(), result.pause()));
        int failures = failures(to.name());
        again.put(to.name(), nanos.getAsLong() + pause(failures).toNanos());
        if (failures == FAILURE_THRESHOLD) {
            cluster.tell(true, "NOTICES_FAIL", Map.of("destination", to.name(), "why", problem));
        }
    }

    private static Duration pause(int failures) {
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(Math.max(0, failures - 1), 10));
        return pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause;
    }
}
