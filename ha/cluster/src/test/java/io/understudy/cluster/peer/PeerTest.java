package io.understudy.cluster.peer;

import static io.understudy.cluster.testing.Eventually.eventually;
import static io.understudy.cluster.testing.Eventually.result;
import static io.understudy.cluster.testing.TestNodes.ALPHA;
import static io.understudy.cluster.testing.TestNodes.BETA;
import static io.understudy.cluster.testing.TestNodes.SECRET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.peer.PeerException.Kind;
import io.understudy.cluster.testing.TestNodes;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.testsupport.Timing;
import io.understudy.text.Phrase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerTest {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final TestNodes nodes = TestNodes.onFreePorts();
    private PeerServer server;
    private PeerClient client;

    record Question(NodeName who, int number) {}

    record Echo(NodeName from, NodeName who, int number) {}

    @BeforeEach
    void open() throws IOException {
        server = new PeerServer(nodes.node(BETA), SECRET, "");
        server.handle(
                PeerEndpoint.call("/echo", Question.class, Object.class),
                request -> {
                    Question question = request.body();
                    return new Echo(request.from(), question.who(), question.number());
                });
        server.handle(
                PeerEndpoint.call("/refuse", Void.class, Object.class),
                request -> {
                    throw new PeerRefusal(Phrase.plain("Not today: it rains."));
                });
        server.handle(
                PeerEndpoint.call("/fail", Void.class, Object.class),
                request -> {
                    throw new IllegalStateException("broken inside");
                });
        server.handle(PeerEndpoint.call("/nothing", Void.class, Object.class), request -> null);
        server.start();
        client = new PeerClient(nodes.node(ALPHA), SECRET, "");
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void callsAndAnswers() {
        Question question = new Question(NodeName.of("gamma"), 7);
        Echo echo =
                result(
                        client.call(
                                BETA,
                                PeerEndpoint.call("/echo", Object.class, Echo.class),
                                question,
                                LIMIT));
        assertEquals(new Echo(ALPHA, NodeName.of("gamma"), 7), echo);
        assertNull(
                result(
                        client.call(
                                BETA,
                                PeerEndpoint.call("/nothing", Object.class, Echo.class),
                                null,
                                LIMIT)));
        assertEquals(2, server.counters().answered());
    }

    @Test
    void aKeptConnectionAnswersWithoutWaitingForDelayedAcks() {
        Question question = new Question(ALPHA, 1);
        for (int i = 0; i < 50; i++) {
            result(
                    client.call(
                            BETA,
                            PeerEndpoint.call("/echo", Object.class, Echo.class),
                            question,
                            LIMIT));
        }
        int calls = 200;
        long begin = System.nanoTime();
        for (int i = 0; i < calls; i++) {
            result(
                    client.call(
                            BETA,
                            PeerEndpoint.call("/echo", Object.class, Echo.class),
                            question,
                            LIMIT));
        }
        assertEquals(50 + calls, server.counters().answered(), 1);
        // Delayed ACKs would cost 40 ms per call.
        Timing.recordSince(calls + " peer calls", begin, Duration.ofMillis(20L * calls));
    }

    @Test
    void tellsRefusalFailureAndUnknownPathApart() {
        PeerException refused = failure("/refuse");
        assertEquals(Kind.REFUSED, refused.kind());
        assertEquals("Not today: it rains.", refused.getMessage());
        PeerException failed = failure("/fail");
        assertEquals(Kind.FAILED, failed.kind());
        assertTrue(failed.getMessage().contains("broken inside"));
        assertEquals(Kind.FAILED, failure("/unknown").kind());
        assertEquals(1, server.counters().failed());
    }

    @Test
    void refusesAWrongSecretInBothDirectionsAndCountsIt() {
        try (PeerClient stranger =
                new PeerClient(
                        nodes.node(ALPHA),
                        TestNodes.secret("another secret, of the same length or so, but other"),
                        "")) {
            PeerException e =
                    assertThrows(
                            PeerException.class,
                            () ->
                                    result(
                                            stranger.call(
                                                    BETA,
                                                    PeerEndpoint.call(
                                                            "/echo", Object.class, Echo.class),
                                                    new Question(ALPHA, 1),
                                                    LIMIT)));
            assertEquals(Kind.NOT_AUTHENTIC, e.kind());
            assertTrue(e.getMessage().contains("cluster.secret-file"), e.getMessage());
            eventually("counted", () -> server.counters().notAuthentic() == 1);
            assertEquals(0, server.counters().answered());
        }
    }

    @Test
    void refusesBodiesLargerThanAMebibyte() {
        String large = "x".repeat(PeerServer.MAXIMUM_BODY);
        PeerException e =
                assertThrows(
                        PeerException.class,
                        () ->
                                result(
                                        client.call(
                                                BETA,
                                                PeerEndpoint.call(
                                                        "/echo", Object.class, Echo.class),
                                                large,
                                                LIMIT)));
        assertEquals(Kind.REFUSED, e.kind());
        assertTrue(e.getMessage().contains("more than a call may have"), e.getMessage());
        assertEquals(0, server.counters().answered());
    }

    @Test
    void manyCallsAtATimeShareOneConnection() throws Exception {
        try (Relay relay = new Relay(nodes.node(BETA).peerPort())) {
            CountDownLatch all = new CountDownLatch(16);
            server.handle(
                    PeerEndpoint.call("/together", Void.class, Object.class),
                    request -> {
                        all.countDown();
                        return all.await(5, TimeUnit.SECONDS);
                    });
            List<CompletionStage<Boolean>> calls = new ArrayList<>();
            for (int i = 0; i < 16; i++) {
                calls.add(
                        client.callAt(
                                BETA,
                                relay.port(),
                                PeerEndpoint.call("/together", Void.class, Boolean.class),
                                LIMIT));
            }
            for (CompletionStage<Boolean> call : calls) {
                assertTrue(result(call));
            }
            assertEquals(1, relay.connections());
        }
    }

    /** What the wire showed, searched for what was said on it. */
    @Test
    void nothingThatIsSaidCanBeReadOnTheWire() throws Exception {
        String said = "the-password-of-the-database";
        server.handle(PeerEndpoint.call("/say", Void.class, Object.class), request -> said);
        try (Relay relay = new Relay(nodes.node(BETA).peerPort())) {
            assertEquals(
                    said,
                    result(
                            client.callAt(
                                    BETA,
                                    relay.port(),
                                    PeerEndpoint.call("/say", Void.class, String.class),
                                    LIMIT)));
            String seen = relay.seen();
            assertTrue(seen.length() > said.length(), "the relay saw nothing");
            assertFalse(seen.contains(said));
            assertFalse(seen.contains("/say"));
        }
    }

    @Test
    void whoeverStandsInTheMiddleWithACertificateOfItsOwnIsRefused() throws Exception {
        Secret other = TestNodes.secret("another secret, of the same length or so, but other");
        NodeConfiguration node = nodes.node(BETA);
        try (PeerServer middle = new PeerServer(node, node.guardPort(), other)) {
            middle.handle(PeerEndpoint.call("/nothing", Void.class, Object.class), request -> null);
            middle.start();
            PeerException e =
                    assertThrows(
                            PeerException.class,
                            () ->
                                    result(
                                            client.callAt(
                                                    BETA,
                                                    node.guardPort(),
                                                    PeerEndpoint.call(
                                                            "/nothing", Void.class, Void.class),
                                                    LIMIT)));
            assertEquals(Kind.NOT_AUTHENTIC, e.kind());
            assertEquals(0, middle.counters().answered());
        }
    }

    @Test
    void aProgramThatDoesNotEncryptIsRefusedInBothDirections() throws Exception {
        try (Socket old = new Socket("127.81.2.2", nodes.node(BETA).peerPort())) {
            old.getOutputStream().write("POST /echo HTTP/1.1\r\n\r\n".getBytes(US_ASCII));
            old.setSoTimeout(5_000);
            old.getInputStream().readAllBytes();
        }
        eventually("counted", () -> server.counters().notAuthentic() == 1);
        try (ServerSocket plain =
                new ServerSocket(
                        nodes.node(BETA).guardPort(), 5, InetAddress.getByName("127.81.2.2"))) {
            CompletionStage<Echo> call =
                    client.callAt(
                            BETA,
                            plain.getLocalPort(),
                            PeerEndpoint.call("/guard", Void.class, Echo.class),
                            LIMIT);
            try (Socket caller = plain.accept()) {
                caller.getOutputStream()
                        .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
                PeerException e = assertThrows(PeerException.class, () -> result(call));
                assertTrue(e.getMessage().contains("does not encrypt"), e.getMessage());
            }
        }
    }

    /** The proof of death asks so, again and again. */
    @Test
    void aPeerThatOnlyLooksWhetherThePortIsHeldIsNoStranger() throws Exception {
        for (int i = 0; i < 20; i++) {
            try (Socket looker = new Socket("127.81.2.2", nodes.node(BETA).peerPort())) {
                looker.setSoTimeout(5_000);
                looker.shutdownOutput();
                assertEquals(0, looker.getInputStream().readAllBytes().length);
            }
        }
        result(
                client.call(
                        BETA,
                        PeerEndpoint.call("/nothing", Object.class, Void.class),
                        null,
                        LIMIT));
        assertEquals(0, server.counters().notAuthentic());
    }

    /** As many connections as come from one address: who says nothing keeps nobody out for long. */
    @Test
    void strangersWhoSayNothingDoNotKeepMembersOut() throws Exception {
        List<Socket> strangers = new ArrayList<>();
        try {
            for (int i = 0; i < 100; i++) {
                Socket socket = new Socket();
                socket.bind(new InetSocketAddress("127.81.2.99", 0));
                socket.connect(new InetSocketAddress("127.81.2.2", nodes.node(BETA).peerPort()));
                strangers.add(socket);
            }
            result(
                    client.call(
                            BETA,
                            PeerEndpoint.call("/nothing", Object.class, Void.class),
                            null,
                            Duration.ofSeconds(1)));
        } finally {
            for (Socket socket : strangers) {
                socket.close();
            }
        }
    }

    /** The kernel would try a cut connection again ever more seldom. */
    @Test
    void aConnectionThatBroughtNothingIsNotUsedAgain() throws Exception {
        try (Relay relay = new Relay(nodes.node(BETA).peerPort())) {
            result(
                    client.callAt(
                            BETA,
                            relay.port(),
                            PeerEndpoint.call("/nothing", Void.class, Void.class),
                            LIMIT));
            relay.swallow();
            assertThrows(
                    PeerException.class,
                    () ->
                            result(
                                    client.callAt(
                                            BETA,
                                            relay.port(),
                                            PeerEndpoint.call("/nothing", Void.class, Void.class),
                                            Duration.ofMillis(200))));
            relay.carryNewOnes();
            eventually("answered by a new connection", () -> isAnswered(relay));
            assertEquals(2, relay.connections());
        }
    }

    @Test
    void aRestartedPeerIsReachedAtOnceByTheSameClient() throws Exception {
        result(
                client.call(
                        BETA,
                        PeerEndpoint.call("/nothing", Object.class, Echo.class),
                        null,
                        LIMIT));
        server.close();
        eventually("refused", () -> failure("/nothing").kind() == Kind.NOT_CONNECTED);
        PeerException e = failure("/nothing");
        assertFalse(e.getMessage().contains("null"), e.getMessage());
        open();
        result(
                client.call(
                        BETA,
                        PeerEndpoint.call("/nothing", Object.class, Echo.class),
                        null,
                        LIMIT));
        assertEquals(1, server.counters().answered());
    }

    @Test
    void aPeerThatAcceptsAndSaysNothingCostsTheLimitAndNoMore() throws Exception {
        try (ServerSocket mute =
                new ServerSocket(
                        nodes.node(BETA).guardPort(), 5, InetAddress.getByName("127.81.2.2"))) {
            long begin = System.nanoTime();
            PeerException e =
                    assertThrows(
                            PeerException.class,
                            () ->
                                    result(
                                            client.callAt(
                                                    BETA,
                                                    mute.getLocalPort(),
                                                    PeerEndpoint.call(
                                                            "/guard", Void.class, Echo.class),
                                                    Duration.ofMillis(200))));
            assertEquals(Kind.UNREACHABLE, e.kind());
            long millis = (System.nanoTime() - begin) / 1_000_000;
            assertTrue(millis >= 190, millis + " ms");
            Timing.record(
                    "peer call with a timeout of 200 ms",
                    Duration.ofMillis(millis),
                    Duration.ofSeconds(2));
        }
    }

    @Test
    void closingTheClientEndsCallsUnderWay() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        server.handle(
                PeerEndpoint.call("/slow", Void.class, Object.class),
                request -> release.await(10, TimeUnit.SECONDS));
        CompletableFuture<Object> call =
                client.call(
                                BETA,
                                PeerEndpoint.call("/slow", Object.class, Object.class),
                                null,
                                LIMIT)
                        .toCompletableFuture();
        client.close();
        assertThrows(PeerException.class, () -> result(call));
        release.countDown();
    }

    @Test
    void streamsWhatIsLargeAndChecksIt() throws Exception {
        byte[] large = new byte[3_000_000];
        new Random(7).nextBytes(large);
        server.handleStream(
                PeerEndpoint.stream("/large", Void.class), (request, out) -> out.write(large));
        try (InputStream in =
                client.open(BETA, PeerEndpoint.stream("/large", Void.class), null, LIMIT)) {
            assertArrayEquals(large, in.readAllBytes());
        }
    }

    /** A host with the witness's disk may call itself a node, and is given no database. */
    @Test
    void withoutTheSecretOfTheNodesThereAreNoStreams() throws Exception {
        close();
        String file = Secret.fresh();
        Secret whole = TestNodes.secret(file);
        Secret witness = TestNodes.secret(Secret.forWitness(file));
        assertEquals(
                List.of("data", ""), List.of(streamed(whole, whole), streamed(whole, witness)));
        assertEquals("", streamed(witness, whole));
    }

    /** Returns what alpha gets of beta, which it can call in any case; empty: a refusal. */
    private String streamed(Secret atBeta, Secret atAlpha) throws Exception {
        server = new PeerServer(nodes.node(BETA), atBeta, "");
        client = new PeerClient(nodes.node(ALPHA), atAlpha, "");
        try (PeerServer beta = server;
                PeerClient alpha = client) {
            beta.handle(
                    PeerEndpoint.memberCall("/nothing", Void.class, Object.class), request -> null);
            beta.handleStream(
                    PeerEndpoint.stream("/data", Void.class),
                    (request, out) -> out.write("data".getBytes(US_ASCII)));
            beta.start();
            assertNull(
                    result(
                            alpha.call(
                                    BETA,
                                    PeerEndpoint.call("/nothing", Object.class, Echo.class),
                                    null,
                                    LIMIT)));
            try (InputStream in =
                    alpha.open(BETA, PeerEndpoint.stream("/data", Void.class), null, LIMIT)) {
                return new String(in.readAllBytes(), US_ASCII);
            } catch (IOException e) {
                assertEquals(Kind.REFUSED, ((PeerException) e.getCause()).kind());
                assertTrue(e.getMessage().contains("secret of the nodes"), e.getMessage());
                return "";
            }
        }
    }

    /** Its vote on leases is asked for by a channel, and it asks for those of others. */
    @Test
    void aWitnessHasTheChannelsOfAllMembersAndNoOthers() throws Exception {
        close();
        String file = Secret.fresh();
        Secret whole = TestNodes.secret(file);
        Secret witness = TestNodes.secret(Secret.forWitness(file));
        assertEquals(7, heardByMembersChannel(whole, witness));
        assertEquals(7, heardByMembersChannel(witness, whole));
    }

    private int heardByMembersChannel(Secret atBeta, Secret atAlpha) throws Exception {
        server = new PeerServer(nodes.node(BETA), atBeta, "");
        client = new PeerClient(nodes.node(ALPHA), atAlpha, "");
        try (PeerServer beta = server;
                PeerClient alpha = client) {
            beta.handleChannel(PeerEndpoint.channel("/data"), channel -> {});
            beta.handleChannel(
                    PeerEndpoint.memberChannel("/votes"),
                    channel -> {
                        channel.out().write(7);
                        channel.out().flush();
                    });
            beta.start();
            PeerException refused =
                    assertThrows(
                            PeerException.class,
                            () -> alpha.channel(BETA, PeerEndpoint.channel("/data")));
            assertEquals(Kind.REFUSED, refused.kind());
            try (PeerChannel channel = alpha.channel(BETA, PeerEndpoint.memberChannel("/votes"))) {
                return channel.in().read();
            }
        }
    }

    @Test
    void aStreamCarriesGigabytesInReasonableTime() throws Exception {
        byte[] part = new byte[1 << 20];
        int parts = 64;
        server.handleStream(
                PeerEndpoint.stream("/many", Void.class),
                (request, out) -> {
                    for (int i = 0; i < parts; i++) {
                        out.write(part);
                    }
                });
        long begin = System.nanoTime();
        try (InputStream in =
                client.open(BETA, PeerEndpoint.stream("/many", Void.class), null, LIMIT)) {
            assertEquals(
                    (long) parts << 20, in.transferTo(java.io.OutputStream.nullOutputStream()));
        }
        Timing.recordSince("peer stream of " + parts + " MiB", begin, Duration.ofSeconds(30));
    }

    @Test
    void aStreamMayLastLongerThanTheLimitAsLongAsItGoesOn() throws Exception {
        server.handleStream(
                PeerEndpoint.stream("/slow-stream", Void.class),
                (request, out) -> {
                    for (int i = 0; i < 60; i++) {
                        out.write(i);
                        out.flush();
                        java.util.concurrent.locks.LockSupport.parkNanos(100_000_000);
                    }
                });
        try (InputStream in =
                client.open(
                        BETA,
                        PeerEndpoint.stream("/slow-stream", Void.class),
                        null,
                        Duration.ofSeconds(5))) {
            assertEquals(60, in.readAllBytes().length);
        }
    }

    @Test
    void aStreamThatFailsThereIsAnErrorHere() throws Exception {
        server.handleStream(
                PeerEndpoint.stream("/half", Void.class),
                (request, out) -> {
                    out.write(new byte[100_000]);
                    throw new IllegalStateException("the disk is gone");
                });
        try (InputStream in =
                client.open(BETA, PeerEndpoint.stream("/half", Void.class), null, LIMIT)) {
            IOException e = assertThrows(IOException.class, in::readAllBytes);
            assertTrue(e.getMessage().contains("the disk is gone"), e.getMessage());
        }
    }

    @Test
    void aStreamThatIsCutIsAnErrorAndNotTheEnd() throws Exception {
        CountDownLatch written = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        server.handleStream(
                PeerEndpoint.stream("/cut", Void.class),
                (request, out) -> {
                    out.write(new byte[200_000]);
                    out.flush();
                    written.countDown();
                    release.await(10, TimeUnit.SECONDS);
                });
        try (InputStream in =
                client.open(BETA, PeerEndpoint.stream("/cut", Void.class), null, LIMIT)) {
            assertTrue(written.await(5, TimeUnit.SECONDS));
            in.readNBytes(200_000);
            server.close();
            IOException e = assertThrows(IOException.class, in::readAllBytes);
            assertTrue(e.getMessage().contains("before its end"), e.getMessage());
        }
        release.countDown();
    }

    @Test
    void aStreamThatStallsEndsWithinTheLimit() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        server.handleStream(
                PeerEndpoint.stream("/stall", Void.class),
                (request, out) -> {
                    out.write(1);
                    out.flush();
                    release.await(10, TimeUnit.SECONDS);
                });
        try (InputStream in =
                client.open(
                        BETA,
                        PeerEndpoint.stream("/stall", Void.class),
                        null,
                        Duration.ofMillis(300))) {
            assertEquals(1, in.read());
            IOException e = assertThrows(IOException.class, in::read);
            assertTrue(e.getMessage().contains("nothing came for 300 ms"), e.getMessage());
        }
        release.countDown();
    }

    private boolean isAnswered(Relay relay) {
        Duration soon = Duration.ofMillis(500);
        try {
            result(
                    client.callAt(
                            BETA,
                            relay.port(),
                            PeerEndpoint.call("/nothing", Void.class, Void.class),
                            soon));
            return true;
        } catch (PeerException notYet) {
            return false;
        }
    }

    private PeerException failure(String path) {
        return assertThrows(
                PeerException.class,
                () ->
                        result(
                                client.call(
                                        BETA,
                                        PeerEndpoint.call(path, Void.class, Echo.class),
                                        null,
                                        LIMIT)));
    }

    /** Carries connections to the peer port, keeps what went by, and can let all of it vanish. */
    private static final class Relay implements AutoCloseable {
        private final ServerSocket listener = new ServerSocket();
        private final ByteArrayOutputStream seen = new ByteArrayOutputStream();
        private final AtomicInteger connections = new AtomicInteger();
        private final AtomicInteger swallowed = new AtomicInteger();

        Relay(int peerPort) throws IOException {
            listener.bind(new InetSocketAddress("127.81.2.2", 0));
            start(() -> carry(peerPort));
        }

        int port() {
            return listener.getLocalPort();
        }

        int connections() {
            return connections.get();
        }

        String seen() {
            synchronized (seen) {
                return seen.toString(ISO_8859_1);
            }
        }

        void swallow() {
            swallowed.set(Integer.MAX_VALUE);
        }

        void carryNewOnes() {
            swallowed.set(connections.get());
        }

        private static void start(Runnable work) {
            Thread thread = new Thread(work, "relay");
            thread.setDaemon(true);
            thread.start();
        }

        private void carry(int peerPort) {
            while (!listener.isClosed()) {
                try {
                    Socket in = listener.accept();
                    Socket out = new Socket("127.81.2.2", peerPort);
                    int number = connections.incrementAndGet();
                    start(() -> pump(number, in, out));
                    start(() -> pump(number, out, in));
                } catch (IOException e) {
                    // The test has closed it.
                }
            }
        }

        private void pump(int number, Socket from, Socket to) {
            byte[] buffer = new byte[65_536];
            try (from;
                    to) {
                int count = from.getInputStream().read(buffer);
                while (count > 0) {
                    synchronized (seen) {
                        seen.write(buffer, 0, count);
                    }
                    if (number > swallowed.get()) {
                        to.getOutputStream().write(buffer, 0, count);
                    }
                    count = from.getInputStream().read(buffer);
                }
            } catch (IOException e) {
                // One of both ends has closed it.
            }
        }

        @Override
        public void close() throws IOException {
            listener.close();
        }
    }
}
