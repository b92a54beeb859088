package io.understudy.host.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.config.address.IpAddress;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the real kernel, in network namespaces that end with the test's shell. */
@Tag("full")
class UdpRepliesTest {

    /** The server's namespace has the client's as a child. The client keeps one port throughout. */
    private static final String NETWORK =
            """
            ip link add server type veth peer name client
            ip address add 10.99.8.1/24 dev server
            ip address add 10.99.8.100/32 dev server
            ip address add fd00:99:8::1/64 dev server nodad
            ip address add fd00:99:8::100/128 dev server nodad preferred_lft 0
            ip link set server up
            mount -t tmpfs none /run && ip netns add client && ip link set client netns client
            ip -n client address add 10.99.8.2/24 dev client
            ip -n client address add fd00:99:8::2/64 dev client nodad
            ip -n client link set client up
            "$@" server | { read -r ready && ip netns exec client "$@" client; }
            """;

    private static final List<String> ASKED =
            List.of(
                    "10.99.8.100",
                    "10.99.8.1",
                    "10.99.8.100",
                    "fd00:99:8:0:0:0:0:100",
                    "fd00:99:8:0:0:0:0:1");
    private static final int PORT = 7000;
    private static final int WAIT_MILLIS = 30_000;

    /** A large reply is fragmented, and its checksum is computed before the rule sees it. */
    private static final List<Integer> SIZES = List.of(20, 4000);

    @Test
    void eachReplyComesFromTheAddressThatWasAsked() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");

        CommandResult result =
                Command.of(
                                "unshare",
                                "--net",
                                "--mount",
                                "sh",
                                "-ec",
                                NETWORK,
                                "sh",
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                UdpRepliesTest.class.getName())
                        .run(Duration.ofMinutes(2));

        assertEquals(
                SIZES.stream().flatMap(size -> ASKED.stream()).toList(),
                result.output()
                        .lines()
                        .filter(line -> !line.startsWith("WARNING") && !line.isEmpty())
                        .toList());
    }

    public static void main(String[] arguments) throws IOException {
        boolean server = arguments[0].equals("server");
        try (DatagramSocket socket = new DatagramSocket(server ? PORT : 0)) {
            socket.setSoTimeout(WAIT_MILLIS);
            if (server) {
                UdpReplies replies = new UdpReplies("test");
                Set<IpAddress> virtual =
                        Set.of(
                                IpAddress.parse(ASKED.get(0)).orElseThrow(),
                                IpAddress.parse(ASKED.get(3)).orElseThrow());
                replies.set(virtual, false);
                replies.set(virtual, true);
                System.out.println("ready");
            }
            for (int size : SIZES) {
                for (String address : ASKED) {
                    DatagramPacket packet =
                            new DatagramPacket(
                                    new byte[size], size, InetAddress.getByName(address), PORT);
                    if (server) {
                        socket.receive(packet);
                        socket.send(packet);
                    } else {
                        socket.send(packet);
                        socket.receive(packet);
                        System.out.println(packet.getAddress().getHostAddress());
                    }
                }
            }
        }
    }
}
