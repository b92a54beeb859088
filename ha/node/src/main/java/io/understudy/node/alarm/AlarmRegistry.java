package io.understudy.node.alarm;

import io.understudy.core.alarm.AlarmHistory;
import io.understudy.core.alarm.AlarmList;
import io.understudy.core.alarm.AlarmNote;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.core.view.ClearedAlarm;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import io.understudy.node.face.Alarms;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** This node's knowledge of all nodes' faults, and the alarms' history. Never blocks. */
public final class AlarmRegistry implements Alarms {

    /** What nodes send each other: the sender's own faults, and its history. */
    record Report(List<Fault> faults, AlarmHistory history) {}

    private record Received(List<Fault> faults, long atNanos) {}

    private static final int MAX_CLEARED = 100;

    private final Supplier<List<Fault>> ownFaults;
    private final Clock wall;
    private final LongSupplier nanos;
    private final Map<String, Received> peers = new TreeMap<>();
    private final Deque<ClearedAlarm> cleared = new ArrayDeque<>();
    private List<AlarmView> open = List.of();
    private AlarmHistory history;

    public AlarmRegistry(
            Supplier<List<Fault>> ownFaults, AlarmHistory saved, Clock wall, LongSupplier nanos) {
        this.ownFaults = ownFaults;
        this.history = saved.restored(wall.instant());
        this.wall = wall;
        this.nanos = nanos;
    }

    /** Returns the view with its alarms; see {@link AlarmList}. */
    public synchronized ClusterView addTo(ClusterView view, List<Headline> situations) {
        peers.keySet()
                .retainAll(
                        view.members().stream()
                                .filter(member -> !member.removed())
                                .map(ClusterView.Member::name)
                                .toList());
        AlarmList list = new AlarmList(view, situations, faults(), history);
        history = list.history();
        ClusterView complete = list.view();
        noteCleared(complete);
        return complete;
    }

    /** Returns what the faults with a code are about, whether or not somebody has muted them. */
    public synchronized Map<String, List<String>> objectsByInstance(String code) {
        return faults().stream()
                .filter(fault -> fault.code().equals(code))
                .collect(
                        Collectors.groupingBy(
                                Fault::instance,
                                Collectors.mapping(Fault::object, Collectors.toList())));
    }

    /** An alarm that recurs as the same incident is open again, and no longer listed as cleared. */
    private void noteCleared(ClusterView view) {
        Map<String, String> since = new HashMap<>();
        view.alarms().forEach(alarm -> since.put(alarm.id(), alarm.since()));
        cleared.removeIf(one -> one.alarm().since().equals(since.get(one.alarm().id())));
        open.stream()
                .filter(alarm -> alarm.hiddenBy() == null && !since.containsKey(alarm.id()))
                .forEach(alarm -> cleared.addFirst(new ClearedAlarm(alarm, view.time())));
        while (cleared.size() > MAX_CLEARED) {
            cleared.removeLast();
        }
        open = view.alarms();
    }

    @Override
    public synchronized List<ClearedAlarm> cleared() {
        return List.copyOf(cleared);
    }

    /**
     * A silent node's own faults stay until it reports again. Its other findings stay until the
     * checks here have had time to take over.
     */
    private List<Fault> faults() {
        List<Fault> all = new ArrayList<>(ownFaults.get());
        peers.forEach(
                (peer, last) -> {
                    boolean recent =
                            nanos.getAsLong() - last.atNanos() < AlarmHistory.RECURRENCE.toNanos();
                    last.faults().stream()
                            .filter(fault -> recent || peer.equals(fault.node()))
                            .forEach(all::add);
                });
        return all;
    }

    @Override
    public synchronized void setState(
            AlarmView alarm, AlarmState state, Instant until, String by, String comment) {
        Severity severity = Severity.valueOf(alarm.severity());
        history =
                history.with(
                        alarm.id(),
                        new AlarmNote(state, severity, by, comment, wall.instant(), until));
    }

    /** Returns the history as it is now. */
    public synchronized AlarmHistory history() {
        return history;
    }

    Report report() {
        return new Report(ownFaults.get(), history());
    }

    synchronized void receive(String peer, Report report) {
        peers.put(peer, new Received(List.copyOf(report.faults()), nanos.getAsLong()));
        history = history.merge(report.history(), wall.instant());
    }
}
