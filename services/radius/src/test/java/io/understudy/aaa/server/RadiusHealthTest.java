package io.understudy.aaa.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.aaa.packet.Packet;
import io.understudy.part.health.Health;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The RADIUS server's check of its own ports. */
class RadiusHealthTest {

    private static final String VIRTUAL = "127.0.43.100";

    @TempDir private Path directory;

    private RadiusServer start(String active, int port) throws IOException {
        return new RadiusServer(settings(active, port), Clock.systemUTC());
    }

    private RadiusSettings settings(String active, int port) throws IOException {
        Files.writeString(directory.resolve("policy.yaml"), "nas: []\n");
        Path state = Files.writeString(directory.resolve("state"), "UNDERSTUDY_ACTIVE=" + active);
        Path file =
                Files.writeString(
                        directory.resolve("radius.properties"),
                        """
                        radius.addresses=127.0.43.1
                        radius.active-addresses=%s
                        radius.auth-port=%d
                        radius.acct-port=%d
                        radius.policy-file=policy.yaml
                        data.directory=data
                        """
                                .formatted(VIRTUAL, port, FreePorts.next()));
        return RadiusSettings.read(
                file, Map.of("UNDERSTUDY_STATE_FILE", state.toString()), "alpha");
    }

    @Test
    void isHealthyWithoutAnyDeviceAndLogsNoLogin() throws IOException {
        try (RadiusServer server = start("alpha", FreePorts.next())) {
            assertEquals(Health.HEALTHY, server.checkHealth());
        }
        assertFalse(Files.exists(directory.resolve("data/logins.log")));
    }

    @Test
    void activeNodeIsUnhealthyWhileAnotherProgramHoldsThePortOfTheVirtualAddress()
            throws IOException {
        try (DatagramSocket other = new DatagramSocket(0, InetAddress.getByName(VIRTUAL));
                RadiusServer server = start("alpha", other.getLocalPort())) {
            assertEquals(
                    Health.of(
                            Health.Status.HUNG,
                            "heard.health-no-answer",
                            VIRTUAL,
                            other.getLocalPort()),
                    server.checkHealth());
        }
    }

    @Test
    void aLateProbeIsOnlyAWarningWhileDevicesAreServed() throws IOException {
        InetAddress own = InetAddress.getByName("127.0.43.1");
        AtomicLong nanos = new AtomicLong();
        AtomicReference<Door.Visitor> port = new AtomicReference<>();
        // A device's request is handled whenever the probe looks up its target.
        Supplier<Set<InetAddress>> listening =
                () -> {
                    port.get().receive(ByteBuffer.allocate(0), new InetSocketAddress(own, 9), null);
                    return Set.of(own);
                };
        RadiusHealth health =
                new RadiusHealth(
                        settings("beta", FreePorts.next()),
                        listening,
                        new SecureRandom(),
                        nanos::get);
        port.set(health.accounting().before((datagram, from, back) -> {}));

        assertEquals(Health.Status.DEGRADED, health.checkPorts().orElseThrow().status());
        nanos.set(Duration.ofSeconds(30).toNanos());
        assertEquals(Health.Status.HUNG, health.checkPorts().orElseThrow().status());
    }

    @Test
    void onlyAServerWithTheSameKeyIsAnsweredWithoutAClientEntry() throws Exception {
        InetAddress own = InetAddress.getByName("127.0.43.1");
        try (DatagramChannel port = DatagramChannel.open().bind(new InetSocketAddress(own, 0))) {
            List<StatusProbe> probes = new ArrayList<>();
            for (byte key : new byte[] {1, 1, 2}) {
                probes.add(
                        new StatusProbe(
                                port.socket().getLocalPort(),
                                Packet.ACCESS_ACCEPT,
                                new SecureRandom()));
                probes.get(probes.size() - 1).sharePairSecret(new byte[] {key});
            }
            Door.Visitor server = probes.get(0).before((datagram, from, back) -> {});
            for (int asking = 1; asking <= 2; asking++) {
                StatusProbe peer = probes.get(asking);
                CompletableFuture<Boolean> answered =
                        CompletableFuture.supplyAsync(() -> peer.answersAt(own));
                ByteBuffer datagram = ByteBuffer.allocate(Packet.LONGEST);
                InetSocketAddress from = (InetSocketAddress) port.receive(datagram);
                server.receive(datagram.flip(), from, port);
                assertEquals(asking == 1, answered.get());
            }
            assertEquals(
                    1, probes.get(0).datagrams(), "the other key's request counts as a device's");
        }
    }

    @Test
    void standbyDoesNotProbeTheVirtualAddress() throws IOException {
        try (DatagramSocket other = new DatagramSocket(0, InetAddress.getByName(VIRTUAL));
                RadiusServer server = start("beta", other.getLocalPort())) {
            assertEquals(Health.HEALTHY, server.checkHealth());
        }
    }
}
