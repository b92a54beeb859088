package io.understudy.node.clients;

import io.understudy.host.connection.TcpConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The standby's copy of an instance's connections, or the active node's record of that copy. Not
 * thread-safe.
 */
final class ConnectionList {
    /** A node tracks no more connections than this. */
    static final int LIMIT = 100_000;

    /** Keeps a message small, because it shares its connection with the ledger. */
    private static final int PER_UPDATE = 500;

    /** On the wire. Update 0 begins an empty list. */
    record Update(String instance, long number, String opened, String closed) {}

    private final Set<TcpConnection> connections = new HashSet<>();
    private long next;

    /** Returns the updates that lead to {@code current}; an empty one if nothing has changed. */
    List<Update> updatesTo(String instance, Set<TcpConnection> current) {
        List<TcpConnection> opened =
                current.stream().filter(one -> !connections.contains(one)).toList();
        List<TcpConnection> closed =
                connections.size() + opened.size() == current.size()
                        ? List.of()
                        : connections.stream().filter(one -> !current.contains(one)).toList();
        List<Update> updates = new ArrayList<>();
        for (int from = 0;
                from == 0 || from < Math.max(opened.size(), closed.size());
                from += PER_UPDATE) {
            updates.add(
                    new Update(
                            instance,
                            next + updates.size(),
                            part(opened, from),
                            part(closed, from)));
        }
        return updates;
    }

    private static String part(List<TcpConnection> all, int from) {
        return TcpConnection.encode(
                all.subList(Math.min(from, all.size()), Math.min(from + PER_UPDATE, all.size())));
    }

    /** Returns false if the update is not the next one; the sender must then begin again. */
    boolean apply(Update update) {
        if (update.number() == 0) {
            clear();
        }
        if (update.number() != next || connections.size() > LIMIT) {
            return false;
        }
        TcpConnection.decode(update.closed()).forEach(connections::remove);
        connections.addAll(TcpConnection.decode(update.opened()));
        next++;
        return true;
    }

    Set<TcpConnection> connections() {
        return Collections.unmodifiableSet(connections);
    }

    void clear() {
        connections.clear();
        next = 0;
    }
}
