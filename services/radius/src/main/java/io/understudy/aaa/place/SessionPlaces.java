package io.understudy.aaa.place;

import io.understudy.os.threads.Threads;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Gives places to logins of users whose sessions are limited. A place is taken in the database
 * before the login is answered, so that two logins at the same moment cannot both have the last
 * one, whichever servers they ask. Logins that come together are looked at together.
 */
public final class SessionPlaces implements Closeable {

    private static final System.Logger LOG = System.getLogger(SessionPlaces.class.getName());

    /** Both servers count the same rows: one at a time. */
    private static final long LOCK = 0x1dea_aaacL;

    private static final int WAITING = 5_000;
    private static final int TOGETHER = 500;

    /** Devices ask again after some seconds, and by then there should be an answer. */
    private static final long PATIENCE_MILLIS = 1_500;

    /** The end of another session may still be on its way into the database. */
    private static final long SECOND_LOOK_MILLIS = 600;

    private static final int TIMEOUT_MILLIS = 3_000;
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    static final String UNKNOWN =
            "the limit of sessions was not checked, as no database takes changes in time";

    private final WritableCopy copy;
    private final DatabaseStatus status = DatabaseStatus.ofRequests(System::nanoTime);
    private final Clock clock;
    private final BlockingQueue<Asked> queue = new ArrayBlockingQueue<>(WAITING);
    private final ScheduledExecutorService timer = Threads.scheduler("places-timer");
    private final DeviceSigns signs = new DeviceSigns();
    private final Thread clerk = Threads.create("places", this::work);
    private volatile boolean closed;
    private volatile long away;
    private Connection connection;
    private Instant tidied = Instant.EPOCH;

    public SessionPlaces(WritableCopy copy, Clock clock) {
        this.copy = copy;
        this.clock = clock;
        away = System.nanoTime() - PAUSE_NANOS;
        clerk.start();
    }

    /** One wish on its way; it is answered once. */
    private static final class Asked {
        private final PlaceWish wish;
        private final Spot spot;
        private final Consumer<PlaceAnswer> then;
        private final AtomicBoolean answered = new AtomicBoolean();
        private boolean seen;

        private Asked(PlaceWish wish, Consumer<PlaceAnswer> then) {
            this.wish = wish;
            this.spot = Spot.of(wish.login(), wish.from());
            this.then = then;
        }

        private void answer(boolean free, String why) {
            if (answered.compareAndSet(false, true)) {
                then.accept(new PlaceAnswer(free, why));
            }
        }
    }

    /**
     * Asks for a place; returns at once.
     *
     * @param then given the answer within two seconds, from another thread or this one. Without a
     *     database that takes changes everybody has a place: a limit is worth less than a login
     */
    public void ask(PlaceWish wish, Consumer<PlaceAnswer> then) {
        Asked asked = new Asked(wish, then);
        if (closed || System.nanoTime() - away < 0 || !queue.offer(asked)) {
            asked.answer(true, UNKNOWN);
            return;
        }
        timer.schedule(() -> guarded(() -> giveUp(asked)), PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Logins that come next need not wait as long. */
    private void giveUp(Asked asked) {
        if (!asked.answered.get()) {
            away = System.nanoTime() + PAUSE_NANOS;
            asked.answer(true, UNKNOWN);
        }
    }

    private static void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.ERROR, "a login with a limit failed", e);
        }
    }

    private void work() {
        List<Asked> together = new ArrayList<>();
        while (!closed) {
            try {
                Asked first = queue.poll(200, TimeUnit.MILLISECONDS);
                if (first != null) {
                    together.add(first);
                    queue.drainTo(together, TOGETHER - 1);
                    together.removeIf(asked -> asked.answered.get());
                    answer(together);
                }
            } catch (SQLException e) {
                away = System.nanoTime() + PAUSE_NANOS;
                status.failed(e);
                leave();
                LOG.log(System.Logger.Level.DEBUG, "limits are not checked for a second", e);
                together.forEach(asked -> guarded(() -> asked.answer(true, UNKNOWN)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (RuntimeException | Error e) {
                leave();
                LOG.log(System.Logger.Level.ERROR, "limits are checked again after an error", e);
            }
            together.clear();
        }
        leave();
    }

    private void leave() {
        copy.close();
        connection = null;
    }

    private void answer(List<Asked> together) throws SQLException {
        if (together.isEmpty()) {
            return;
        }
        if (connection == null || !copy.isConnected()) {
            connection = copy.connect();
            connection.setNetworkTimeout(Runnable::run, TIMEOUT_MILLIS);
        }
        try (Statement statement = connection.createStatement()) {
            // A place is for a minute, and not worth waiting for a disk or another host.
            statement.execute(
                    "SET LOCAL synchronous_commit = off; SELECT pg_advisory_xact_lock("
                            + LOCK
                            + ")");
        }
        Map<String, List<Sitting>> all = find(together);
        Instant now = clock.instant();
        for (List<Sitting> sittings : all.values()) {
            clearDoubts(sittings, now);
        }
        List<Asked> granted = new ArrayList<>();
        Map<Asked, List<Sitting>> full = new HashMap<>();
        for (Asked asked : together) {
            List<Sitting> same = all.get(asked.wish.user());
            List<Sitting> others = Sitting.others(same, asked.spot, now);
            if (others.size() < asked.wish.most()) {
                same.add(new Sitting(asked.spot, now, now, Duration.ZERO, false));
                granted.add(asked);
            } else {
                full.put(asked, others);
            }
        }
        keep(granted, now);
        connection.commit();
        status.succeeded();
        granted.forEach(asked -> guarded(() -> asked.answer(true, "")));
        full.forEach((asked, others) -> guarded(() -> refuse(asked, others)));
    }

    private void clearDoubts(List<Sitting> sittings, Instant now) throws SQLException {
        for (int i = 0; i < sittings.size(); i++) {
            Sitting one = sittings.get(i);
            if (one.isDoubtful(now) && signs.isAlive(one.spot().device(), connection, now)) {
                sittings.set(i, one.heardAt(now));
            }
        }
    }

    private void refuse(Asked asked, List<Sitting> others) {
        if (!asked.seen) {
            asked.seen = true;
            timer.schedule(() -> queue.offer(asked), SECOND_LOOK_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        String where = "";
        if (!others.isEmpty()) {
            where = ", one " + others.get(others.size() - 1).spot().words();
        }
        asked.answer(
                false,
                "all of the user's " + asked.wish.most() + " sessions at once are taken" + where);
    }

    /** Returns what each of the users has, by the name that the rules know. */
    private Map<String, List<Sitting>> find(List<Asked> together) throws SQLException {
        Map<String, List<Sitting>> all = new HashMap<>();
        Map<String, PlaceWish> wishes = new HashMap<>();
        for (Asked asked : together) {
            all.put(asked.wish.user(), new ArrayList<>());
            wishes.put(asked.wish.user(), asked.wish);
        }
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT username, host(nasipaddress), nasportid, nasporttype,"
                                + " callingstationid, acctstarttime, acctupdatetime, acctinterval,"
                                + " true FROM unnest(?) AS wanted (name) CROSS JOIN LATERAL"
                                + " (SELECT * FROM radacct WHERE acctstoptime IS NULL AND"
                                + " understudy_person(username) = understudy_person(wanted.name)"
                                + " OFFSET 0) AS found"
                                + " UNION ALL SELECT username, device, port, NULL, station, since,"
                                + " since, NULL, false FROM understudy_place"
                                + " WHERE username = ANY (?) AND since > ?")) {
            select.setArray(1, connection.createArrayOf("text", all.keySet().toArray()));
            select.setArray(2, connection.createArrayOf("text", all.keySet().toArray()));
            select.setTimestamp(3, Timestamp.from(clock.instant().minus(Sitting.UNTIL_BEGUN)));
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    add(rows, all, wishes);
                }
            }
        }
        return all;
    }

    /** Devices send a name with a domain or without: the rules know whose it is. */
    private static void add(
            ResultSet row, Map<String, List<Sitting>> all, Map<String, PlaceWish> wishes)
            throws SQLException {
        String name = row.getString(1);
        Timestamp began = row.getTimestamp(6);
        Timestamp heard = row.getTimestamp(7);
        if (began == null) {
            return;
        }
        Sitting sitting =
                new Sitting(
                        Spot.of(
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getString(5)),
                        began.toInstant(),
                        (heard == null ? began : heard).toInstant(),
                        Duration.ofSeconds(row.getLong(8)),
                        row.getBoolean(9));
        if (all.containsKey(name)) {
            all.get(name).add(sitting);
            return;
        }
        wishes.forEach(
                (user, wish) -> {
                    if (wish.isUser().test(name)) {
                        all.get(user).add(sitting);
                    }
                });
    }

    private void keep(List<Asked> granted, Instant now) throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "INSERT INTO understudy_place (username, device, port, station, since)"
                                + " VALUES (?, ?, ?, ?, ?)")) {
            for (Asked asked : granted) {
                insert.setString(1, asked.wish.user());
                insert.setString(2, asked.spot.device());
                insert.setString(3, asked.spot.port());
                insert.setString(4, asked.spot.station().replace('\0', '\ufffd'));
                insert.setTimestamp(5, Timestamp.from(now));
                insert.addBatch();
            }
            insert.executeBatch();
        }
        if (tidied.plus(Sitting.UNTIL_BEGUN).isBefore(now)) {
            tidied = now;
            try (PreparedStatement delete =
                    connection.prepareStatement("DELETE FROM understudy_place WHERE since < ?")) {
                delete.setTimestamp(1, Timestamp.from(now.minus(Sitting.UNTIL_BEGUN)));
                delete.executeUpdate();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
        Threads.join(clerk, 5_000);
        queue.forEach(asked -> guarded(() -> asked.answer(true, UNKNOWN)));
    }

    /** Returns why its work in the database fails, if it does. Any thread. */
    public Optional<ServiceFault> fault() {
        return status.fault();
    }
}
