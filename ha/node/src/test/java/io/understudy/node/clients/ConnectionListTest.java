package io.understudy.node.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.host.connection.TcpConnection;
import io.understudy.host.connection.TcpConnection.Address;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConnectionListTest {
    @Test
    void theStandbyEndsWithTheSameListDespiteLostUpdatesAndRestarts() {
        Random random = new Random(1);
        ConnectionList sent = new ConnectionList();
        ConnectionList standby = new ConnectionList();
        Set<TcpConnection> open = new HashSet<>();
        int compared = 0;
        for (int round = 0; round < 100; round++) {
            open.removeIf(any -> random.nextBoolean());
            random.ints(random.nextInt(1_500), 0, 65_536)
                    .forEach(
                            port ->
                                    open.add(
                                            new TcpConnection(
                                                    new Address(-1, 1),
                                                    443,
                                                    new Address(random.nextLong(), 2),
                                                    port)));
            if (random.nextInt(10) == 0) {
                standby.clear();
            }
            if (sent.updatesTo("nms", open).stream()
                    .allMatch(
                            update ->
                                    random.nextInt(20) > 0
                                            && standby.apply(update)
                                            && sent.apply(update))) {
                assertEquals(open, standby.connections());
                compared++;
            } else {
                sent.clear();
            }
        }
        assertTrue(compared > 50);
    }
}
