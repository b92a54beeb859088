package io.understudy.host.guard;

import io.understudy.core.instance.InstanceName;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.Enclosure;
import io.understudy.host.process.LeaseGate;
import io.understudy.host.process.Mark;
import io.understudy.host.process.MarkedProcesses;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The enclosures of instances; all calls come under the guard's lock. */
final class GuardedEnclosures {

    private static final System.Logger LOG = System.getLogger(GuardedEnclosures.class.getName());

    private final Map<Enclosure, Held> known = new LinkedHashMap<>();

    /** All that were ever named: also an empty one leaves its directory. */
    private final Set<Enclosure> former = new HashSet<>();

    /** Those that were killed and are not empty yet: told once. */
    private final Set<Enclosure> killed = new HashSet<>();

    /**
     * MarkedProcesses that no process has carried since the lease ended. The app server names a
     * mark again before it starts something with it, and to look costs milliseconds.
     */
    private final Set<Enclosure> clean = new HashSet<>();

    /**
     * Whose an enclosure is.
     *
     * @param kind when what lives in it must die
     * @param over whether the app server that named it is gone
     */
    private record Held(InstanceName instance, ChildKind kind, boolean over) {}

    void add(Enclosure enclosure, InstanceName instance, ChildKind kind) {
        known.put(enclosure, new Held(instance, kind, false));
        clean.remove(enclosure);
        former.add(enclosure);
    }

    /** The node ends: what is empty of them is taken away. */
    void takeAway() {
        former.forEach(Enclosure::removeWithNode);
    }

    /** Forgets one in which nothing lives; one that is populated stays. */
    void remove(Enclosure enclosure) {
        if (!enclosure.populated(new MarkedProcesses())) {
            known.remove(enclosure);
            clean.remove(enclosure);
        }
    }

    Collection<Enclosure> all() {
        return known.keySet();
    }

    boolean anyPopulated() {
        MarkedProcesses now = new MarkedProcesses();
        return known.keySet().stream().anyMatch(one -> one.populated(now));
    }

    /** Returns whose leases matter. */
    Stream<InstanceName> leased() {
        return known.values().stream()
                .filter(held -> held.kind() == ChildKind.LEASED)
                .map(Held::instance);
    }

    /** Returns the instance's enclosures that need its lease and have a process. */
    List<Enclosure> populated(InstanceName instance) {
        MarkedProcesses now = new MarkedProcesses();
        return known.entrySet().stream()
                .filter(one -> one.getValue().equals(new Held(instance, ChildKind.LEASED, false)))
                .map(Map.Entry::getKey)
                .filter(enclosure -> !(enclosure instanceof LeaseGate) && enclosure.populated(now))
                .toList();
    }

    /** The app server is gone: all that lives in them must die. */
    void abandon() {
        known.replaceAll((one, held) -> new Held(held.instance(), held.kind(), true));
        clean.clear();
        killUnless((instance, enclosure) -> false);
    }

    /**
     * Kills what lives in leased ones that may not live, and in all that were abandoned.
     *
     * @return whether something was found alive; then ask again soon
     */
    boolean killUnless(BiPredicate<InstanceName, Enclosure> mayLive) {
        boolean found = false;
        MarkedProcesses now = new MarkedProcesses();
        Iterator<Map.Entry<Enclosure, Held>> all = known.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Enclosure, Held> one = all.next();
            Enclosure enclosure = one.getKey();
            Held held = one.getValue();
            boolean may =
                    !held.over()
                            && (held.kind() == ChildKind.BOUND
                                    || mayLive.test(held.instance(), enclosure));
            if (may) {
                clean.remove(enclosure);
                killed.remove(enclosure);
            } else if (!clean.contains(enclosure) && enclosure.populated(now)) {
                found = true;
                enclosure.signal(now);
                tell(enclosure, held);
            } else {
                killed.remove(enclosure);
                if (held.over()) {
                    all.remove();
                } else if (enclosure instanceof Mark) {
                    clean.add(enclosure);
                }
            }
        }
        return found;
    }

    private void tell(Enclosure enclosure, Held held) {
        if (killed.add(enclosure)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "killed all in {0} of instance {1}: {2}",
                    enclosure.name(),
                    held.instance(),
                    held.over() ? "the server process is gone" : "the lease is over");
        }
    }
}
