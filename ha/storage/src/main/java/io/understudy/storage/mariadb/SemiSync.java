package io.understudy.storage.mariadb;

import io.understudy.core.database.ReplicationMode;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Switches a primary between waiting and not waiting for its standby. */
record SemiSync(DatabasePlace place, Connections own, Connections standby) {

    /** True only while every commit waits, without a timeout. */
    static final String IS_STRICT =
            "@@rpl_semi_sync_master_enabled AND @@rpl_semi_sync_master_wait_no_slave"
                    + " AND @@rpl_semi_sync_master_wait_point = 'AFTER_SYNC'"
                    + " AND @@rpl_semi_sync_master_timeout >= "
                    + MariaDbSettings.SEMI_SYNC_TIMEOUT;

    /** Turning it off releases the commits that wait. */
    void set(ReplicationMode mode) throws SQLException {
        if (mode == ReplicationMode.ASYNCHRONOUS) {
            own.execute(own.translate("SET GLOBAL rpl_semi_sync_master_enabled = OFF"));
            return;
        }
        own.execute(
                own.translate(
                        "SET GLOBAL rpl_semi_sync_master_wait_no_slave = ON, rpl_semi_sync_master_wait_point = AFTER_SYNC, rpl_semi_sync_master_timeout = "
                                + MariaDbSettings.SEMI_SYNC_TIMEOUT),
                own.translate("SET GLOBAL rpl_semi_sync_master_enabled = ON"));
    }

    /**
     * Makes commits wait, and returns when the standby has acknowledged a marker and so everything
     * before it. After a failure commits wait no more than they did.
     */
    void join(Duration limit) throws DatabaseException, SQLException {
        if (status().get("Rpl_semi_sync_master_clients").equals("0")) {
            throw refusal(Phrase.of("storage.standby-not-connected"), null);
        }
        boolean before = own.value(own.translate("SELECT " + IS_STRICT)).equals("1");
        boolean done = false;
        try {
            set(ReplicationMode.SYNCHRONOUS);
            String unacknowledged = status().get("Rpl_semi_sync_master_no_tx");
            own.execute(
                    limit,
                    "REPLACE INTO " + MariaDbSettings.SCHEMA + ".state VALUES ('marker', uuid())");
            Map<String, String> after = status();
            done =
                    after.get("Rpl_semi_sync_master_no_tx").equals(unacknowledged)
                            && after.get("Rpl_semi_sync_master_status").equals("ON");
            if (!done) {
                // After a timeout the server waits again only if it is switched off and on.
                set(ReplicationMode.ASYNCHRONOUS);
                throw refusal(Phrase.of("storage.commit-did-not-wait"), null);
            }
        } catch (SQLException e) {
            throw refusal(Phrase.cause(e), e);
        } finally {
            if (!done && !before) {
                set(ReplicationMode.ASYNCHRONOUS);
            }
        }
    }

    private Map<String, String> status() throws SQLException {
        return own.variables(Connections.USUAL_LIMIT, "SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync%'");
    }

    private DatabaseException refusal(Phrase why, SQLException cause) {
        return new DatabaseException(Phrase.of("storage.cannot-wait", place, why), cause);
    }

    /** Returns whether the standby has received {@code position} within the limit. */
    boolean awaitReceived(GtidPosition position, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            while (true) {
                Optional<ReplicaStatus> status =
                        ReplicaStatus.of(standby, Duration.ofSeconds(1))
                                .filter(ReplicaStatus::isApplying);
                if (status.filter(now -> GtidPosition.parse(now.received()).covers(position))
                        .isPresent()) {
                    return true;
                }
                if (status.filter(ReplicaStatus::isReceiving).isEmpty()
                        || System.nanoTime() - deadline > 0) {
                    return false;
                }
                TimeUnit.MILLISECONDS.sleep(3);
            }
        } catch (SQLException unreachable) {
            return false;
        }
    }
}
