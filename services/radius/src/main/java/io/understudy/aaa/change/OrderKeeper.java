package io.understudy.aaa.change;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Carries out the orders in the database. Each is taken by the server to which its device speaks;
 * one that no server claims for a moment, by any.
 */
public final class OrderKeeper implements Closeable {

    private static final System.Logger LOG = System.getLogger(OrderKeeper.class.getName());
    private static final int TOGETHER = 16;

    private static final String OPEN =
            "SELECT o.id, o.change, o.made < now() - interval '1500 ms', a.radacctid, a.username,"
                    + " a.acctsessionid, a.callingstationid, host(a.nasipaddress), a.acctstoptime"
                    + " FROM understudy_session_order o LEFT JOIN radacct a"
                    + " ON a.radacctid = o.session WHERE o.outcome IS NULL"
                    + " AND (o.taken IS NULL OR o.taken < now() - interval '15 s')"
                    + " ORDER BY o.id LIMIT 64 FOR UPDATE OF o SKIP LOCKED";

    private final WritableCopy copy;
    private final Supplier<Optional<Policy>> policies;
    private final Contacts contacts;
    private final SecureRandom random;
    private final Clock clock;
    private final String node;
    private final ExecutorService senders = Executors.newFixedThreadPool(TOGETHER);
    private Connection connection;
    private boolean failing;

    public OrderKeeper(
            WritableCopy copy,
            Supplier<Optional<Policy>> policies,
            Contacts contacts,
            SecureRandom random,
            Clock clock,
            String node) {
        this.copy = copy;
        this.policies = policies;
        this.contacts = contacts;
        this.random = random;
        this.clock = clock;
        this.node = node;
    }

    /** An order that this server has taken. */
    private record Taken(
            long id,
            String change,
            long session,
            String user,
            String sessionId,
            String station,
            String device,
            boolean over) {}

    /** An order's end. */
    private record Done(Taken order, ChangeAnswer answer) {}

    /** Carries out what there is; returns when all of it is answered. */
    public void look() {
        try {
            if (connection == null || !copy.isConnected()) {
                connection = copy.connect();
            }
            List<Taken> orders = take();
            List<Future<Done>> sent = new ArrayList<>();
            for (Taken order : orders) {
                sent.add(senders.submit(() -> new Done(order, carryOut(order))));
            }
            for (Future<Done> one : sent) {
                note(one.get());
            }
            connection.commit();
            failing = false;
        } catch (SQLException e) {
            leave();
            // The delivery of accounting tells of a database that is away.
            if (!failing) {
                LOG.log(System.Logger.Level.DEBUG, "orders on sessions wait", e);
            }
            failing = true;
        } catch (ExecutionException e) {
            leave();
            throw new IllegalStateException("an order failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Taken> take() throws SQLException {
        List<Taken> orders = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(
                    "UPDATE understudy_session_order SET outcome = 'LATE', ended = now(), answer ="
                            + " 'no server has carried it out within a minute'"
                            + " WHERE outcome IS NULL AND made < now() - interval '60 s'");
            try (ResultSet rows = statement.executeQuery(OPEN)) {
                while (rows.next() && orders.size() < TOGETHER) {
                    Taken order =
                            new Taken(
                                    rows.getLong(1),
                                    rows.getString(2),
                                    rows.getLong(4),
                                    rows.getString(5),
                                    rows.getString(6),
                                    rows.getString(7),
                                    rows.getString(8),
                                    rows.getTimestamp(9) != null);
                    if (rows.getBoolean(3) || order.device() == null || isOurs(order)) {
                        orders.add(order);
                    }
                }
            }
        }
        try (PreparedStatement update =
                connection.prepareStatement(
                        "UPDATE understudy_session_order SET taken = now(), node = ? WHERE id ="
                                + " ?")) {
            for (Taken order : orders) {
                update.setString(1, node);
                update.setLong(2, order.id());
                update.addBatch();
            }
            update.executeBatch();
        }
        connection.commit();
        return orders;
    }

    private boolean isOurs(Taken order) {
        return contacts.of(address(order.device())).isPresent();
    }

    private static InetAddress address(String text) {
        try {
            return InetAddress.getByAddress(AddressRange.address(text));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("the database has only whole addresses", e);
        }
    }

    private ChangeAnswer carryOut(Taken order) {
        if (order.device() == null) {
            return ChangeAnswer.of(ChangeOutcome.UNKNOWN_SESSION, "there is no such session");
        }
        if (order.over()) {
            return ChangeAnswer.of(ChangeOutcome.ENDED_BEFORE, "the session has ended already");
        }
        InetAddress address = address(order.device());
        Optional<Device> device = policies.get().flatMap(policy -> policy.device(address));
        if (device.isEmpty()) {
            return ChangeAnswer.of(
                    ChangeOutcome.UNKNOWN_DEVICE,
                    order.device() + " is not a RADIUS client, so there is no secret for it");
        }
        List<Attribute> attributes;
        try {
            attributes = attributes(order);
        } catch (IllegalArgumentException e) {
            return ChangeAnswer.of(ChangeOutcome.NOT_UNDERSTOOD, e.getMessage());
        }
        InetSocketAddress from =
                contacts.of(address)
                        .map(local -> new InetSocketAddress(local, 0))
                        .orElseGet(() -> new InetSocketAddress(0));
        return new ChangeRequest(
                        new RadiusRequests(random, device.get().secret()),
                        order.change() == null,
                        attributes.toArray(new Attribute[0]))
                .ask(
                        from,
                        new InetSocketAddress(address, device.get().changePort()),
                        device.get().name());
    }

    private List<Attribute> attributes(Taken order) {
        List<Attribute> attributes = new ArrayList<>();
        add(attributes, "User-Name", order.user());
        add(attributes, "Acct-Session-Id", order.sessionId());
        add(attributes, "Calling-Station-Id", order.station());
        add(attributes, "Event-Timestamp", Long.toString(clock.instant().getEpochSecond()));
        if (order.change() != null) {
            order.change().lines().map(ChangeRequest::attribute).forEach(attributes::add);
        }
        return attributes;
    }

    private static void add(List<Attribute> attributes, String name, String value) {
        if (value != null && !value.isEmpty()) {
            attributes.add(Dictionary.named(name).orElseThrow().with(value, 0));
        }
    }

    private void note(Done done) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement(
                        "UPDATE understudy_session_order SET ended = now(), outcome = ?, cause = ?,"
                                + " answer = ? WHERE id = ? AND outcome IS NULL")) {
            update.setString(1, done.answer().outcome().name());
            update.setInt(2, done.answer().cause());
            update.setString(3, done.answer().words());
            update.setLong(4, done.order().id());
            update.executeUpdate();
        }
        if (done.answer().outcome() == ChangeOutcome.GONE) {
            try (PreparedStatement update =
                    connection.prepareStatement(
                            "UPDATE radacct SET acctstoptime = coalesce(acctupdatetime,"
                                    + " acctstarttime), acctterminatecause = 'Lost-Service'"
                                    + " WHERE radacctid = ? AND acctstoptime IS NULL")) {
                update.setLong(1, done.order().session());
                update.executeUpdate();
            }
        }
        connection.commit();
    }

    private void leave() {
        copy.close();
        connection = null;
    }

    @Override
    public void close() {
        senders.shutdownNow();
        leave();
    }
}
