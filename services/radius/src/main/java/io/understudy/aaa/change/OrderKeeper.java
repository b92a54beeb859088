package io.understudy.aaa.change;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.VoucherNames;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.os.threads.Threads;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Carries out the orders in the database. Each is taken by the server to which its device speaks;
 * one that no server claims for a moment, by any.
 */
public final class OrderKeeper implements Closeable {

    private static final System.Logger LOG = System.getLogger(OrderKeeper.class.getName());
    private static final int TOGETHER = 16;
    private static final int BATCH = 64;
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final List<String> ATTRIBUTES = List.copyOf(SessionAttributes.COLUMNS.keySet());
    private static final int FIRST_ATTRIBUTE = 9;
    private static final int UNSUPPORTED_ATTRIBUTE = 401;

    /** NAS-IP-Address, NAS-Identifier and NAS-IPv6-Address. */
    private static final List<Integer> NAS_IDENTIFICATION = List.of(4, 32, 95);

    /** The values of Error-Cause, or its absence, that an unwanted or outdated address explains. */
    private static final Set<Integer> ADDRESS_CAUSES =
            Set.of(0, UNSUPPORTED_ATTRIBUTE, 404, 407, 503);

    /** A change that sets the address, which a request can hold only once. */
    private static final Pattern NEW_ADDRESS =
            Pattern.compile("(?im)^\\s*" + SessionAttributes.ADDRESS + "\\s*=");

    private static final String OPEN =
            "SELECT o.id, o.change, o.made < now() - interval '1500 ms', a.radacctid,"
                    + " host(coalesce(a.clientaddress, a.nasipaddress)), a.acctstoptime, o.maker,"
                    + " (SELECT packet FROM understudy_session_state WHERE session = o.session), "
                    + ATTRIBUTES.stream()
                            .map(SessionAttributes.COLUMNS::get)
                            .collect(Collectors.joining(", "))
                    + " FROM understudy_session_order o LEFT JOIN radacct a"
                    + " ON a.radacctid = o.session WHERE o.outcome IS NULL"
                    + " AND (o.taken IS NULL OR o.taken < now() - interval '30 s')"
                    + " ORDER BY o.id LIMIT 64 FOR UPDATE OF o SKIP LOCKED";

    private final WritableCopy copy;
    private final DatabaseStatus status = DatabaseStatus.ofPeriodicTask();
    private final Supplier<Optional<Policy>> policies;
    private final Contacts contacts;
    private final SessionAttributes sessionAttributes;
    private final SecureRandom random;
    private final Clock clock;
    private final String node;
    private final ExecutorService senders = Threads.blocking("radius-coa", TOGETHER);

    /** The clients that have just left a request unanswered. */
    private final Map<String, Silence> silent = new ConcurrentHashMap<>();

    private Connection connection;
    private boolean failing;

    public OrderKeeper(
            WritableCopy copy,
            Supplier<Optional<Policy>> policies,
            Contacts contacts,
            SessionAttributes sessionAttributes,
            SecureRandom random,
            Clock clock,
            String node) {
        this.copy = copy;
        this.policies = policies;
        this.contacts = contacts;
        this.sessionAttributes = sessionAttributes;
        this.random = random;
        this.clock = clock;
        this.node = node;
    }

    /** An order that this server has taken. */
    private record Taken(
            long id,
            String change,
            long session,
            Map<String, String> known,
            List<Attribute> nas,
            String device,
            boolean over,
            boolean automatic) {}

    private record Silence(ChangeAnswer answer, long since) {}

    /** An order's end. */
    private record Done(Taken order, ChangeAnswer answer) {}

    /** Carries out what there is; returns when all of it is answered. */
    public void look() {
        try {
            if (connection == null || !copy.isConnected()) {
                connection = copy.connect();
            }
            silent.values().removeIf(one -> System.nanoTime() - one.since() > SILENCE_NANOS);
            List<Taken> orders = take();
            status.succeeded();
            List<Future<Done>> sent = new ArrayList<>();
            for (Taken order : orders) {
                sent.add(senders.submit(() -> new Done(order, deliver(order))));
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
            status.failed(e);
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
                while (rows.next() && orders.size() < BATCH) {
                    Taken order =
                            new Taken(
                                    rows.getLong(1),
                                    rows.getString(2),
                                    rows.getLong(4),
                                    known(rows),
                                    nasIdentification(rows),
                                    rows.getString(5),
                                    rows.getTimestamp(6) != null,
                                    SessionOrders.AUTOMATIC.equals(rows.getString(7)));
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

    /** Returns the attributes of the session that have a value, by name. */
    private static Map<String, String> known(ResultSet row) throws SQLException {
        Map<String, String> known = new HashMap<>();
        for (int i = 0; i < ATTRIBUTES.size(); i++) {
            String value = row.getString(FIRST_ATTRIBUTE + i);
            if (value != null && !value.isEmpty()) {
                known.put(ATTRIBUTES.get(i), value);
            }
        }
        // The device knows a voucher under the name that was typed, which may include the code.
        SessionOrders.packet(row.getBytes(8))
                .filter(packet -> VoucherNames.codeOf(VoucherNames.separate(packet)).isPresent())
                .ifPresent(packet -> known.put("User-Name", packet.text(Attribute.USER_NAME)));
        return known;
    }

    /** Returns how the NAS has named itself in the session's accounting (RFC 5176, section 3). */
    private static List<Attribute> nasIdentification(ResultSet row) throws SQLException {
        return SessionOrders.packet(row.getBytes(8)).stream()
                .flatMap(
                        packet ->
                                NAS_IDENTIFICATION.stream()
                                        .flatMap(type -> packet.first(type).stream()))
                .toList();
    }

    /** The many sessions of a silent client must not hold up those of others. */
    private ChangeAnswer deliver(Taken order) {
        Silence silence =
                order.automatic() && order.device() != null ? silent.get(order.device()) : null;
        if (silence != null) {
            return silence.answer();
        }
        ChangeAnswer answer = carryOut(order);
        if (answer.outcome() != ChangeOutcome.SILENT) {
            return answer;
        }
        // A proxy forwards accounting, but rarely these requests. The NAS may be a client too.
        String stated = order.known().getOrDefault("NAS-IP-Address", order.device());
        if (!stated.equals(order.device())) {
            ChangeAnswer direct =
                    carryOut(
                            new Taken(
                                    order.id(),
                                    order.change(),
                                    order.session(),
                                    order.known(),
                                    order.nas(),
                                    stated,
                                    false,
                                    order.automatic()));
            if (direct.outcome() == ChangeOutcome.DONE) {
                return direct;
            }
        }
        silent.put(order.device(), new Silence(answer, System.nanoTime()));
        return answer;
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
        Optional<List<String>> chosen = sessionAttributes.chosenFor(address);
        // With fewer attributes, the request might apply to other sessions too.
        List<String> missing =
                chosen.orElse(List.of()).stream()
                        .filter(name -> !order.known().containsKey(name))
                        .toList();
        if (!missing.isEmpty()) {
            return ChangeAnswer.of(
                    ChangeOutcome.NOT_UNDERSTOOD,
                    "%s has not reported %s for this session: wait for its next accounting update, or change %s"
                            .formatted(
                                    device.get().name(),
                                    String.join(", ", missing),
                                    RadiusKeys.SESSION_ATTRIBUTES));
        }
        ChangeAnswer answer = ask(order, device.get(), chosen, true);
        return answer.cause() == UNSUPPORTED_ATTRIBUTE
                ? ask(order, device.get(), chosen, false)
                : answer;
    }

    /** A {@code full} request is signed, and by default names its NAS. */
    private ChangeAnswer ask(
            Taken order, Device device, Optional<List<String>> chosen, boolean full) {
        List<Attribute> nas = full && chosen.isEmpty() ? order.nas() : List.of();
        Function<List<String>, ChangeAnswer> send = names -> send(order, device, names, nas, full);
        return chosen.map(send).orElseGet(() -> sendDefault(order, send));
    }

    /**
     * Hotspots need the user's address, while hostapd refuses a request that has it. The second
     * request's "no such session" counts only where the device cannot have needed the address.
     */
    private static ChangeAnswer sendDefault(
            Taken order, Function<List<String>, ChangeAnswer> send) {
        List<String> names = new ArrayList<>(SessionAttributes.DEFAULT);
        names.retainAll(order.known().keySet());
        if (order.change() != null && NEW_ADDRESS.matcher(order.change()).find()) {
            names.remove(SessionAttributes.ADDRESS);
        }
        ChangeAnswer first = send.apply(names);
        boolean refused =
                first.outcome() == ChangeOutcome.REFUSED || first.outcome() == ChangeOutcome.GONE;
        if (!refused
                || !ADDRESS_CAUSES.contains(first.cause())
                || !names.remove(SessionAttributes.ADDRESS)
                || names.isEmpty()) {
            return first;
        }
        ChangeAnswer second = send.apply(names);
        return second.outcome() == ChangeOutcome.DONE || first.cause() == UNSUPPORTED_ATTRIBUTE
                ? second
                : first;
    }

    private ChangeAnswer send(
            Taken order, Device device, List<String> names, List<Attribute> nas, boolean signed) {
        List<Attribute> attributes;
        try {
            attributes = attributes(order, names);
            attributes.addAll(nas);
        } catch (IllegalArgumentException e) {
            return ChangeAnswer.of(ChangeOutcome.NOT_UNDERSTOOD, e.getMessage());
        }
        InetAddress address = address(order.device());
        InetSocketAddress from =
                contacts.of(address)
                        .map(local -> new InetSocketAddress(local, 0))
                        .orElseGet(() -> new InetSocketAddress(0));
        return new ChangeRequest(
                        new RadiusRequests(random, device.secret()),
                        order.change() == null,
                        signed,
                        attributes.toArray(new Attribute[0]))
                .ask(from, new InetSocketAddress(address, device.changePort()), device.name());
    }

    private List<Attribute> attributes(Taken order, List<String> names) {
        List<Attribute> attributes = new ArrayList<>();
        names.forEach(name -> attributes.add(Dictionary.parse(name, order.known().get(name))));
        attributes.add(
                Dictionary.parse(
                        "Event-Timestamp", Long.toString(clock.instant().getEpochSecond())));
        if (order.change() != null) {
            order.change().lines().map(ChangeRequest::attribute).forEach(attributes::add);
        }
        return attributes;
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
        // A session that has reported again since such an answer stays open, and raises an alarm.
        if (done.answer().outcome() == ChangeOutcome.GONE) {
            try (PreparedStatement update =
                    connection.prepareStatement(
                            "UPDATE radacct SET acctstoptime = coalesce(acctupdatetime,"
                                    + " acctstarttime), acctterminatecause = 'Lost-Service'"
                                    + " WHERE radacctid = ? AND acctstoptime IS NULL AND NOT EXISTS (SELECT"
                                    + " FROM understudy_session_order WHERE session = radacctid"
                                    + " AND outcome = 'GONE' AND id <> ?)")) {
                update.setLong(1, done.order().session());
                update.setLong(2, done.order().id());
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

    /** Returns why its work in the database fails, if it does. Any thread. */
    public Optional<ServiceFault> fault() {
        return status.fault();
    }
}
