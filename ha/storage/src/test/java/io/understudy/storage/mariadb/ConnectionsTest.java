package io.understudy.storage.mariadb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.storage.replica.DatabasePlace;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionsTest {

    /** MariaDB asks the name server about any other client address before it answers. */
    @Test
    void theNodeConnectsToItsOwnServerFromTheLoopbackAddress() throws Exception {
        Optional<InetAddress> address =
                NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .filter(one -> one instanceof Inet4Address && !one.isLoopbackAddress())
                        .findFirst();
        assumeTrue(address.isPresent(), "this host has only loopback addresses");
        try (ServerSocket server = new ServerSocket(0, 1, address.get());
                Connections own = Connections.own(place(address.get(), server.getLocalPort()))) {
            server.setSoTimeout(60_000);

            assertThrows(SQLException.class, () -> own.rows(Duration.ofMillis(500), "SELECT 1"));

            try (Socket client = server.accept()) {
                assertEquals("127.0.0.1", client.getInetAddress().getHostAddress());
            }
        }
    }

    private static DatabasePlace place(InetAddress address, int port) {
        return new DatabasePlace(
                InstanceName.of("shop"),
                new DatabaseConfiguration(
                        "app",
                        DatabaseConfiguration.Engine.MARIADB,
                        DatabaseConfiguration.Protection.SYNCHRONOUS,
                        DatabaseConfiguration.WithoutStandby.CONTINUE,
                        port,
                        Map.of(),
                        Optional.empty()),
                new Member(NodeName.of("alpha"), address.getHostAddress()),
                Optional::empty,
                Path.of("unused"),
                List::of,
                List::of,
                purpose -> purpose);
    }
}
