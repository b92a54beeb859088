package io.understudy.core.lease;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The guard's part in the leases: it renews each one that the recovery manager has left unrenewed
 * for half of its usable time. Pure; not thread-safe.
 */
public final class GuardRenewals {

    /** An unanswered renewal is repeated after this long. */
    private static final Duration RETRY = Duration.ofMillis(25);

    /** Answers to older renewals are ignored. */
    private static final int REMEMBERED = 64;

    /** So many entries fit into a datagram. */
    private static final int MOST_ENTRIES = 512;

    private final Map<InstanceName, Held> held = new HashMap<>();
    private final Map<ListNumber, Map<Held, Moment>> sent = new LinkedHashMap<>();
    private ListNumber last = ListNumber.NONE;

    /** One lease, from its first order until it is cancelled. */
    private static final class Held {
        private RenewalOrder order;
        private Moment deadline;
        private Optional<Moment> sentAt = Optional.empty();

        Held(RenewalOrder order) {
            this.order = order;
            this.deadline = order.deadline();
        }

        /** The first renewal is sent at once, so that a needed one finds its code loaded. */
        Moment due() {
            Moment halfUsed = deadline.minus(order.right().dividedBy(2));
            return sentAt.map(at -> Moment.later(at.plus(RETRY), halfUsed))
                    .orElse(deadline.minus(order.right()));
        }

        boolean mayRenewAt(Moment moment) {
            return moment.isBefore(deadline) && moment.isBefore(order.until());
        }
    }

    /** Takes an order in place of the last one for its instance. */
    public void order(RenewalOrder order) {
        Held lease = held.computeIfAbsent(order.instance(), instance -> new Held(order));
        lease.order = order;
        lease.deadline = Moment.later(lease.deadline, order.deadline());
    }

    /** Ends the renewals of a lease; answers that are still on their way do not count. */
    public void cancel(InstanceName instance) {
        held.remove(instance);
    }

    public void cancelAll() {
        held.clear();
    }

    /** Returns when {@link #next} has something to send; empty: not without another order. */
    public Optional<Moment> due(Moment now) {
        return held.values().stream()
                .filter(lease -> lease.mayRenewAt(Moment.later(now, lease.due())))
                .map(Held::due)
                .min(Comparator.naturalOrder());
    }

    /** Returns the renewal to send to the other voters now, if one is due. */
    public Optional<LeaseRenewal> next(Moment now) {
        Map<InstanceName, LeaseRenewal.Entry> entries = new HashMap<>();
        Map<Held, Moment> deadlines = new HashMap<>();
        long life = last.life();
        for (Held lease : held.values()) {
            if (!now.isBefore(lease.due())
                    && lease.mayRenewAt(now)
                    && entries.size() < MOST_ENTRIES) {
                lease.sentAt = Optional.of(now);
                entries.put(lease.order.instance(), lease.order.entry());
                deadlines.put(lease, now.plus(lease.order.right()));
                life = Math.max(life, lease.order.entry().first().life());
            }
        }
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        last = new ListNumber(life, last.number() + 1);
        sent.put(last, deadlines);
        if (sent.size() > REMEMBERED) {
            sent.remove(sent.keySet().iterator().next());
        }
        return Optional.of(new LeaseRenewal(last, entries));
    }

    /**
     * Takes a voter's answer and returns the new deadlines. Each counts from before the renewal was
     * sent, and a lease that has run out meanwhile gets none.
     */
    public Map<InstanceName, Moment> answered(LeaseRenewal.Answer answer, Moment now) {
        Map<InstanceName, Moment> extended = new HashMap<>();
        sent.getOrDefault(answer.number(), Map.of())
                .forEach(
                        (lease, deadline) -> {
                            InstanceName instance = lease.order.instance();
                            if (lease.equals(held.get(instance))
                                    && answer.extended().contains(instance)
                                    && now.isBefore(lease.deadline)
                                    && deadline.isAfter(lease.deadline)) {
                                lease.deadline = deadline;
                                extended.put(instance, deadline);
                            }
                        });
        return extended;
    }
}
