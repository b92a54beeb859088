package io.understudy.node.clients;

import io.understudy.host.connection.ConnectionTable;
import io.understudy.host.connection.TcpConnection;
import io.understudy.host.connection.TcpConnection.Address;
import io.understudy.host.connection.Tickler;
import io.understudy.host.connection.Tickler.Segment;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Tickles the connections that an instance had before its addresses came to this host. */
record ConnectionWaker(
        ConnectionTable table, List<TcpConnection> connections, BooleanSupplier serving) {
    private static final System.Logger LOG = System.getLogger(ConnectionWaker.class.getName());

    /** The late rounds are for routers that still send to the former host. */
    private static final List<Integer> ROUND_MILLIS =
            List.of(0, 150, 700, 1_500, 3_000, 10_000, 30_000, 100_000, 200_000);

    private static final int PLAIN_ACK_MILLIS = 1_500;
    private static final int PER_MILLISECOND = 100;

    void start(ScheduledExecutorService thread) {
        schedule(thread, 0, 0);
    }

    private void schedule(ScheduledExecutorService thread, int round, int elapsed) {
        int millis = ROUND_MILLIS.get(round);
        var unused =
                thread.schedule(
                        () -> {
                            Segment segment =
                                    millis == PLAIN_ACK_MILLIS ? Segment.ACK : Segment.SYN_ACK;
                            withoutSocket().stream()
                                    .collect(Collectors.groupingBy(TcpConnection::local))
                                    .forEach(
                                            (source, some) ->
                                                    send(source, some, segment, round == 0));
                            if (serving.getAsBoolean() && round + 1 < ROUND_MILLIS.size()) {
                                schedule(thread, round + 1, millis);
                            }
                        },
                        millis - elapsed,
                        TimeUnit.MILLISECONDS);
    }

    /** A connection survives a freeze, and a client may use the same port again. */
    private Set<TcpConnection> withoutSocket() {
        Set<TcpConnection> dead = new HashSet<>(connections);
        try {
            table.sockets(dead::remove);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "live connections are tickled too, which they survive",
                    e);
        }
        return dead;
    }

    private void send(Address source, List<TcpConnection> some, Segment segment, boolean first) {
        System.Logger.Level level = first ? System.Logger.Level.INFO : System.Logger.Level.DEBUG;
        try (Tickler tickler = new Tickler(source)) {
            int sent = 0;
            for (int i = 0; i < some.size() && serving.getAsBoolean(); i++) {
                sent += tickler.send(some.get(i), segment) ? 1 : 0;
                if ((i + 1) % PER_MILLISECOND == 0) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                }
            }
            LOG.log(level, "sent a tickle to {0} of {1} earlier connections", sent, some.size());
        } catch (IOException e) {
            LOG.log(level, "earlier connections cannot be reset: {0}", e.getMessage());
        }
    }
}
