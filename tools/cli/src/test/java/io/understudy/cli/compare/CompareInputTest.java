package io.understudy.cli.compare;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the command reads and refuses, and what it sends to two sockets that never answer. */
class CompareInputTest {

    private static final String GOOD = "User-Name = ann, User-Password = hunter2\n\n";

    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);

    @TempDir private Path directory;
    private DatagramChannel oldServer;
    private DatagramChannel newServer;

    @BeforeEach
    void listen() throws IOException {
        oldServer = silentServer();
        newServer = silentServer();
    }

    @AfterEach
    void close() throws IOException {
        oldServer.close();
        newServer.close();
    }

    private static DatagramChannel silentServer() throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        channel.configureBlocking(false);
        return channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private static String address(DatagramChannel server) {
        return "127.0.0.1:" + server.socket().getLocalPort();
    }

    /** An option without a value is left out. */
    private int compare(byte[] requests, Map<String, String> changed) throws IOException {
        String secret = Files.writeString(directory.resolve("secret"), "shared\n").toString();
        Map<String, String> options = new LinkedHashMap<>();
        options.put("--old", address(oldServer));
        options.put("--new", address(newServer));
        options.put("--old-secret-file", secret);
        options.put("--new-secret-file", secret);
        options.put("--timeout", "1");
        options.putAll(changed);
        options.values().removeIf(String::isEmpty);
        List<String> arguments = new ArrayList<>(List.of("radius", "compare"));
        options.forEach((option, value) -> arguments.add(option + "=" + value));
        arguments.add(Files.write(directory.resolve("logins.txt"), requests).toString());
        return terminal.run(arguments.toArray(String[]::new));
    }

    private void assertRefused(String cause) throws IOException {
        assertTrue(terminal.err().contains(cause), terminal.err());
        assertFalse(terminal.err().contains("hunter2"), terminal.err());
        assertNull(oldServer.receive(ByteBuffer.allocate(1)));
        assertNull(newServer.receive(ByteBuffer.allocate(1)));
    }

    private List<String> read(byte[] bytes) throws IOException {
        Path file = Files.write(directory.resolve("logins.txt"), bytes);
        return RequestsFile.read(terminal.console(), file).stream()
                .map(
                        request ->
                                request.attributes().stream().map(Dictionary::shown).toList()
                                        + request.password()
                                                .map(one -> " " + one.method() + " " + one.text())
                                                .orElse(""))
                .toList();
    }

    @Test
    void filesAsEditorsAndFreeRadiusWriteThemGiveTheSameRequests() throws IOException {
        List<String> expected =
                List.of(
                        "[User-Name = 王, NAS-Port = 7, Acct-Session-Id = understudy-compare] PAP a, \"b\" #，",
                        "[User-Name = EX\\bob, Acct-Session-Id = 4] CHAP two");
        String lines =
                """
                # Staff
                User-Name = "王", User-Password = "a, \\"b\\" #，", NAS-Port = 7
                user-name=EX\\bob,CHAP-Password='two',Acct-Session-Id=4  # a guest
                """;
        String debug =
                """
                (0)   User-Password = "a, \\"b\\" #，"
                (0)   User-Name = "王"
                (0)   NAS-Port = 7
                (0)   Message-Authenticator = 0x00
                \t
                \tPacket-Type = Access-Request,
                \tUser-Name := "EX\\\\bob",
                \tCHAP-Password = two,
                \tAcct-Session-Id = "4"\
                """;
        String notepad = "\uFEFF" + lines.replace("\n", " \r\n");
        assertEquals(expected, read(lines.getBytes(UTF_8)));
        assertEquals(expected, read(debug.getBytes(UTF_8)));
        assertEquals(expected, read(notepad.getBytes(UTF_8)));
        assertEquals(expected, read(notepad.getBytes(UTF_16LE)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    bob,hunter2                                             | Syntax error at
                    User-Name = bob User-Password = hunter2                 | Syntax error at
                    User-Name = bob, User-Password = "hunter2               | Syntax error at
                    User-Name ＝ bob, User-Password = hunter2               | full-width
                    User-Name = bob，User-Password=hunter2                  | full-width
                    User-Name = bob, User-Password = “hunter2”              | typographic
                    User-Name = bob, User-Password = a,hunter2=b            | Attribute number 3
                    User-Name = bob, NAS-IP-Address = hunter2               | takes an IPv4 address
                    User-Name = bob, Acct-Status-Type = Start               | Only single logins
                    User-Name = bob, Packet-Type = Accounting-Request       | Only single logins
                    User-Name = bob, Packet-Dst-IP-Address = 127.0.0.1      | Only single logins
                    User-Name = bob, EAP-Message = 0x0200                   | Only single logins
                    User-Password = hunter2                                 | needs one User-Name
                    NAS-Port = 1, User-Name = bob, User-Name = eve          | needs one User-Name
                    User-Name = bob, User-Password = a, CHAP-Password = b   | at most one password
                    User-Name = b, CHAP-Password = 0x0102030405060708091011121314151617 | captured
                    """)
    void aMistakeRefusesTheWholeFileByItsLine(String line, String cause) throws IOException {
        assertEquals(ExitCode.FAILED, compare((GOOD + line).getBytes(UTF_8), Map.of()));
        assertRefused(cause);
        assertRefused("logins.txt:3");
    }

    @Test
    void aFileThatIsEmptyTooLargeOrInALegacyEncodingIsRefused() throws IOException {
        Map<String, byte[]> files =
                Map.of(
                        "has no requests",
                        "# none\n".getBytes(UTF_8),
                        "more than 10000 requests",
                        GOOD.repeat(RequestsFile.MAX_REQUESTS + 1).getBytes(UTF_8),
                        "more than 50 attributes",
                        ("User-Name = ann" + ", NAS-Port = 1".repeat(50)).getBytes(UTF_8),
                        "longer than 128 bytes",
                        ("User-Name = a, User-Password = " + "hunter2".repeat(19)).getBytes(UTF_8),
                        "iconv -f ENCODING",
                        "User-Name = \"张三是我们学校的老师\"\n".getBytes(Charset.forName("GBK")));
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            assertEquals(ExitCode.FAILED, compare(file.getValue(), Map.of()));
            assertRefused(file.getKey());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--old, '', --old",
        "--new, '', --new",
        "--old, 127.0.0.1:70000, not the address",
        "--rate, 51, from 1 to 50",
        "--rate, 0, from 1 to 50",
        "--ignore, Nothing-Like-It, unknown attribute",
        "--new-secret-file, hunter2, The file of --new-secret-file"
    })
    void aWrongOptionSendsNothing(String option, String value, String cause) throws IOException {
        assertTrue(compare(GOOD.getBytes(UTF_8), Map.of(option, value)) != ExitCode.DONE);
        assertRefused(cause);
    }

    @Test
    void aServerIsNotComparedWithItself() throws IOException {
        assertEquals(
                ExitCode.USAGE, compare(GOOD.getBytes(UTF_8), Map.of("--new", address(oldServer))));
        assertRefused("the same server");
    }

    @Test
    void aSilentServerGetsOneAccessRequestThreeTimesAndEndsTheRun() throws IOException {
        assertEquals(ExitCode.FAILED, compare(GOOD.repeat(5).getBytes(UTF_8), Map.of()));

        List<ByteBuffer> received = new ArrayList<>();
        for (ByteBuffer packet = ByteBuffer.allocate(Packet.LONGEST);
                oldServer.receive(packet) != null;
                packet = ByteBuffer.allocate(Packet.LONGEST)) {
            received.add(packet.flip());
        }
        ByteBuffer first = received.get(0);
        assertEquals(List.of(first, first, first), received);
        assertEquals(Packet.ACCESS_REQUEST, first.get(0));
        assertRefused(address(oldServer) + " does not answer");
        assertRefused("has 127.0.0.1 as a client");
        assertTrue(terminal.out().startsWith("Compared: 0 of 5."), terminal.out());
    }

    @Test
    void packetsKeepTheirDistanceAlsoAfterAPause() {
        long millis = 1_000_000;
        Pacer pacer = new Pacer(5, 0);
        assertEquals(0, pacer.reserve(0));
        assertEquals(190 * millis, pacer.reserve(10 * millis));
        assertEquals(0, pacer.reserve(9_000 * millis));
        assertEquals(200 * millis, pacer.reserve(9_000 * millis));
    }
}
