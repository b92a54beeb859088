package io.understudy.storage.mariadb;

import io.understudy.storage.replica.CommandGate;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.StopResult;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Stops a primary so that its standby has everything. */
record PrimaryShutdown(ReplicationChannel replica, SemiSync semiSync) {

    private static final System.Logger LOG = System.getLogger(PrimaryShutdown.class.getName());
    private static final Duration MAX_FLUSH = Duration.ofSeconds(5);
    private static final long FEW_PAGES = 200;

    /** Writes dirty pages while clients still work, so that the shutdown is short. */
    void prepare(Duration limit) throws InterruptedException {
        Connections own = replica.own();
        long deadline = System.nanoTime() + Math.min(limit.toNanos() / 2, MAX_FLUSH.toNanos());
        try {
            new ScheduledEvents(own).record();
            String usual = own.value("SELECT @@innodb_max_dirty_pages_pct");
            try {
                own.execute("SET GLOBAL innodb_max_dirty_pages_pct = 0");
                while (dirtyPages() > FEW_PAGES && System.nanoTime() - deadline < 0) {
                    TimeUnit.MILLISECONDS.sleep(50);
                }
            } finally {
                own.execute("SET GLOBAL innodb_max_dirty_pages_pct = " + usual);
            }
        } catch (SQLException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} does not answer before its stop ({1})",
                    replica.place(),
                    e.getMessage());
        }
    }

    private long dirtyPages() throws SQLException {
        String name = "Innodb_buffer_pool_pages_dirty";
        return Long.parseLong(
                replica.own()
                        .variables(
                                Connections.USUAL_LIMIT, "SHOW GLOBAL STATUS LIKE '" + name + "'")
                        .get(name));
    }

    StopResult stop(Duration limit) throws DatabaseException, IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            endWrites();
            GtidPosition written =
                    GtidPosition.parse(
                            replica.own()
                                    .value(replica.own().translate("SELECT @@gtid_binlog_pos")));
            semiSync.awaitReceived(written, CommandGate.left(deadline).dividedBy(2));
        } catch (SQLException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: its clients could not be ended ({1})",
                    replica.place(),
                    e.getMessage());
        }
        if (!replica.server().shutDown(CommandGate.left(deadline))) {
            return new StopResult(false, false, false, "");
        }
        // A shutdown commits what still waits, so only the final position counts.
        Optional<String> end = replica.finalPosition();
        boolean complete =
                end.isPresent()
                        && semiSync.awaitReceived(
                                GtidPosition.parse(end.get()), Duration.ofMillis(500));
        return new StopResult(true, true, complete, "GTID " + end.orElse(""));
    }

    /** Clients are ended first, because read_only waits for their locks. */
    private void endWrites() throws SQLException {
        DatabasePlace place = replica.place();
        String clients =
                "SELECT id FROM information_schema.processlist WHERE user NOT IN ('%s', '%s', 'system user', 'unauthenticated user')"
                        .formatted(place.superuser(), place.replicator());
        replica.own().execute("SET GLOBAL event_scheduler = OFF");
        for (String id : replica.own().column(clients)) {
            replica.kill(id);
        }
        replica.own().execute(Duration.ofSeconds(2), "SET GLOBAL read_only = ON");
    }
}
