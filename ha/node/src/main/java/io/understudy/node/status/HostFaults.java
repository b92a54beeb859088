package io.understudy.node.status;

import io.understudy.core.address.WireReport;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.peer.PathFacts;
import io.understudy.core.peer.PathState;
import io.understudy.core.peer.PeerFacts;
import io.understudy.host.load.Overload;
import io.understudy.node.instance.InstanceParts;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns what a node knows of its links, its guard and its instances into faults. */
public record HostFaults(String node) {
    /** The alarm about a database's data that a standby in sync does not protect. */
    static final String UNPROTECTED = "DATABASE_NOT_PROTECTED";

    /** Returns the lost links. Both ends return equal faults, so each link is one alarm. */
    public List<Fault> links(Collection<PeerFacts> peers) {
        List<Fault> faults = new ArrayList<>();
        for (PeerFacts peer : peers) {
            List<String> ends = Stream.of(node, peer.name().value()).sorted().toList();
            for (PathFacts path : peer.paths()) {
                if (path.state() == PathState.LOST) {
                    faults.add(
                            Fault.of(
                                            path.path() + "_LINK_LOST",
                                            Severity.ALARM,
                                            ends.get(0),
                                            ends.get(1))
                                    .about(String.join("/", ends)));
                }
            }
        }
        return faults;
    }

    public List<Fault> load(Optional<Overload> overload) {
        return overload
                .map(
                        found ->
                                Fault.of(
                                                "HOST_OVERLOADED",
                                                Severity.WARNING,
                                                node,
                                                Phrase.of("overload." + found.resource()))
                                        .onNode(node))
                .stream()
                .toList();
    }

    /** Returns a fault if the guard cannot send lease renewals. */
    public List<Fault> guard(WireReport report) {
        return report.renewals().isEmpty()
                ? List.of()
                : List.of(
                        Fault.of(
                                        "GUARD_CANNOT_RENEW",
                                        Severity.WARNING,
                                        node,
                                        Phrase.plain(report.renewals()).asClause())
                                .onNode(node));
    }

    /** Returns the faults of an instance's addresses, ports and databases on this node. */
    public List<Fault> instance(InstanceParts parts, AddressWatch addresses, WireReport guard) {
        InstanceConfiguration instance = parts.instance();
        List<Fault> faults = new ArrayList<>(addresses.faults(parts.addresses()));
        faults.addAll(
                network(
                        instance.name(),
                        addresses.obstacle(instance.name()),
                        instance.ports(),
                        guard));
        for (DatabaseConfiguration database : instance.databases()) {
            Optional.ofNullable(parts.engine(database.name()))
                    .flatMap(engine -> database(database.name(), engine.events()))
                    .ifPresent(faults::add);
            Optional.ofNullable(parts.engine(database.name()))
                    .flatMap(DatabaseReplica::unprotected)
                    .ifPresent(
                            why ->
                                    faults.add(
                                            Fault.of(
                                                            UNPROTECTED,
                                                            Severity.WARNING,
                                                            database.name(),
                                                            why.asClause())
                                                    .about(why.values().get(0).toString())));
        }
        return faults.stream()
                .map(fault -> fault.inInstance(instance.name().value()).onNode(node))
                .toList();
    }

    List<Fault> network(
            InstanceName instance,
            Optional<Phrase> obstacle,
            List<Integer> ports,
            WireReport guard) {
        List<Fault> faults = new ArrayList<>();
        obstacle.ifPresent(
                why ->
                        faults.add(
                                Fault.of(
                                        "ADDRESSES_IMPOSSIBLE",
                                        Severity.ALARM,
                                        node,
                                        instance,
                                        why)));
        if (!ports.isEmpty() && !guard.ports().isEmpty()) {
            faults.add(
                    Fault.of(
                            "PORTS_NOT_GUARDED",
                            Severity.WARNING,
                            node,
                            instance,
                            Phrase.plain(guard.ports()).asClause(),
                            ports));
        }
        return faults;
    }

    Optional<Fault> database(String name, DatabaseEvents events) {
        return events.degraded()
                .map(
                        why ->
                                Fault.of(
                                                "DATABASE_DEGRADED",
                                                Severity.ALARM,
                                                node,
                                                name,
                                                why.asClause())
                                        .about(name));
    }
}
