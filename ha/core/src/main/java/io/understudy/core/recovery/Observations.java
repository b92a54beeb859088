package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.Moment;
import java.util.List;
import java.util.Optional;

/** The facts that events report: about the peer, the voters, and the services and databases. */
final class Observations extends Situation.Part {

    /** The first observation after a step may have begun before the step started the database. */
    private static final int LOOKS = 2;

    private Contact contact = Contact.SILENT;
    private boolean mainLost;
    private Optional<Moment> shiftedAt = Optional.empty();
    private boolean peerAway;
    private boolean everHeard;
    private Optional<Event.PeerReport> peer = Optional.empty();
    private Optional<Moment> voterMissingSince = Optional.empty();
    private List<ServiceFacts> services = List.of();
    private boolean servicesOfBefore;
    private List<DatabaseFacts> databases = List.of();
    private int databaseDownLooks;

    void take(Event.PeerContact event, Moment now) {
        contact = event.contact();
        mainLost = event.mainLost();
        shiftedAt = event.shifting() ? Optional.of(now) : shiftedAt;
        everHeard |= contact == Contact.HEARD;
        if (contact != Contact.HEARD) {
            // Its last report came from a process that may be gone.
            peer = Optional.empty();
        }
    }

    void take(Event.PeerReport report) {
        peer = Optional.of(report);
    }

    void take(Event.PeerAway event) {
        peerAway = event.away();
    }

    void take(Event.Voters event, Moment now) {
        voterMissingSince =
                event.missing() ? voterMissingSince.or(() -> Optional.of(now)) : Optional.empty();
    }

    void take(Event.Services event) {
        services = event.facts();
        servicesOfBefore = false;
    }

    /** Counts how many observations in a row, between steps, have found a database down. */
    void take(Event.Databases event, boolean stepIdle) {
        databases = event.facts();
        boolean down =
                databases.stream()
                        .map(DatabaseFacts::role)
                        .anyMatch(
                                role ->
                                        role == DatabaseRole.FAILED
                                                || role == DatabaseRole.STOPPED);
        databaseDownLooks = down && stepIdle ? Math.min(databaseDownLooks + 1, LOOKS) : 0;
    }

    /** A standalone instance has no peer, whatever was known of one. */
    void forgetPeer() {
        contact = Contact.SILENT;
        peer = Optional.empty();
    }

    /** Assumes that the peer is proven dead; only for a copy that is then discarded. */
    void supposePeerGone() {
        contact = Contact.GONE;
    }

    void stepEnded() {
        databaseDownLooks = 0;
    }

    /** Earlier observations say nothing about the new processes. */
    void servicesRestarted() {
        servicesOfBefore = true;
    }

    /** By the last observation, they would be killed as soon as this node stands by. */
    void databasesStopped() {
        databases = databases.stream().map(one -> DatabaseFacts.stopped(one.name())).toList();
    }

    Contact contact() {
        return contact;
    }

    /** Returns whether the peer is heard on the network of leases and clients. */
    boolean heardByMain() {
        return contact == Contact.HEARD && !mainLost;
    }

    /** Returns when the replication stream last began to move to another path. */
    Optional<Moment> shiftedAt() {
        return shiftedAt;
    }

    boolean peerAway() {
        return peerAway;
    }

    boolean everHeard() {
        return everHeard;
    }

    Optional<Event.PeerReport> peer() {
        return peer;
    }

    Optional<Moment> voterMissingSince() {
        return voterMissingSince;
    }

    List<ServiceFacts> services() {
        return services;
    }

    /** Returns the services, or none if they were observed before their last start. */
    List<ServiceFacts> present() {
        return servicesOfBefore ? List.of() : services;
    }

    /** Returns whether the databases' volume cannot be written, for however short a time. */
    boolean dataVolumeBad() {
        return services.stream()
                .filter(one -> one.name().equals(ServiceFacts.DATA_VOLUME))
                .map(ServiceFacts::condition)
                .anyMatch(now -> now == ServiceCondition.DOWN || now == ServiceCondition.FAILED);
    }

    List<DatabaseFacts> databases() {
        return databases;
    }

    boolean databaseStaysDown() {
        return databaseDownLooks >= LOOKS;
    }
}
