package io.understudy.licences.server;

import io.understudy.licences.centre.CentreCall;
import io.understudy.licences.name.ShownCertificate;
import io.understudy.licences.name.WrongKeyException;
import io.understudy.licences.pair.PairLicences;
import io.understudy.licences.store.LicenceLines;
import io.understudy.licences.view.LicensedHost;
import io.understudy.part.control.ServiceException;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.Connections;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The work that nobody asks for. A round that fails says so once, and is tried again. */
final class LicenceRounds {

    private static final System.Logger LOG = System.getLogger(LicenceRounds.class.getName());
    private static final Duration TIDY_EVERY = Duration.ofMinutes(1);

    private final LicenceLines line;
    private final Connections connections;
    private final LicenceComponents components;
    private final LicensedHost host;
    private final Clock clock;
    private final Map<String, String> said = new ConcurrentHashMap<>();
    private final DatabaseStatus certificateStatus = DatabaseStatus.ofPeriodicTask();
    private final DatabaseStatus expiryStatus = DatabaseStatus.ofPeriodicTask();
    private final DatabaseStatus centreStatus = DatabaseStatus.ofPeriodicTask();
    private volatile boolean begun;
    private volatile boolean wrongKey;
    private Instant tidied = Instant.EPOCH;

    private interface Round {
        void run() throws SQLException, ServiceException, GeneralSecurityException;
    }

    LicenceRounds(
            LicenceLines line,
            Connections connections,
            LicenceComponents components,
            LicensedHost host,
            Clock clock) {
        this.line = line;
        this.connections = connections;
        this.components = components;
        this.host = host;
        this.clock = clock;
    }

    /**
     * On each node: what a new database lacks, this node's host, and a certificate for the names of
     * now.
     */
    void keep(ShownCertificate certificate) {
        attempt(
                "products cannot be answered",
                certificateStatus,
                () -> {
                    if (!begun) {
                        // A line brings the tables.
                        line.change(c -> null);
                        connections.change(
                                c -> {
                                    components.keys().begin(c);
                                    components.name().begin(c, host.node());
                                    PairLicences.introduce(c, host);
                                    return null;
                                });
                    }
                    begun = false;
                    line.change(
                            c -> {
                                keep(certificate, c);
                                return null;
                            });
                    begun = true;
                });
    }

    private void keep(ShownCertificate certificate, Connection connection)
            throws SQLException, GeneralSecurityException {
        try {
            certificate.keep(connection);
            wrongKey = false;
        } catch (WrongKeyException e) {
            wrongKey = true;
            throw e;
        }
    }

    /** Returns whether this node's key does not decrypt the keys in the database. */
    boolean hasWrongKey() {
        return wrongKey;
    }

    /** On the active node: registrations lapse, grace begins and ends, the centre is called. */
    void serve(CentreCall call) {
        if (!begun) {
            return;
        }
        Instant now = clock.instant();
        if (Duration.between(tidied, now).abs().compareTo(TIDY_EVERY) >= 0) {
            attempt(
                    "registrations and periods of grace are not looked at",
                    expiryStatus,
                    () -> {
                        connections.change(
                                c -> {
                                    components.desk().lapse(c);
                                    components.usage().settle(c);
                                    components.name().tidy(c);
                                    return null;
                                });
                        tidied = now;
                    });
        }
        attempt(
                "the centre is not synchronised",
                centreStatus,
                () -> {
                    if (line.change(components.centre()::isDue)) {
                        call.now();
                    }
                });
    }

    /** On the standby, which does not retry what failed while it was active. */
    void standBy() {
        expiryStatus.succeeded();
        centreStatus.succeeded();
    }

    /** Returns why a round fails in the database, if one does. Any thread. */
    Optional<ServiceFault> fault() {
        return certificateStatus.fault().or(expiryStatus::fault).or(centreStatus::fault);
    }

    private void attempt(String what, DatabaseStatus status, Round round) {
        try {
            round.run();
            said.remove(what);
            status.succeeded();
        } catch (SQLException | ServiceException | GeneralSecurityException e) {
            if (e instanceof SQLException) {
                status.failed(e);
            } else {
                status.succeeded();
            }
            String why = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            if (!why.equals(said.put(what, why))) {
                LOG.log(System.Logger.Level.WARNING, "{0}: {1}; it is tried again", what, why);
            }
        }
    }
}
