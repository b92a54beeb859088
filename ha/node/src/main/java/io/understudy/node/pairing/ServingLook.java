package io.understudy.node.pairing;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.pairing.ServingTraits;
import io.understudy.node.status.NodeInfos;
import io.understudy.os.process.Account;
import io.understudy.storage.postgresql.tools.HostPostgres;
import io.understudy.storage.replica.DatabaseException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;

/** This host's offer to an instance that is to be served here. */
public record ServingLook(NodeConfiguration node, Path data) {

    private static final System.Logger LOG = System.getLogger(ServingLook.class.getName());
    private static final int MOST_PORTS = 100;

    /** Looks; blocks for some seconds where PostgreSQL has to be unpacked first. */
    ServingTraits traits(List<Integer> ports) {
        return new ServingTraits(
                postgresql(),
                account(),
                NodeInfos.databaseBytes(data).orElse(0L),
                ports.stream().limit(MOST_PORTS).filter(ServingLook::isTaken).toList(),
                node.directAddress().orElse(null));
    }

    private String postgresql() {
        try {
            return HostPostgres.version(node, data).orElse(null);
        } catch (DatabaseException e) {
            LOG.log(System.Logger.Level.WARNING, "No PostgreSQL on this host", e);
        }
        return null;
    }

    private static String account() {
        try {
            return Account.unprivileged()
                    .map(Account::user)
                    .orElseGet(() -> System.getProperty("user.name"));
        } catch (IOException none) {
            LOG.log(System.Logger.Level.DEBUG, "No account for databases", none);
            return null;
        }
    }

    private static boolean isTaken(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // Connections of an earlier service may linger; only one that listens is in the way.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(port), 1);
            return false;
        } catch (IOException | IllegalArgumentException e) {
            return true;
        }
    }
}
