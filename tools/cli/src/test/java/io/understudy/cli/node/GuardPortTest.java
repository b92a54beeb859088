package io.understudy.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.Terminal;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cluster.heartbeat.ProofOfDeath;
import io.understudy.cluster.heartbeat.TakeoverNotices;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.host.Wait;
import io.understudy.host.guard.Guard;
import io.understudy.host.guard.Registry;
import io.understudy.host.port.HostPorts;
import io.understudy.host.process.ChildKind;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.process.ProcessId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real guard of a host whose clock has stood still: its lease of epoch 5 has an hour left. */
class GuardPortTest {

    private static final InstanceName NMS = InstanceName.of("nms");
    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final Epoch HELD = new Epoch(5);
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String SECRET = Secret.fresh();

    @TempDir private Path directory;
    private final ResourceStack open = new ResourceStack();
    private final long until = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
    private NodeSetup alpha;
    private Guard guard;
    private Process service;

    @BeforeEach
    void serve() throws IOException {
        alpha = member("alpha", "primary", 1, SECRET);
        guard =
                open.add(
                        new Guard(
                                System::nanoTime,
                                () -> 0,
                                new Registry(directory.resolve("processes")),
                                HostPorts.open("test", System::nanoTime)));
        guard.lease(NMS, HELD, until);
        service = new ProcessBuilder("sleep", "100").start();
        guard.child(NMS, ProcessId.of(service.pid()).orElseThrow(), ChildKind.LEASED);
    }

    @AfterEach
    void close() {
        open.close();
    }

    private NodeSetup member(String name, String role, int host, String secret) throws IOException {
        Path home = Files.createTempDirectory(directory, name);
        Path file = home.resolve("node.properties");
        Files.writeString(
                file,
                """
                node.name=%s
                node.role=%s
                node.address=127.84.3.%d
                cluster.name=campus
                cluster.port=23101
                cluster.members=alpha@127.84.3.1,beta@127.84.3.2,witness@127.84.3.3
                """
                        .formatted(name, role, host));
        Path secretFile = Files.write(home.resolve("secret"), secret.getBytes(UTF_8));
        Files.setPosixFilePermissions(secretFile, PosixFilePermissions.fromString("rw-------"));
        NodeConfiguration node =
                NodeSetup.read(file, home, new Terminal(Map.of(), Locale.ROOT).console()).node();
        return new NodeSetup(file, node, home, secretFile);
    }

    private PeerClient client(NodeSetup member) {
        return open.add(new PeerClient(member.node(), Secret.load(member.secret()), ""));
    }

    private NodeSetup beta(String secret) throws IOException {
        return member("beta", "secondary", 2, secret);
    }

    private void notice(NodeSetup from, InstanceName instance, long epoch) {
        TakeoverNotices.Notice notice =
                TakeoverNotices.Notice.of(Map.of(instance, new Epoch(epoch)));
        client(from)
                .callOnNewConnection(
                        ALPHA, alpha.node().guardPort(), TakeoverNotices.SUPERSEDE, notice, LIMIT)
                .toCompletableFuture()
                .join();
    }

    /** Beta has taken over, and alpha's server accepts connections but says nothing. */
    private ProofOfDeath newHolder() throws IOException {
        NodeSetup beta = beta(SECRET);
        InetAddress address = InetAddress.getByName(alpha.node().address());
        open.add(new ServerSocket(alpha.node().peerPort(), 1000, address));
        ProofOfDeath proof =
                open.add(new ProofOfDeath(beta.node(), client(beta), LIMIT, System::nanoTime));
        proof.notices().announce(peer -> Map.of(NMS, HELD.next()));
        return proof;
    }

    private void assertServes() throws InterruptedException {
        assertFalse(service.waitFor(200, TimeUnit.MILLISECONDS));
        assertFalse(guard.lease(NMS, HELD, until));
    }

    @Test
    void theNewHolderRepeatsItsNoticeUntilTheGuardEndsTheLease() throws Exception {
        ProofOfDeath proof = newHolder();
        proof.ask(ALPHA).toCompletableFuture().join();
        assertServes();

        open.add(GuardPort.open(alpha, guard));

        Wait.until(
                "the service is killed",
                LIMIT,
                () ->
                        proof.ask(ALPHA).toCompletableFuture().join().isEmpty()
                                && !service.isAlive());
        assertTrue(guard.lease(NMS, HELD, until), "a late renewal revives the lease");
    }

    @Test
    void aNoticeOfNoLaterEpochOrOfAnotherInstanceEndsNothing() throws Exception {
        open.add(GuardPort.open(alpha, guard));

        notice(beta(SECRET), NMS, 4);
        notice(beta(SECRET), NMS, 5);
        notice(beta(SECRET), InstanceName.of("radius"), 6);

        assertServes();
    }

    @Test
    void aNoticeWithoutTheNodesSecretEndsNothing() throws Exception {
        open.add(GuardPort.open(alpha, guard));
        NodeSetup stranger = beta(Secret.fresh());
        NodeSetup witness = member("witness", "witness", 3, SECRET.lines().findFirst().get());

        assertThrows(CompletionException.class, () -> notice(stranger, NMS, 6));
        assertThrows(CompletionException.class, () -> notice(witness, NMS, 6));

        assertServes();
    }

    @Test
    void aNoticeDoesNotDecideASplit() throws Exception {
        Files.writeString(
                Files.createDirectory(alpha.data().resolve("casting")).resolve("record.json"),
                """
                {"since": "2026-01-02T12:00:00Z", "record": {"term": 7, "role": "ALONE",
                 "keeper": "alpha", "arbiter": "SHARE", "joined": 7, "split": "NONE"}}
                """);
        open.add(GuardPort.open(alpha, guard));

        notice(beta(SECRET), NMS, 6);

        assertServes();
    }

    /** A guard of 1.1 is such a server. */
    @Test
    void aGuardThatDoesNotKnowTheNoticeGetsItOnce() throws Exception {
        AtomicInteger notices = new AtomicInteger();
        PeerServer old =
                open.add(
                        new PeerServer(
                                alpha.node(),
                                alpha.node().guardPort(),
                                Secret.load(alpha.secret())));
        old.refuse(
                (caller, path) -> {
                    if (path.equals(TakeoverNotices.SUPERSEDE.path())) {
                        notices.incrementAndGet();
                    }
                    return Optional.empty();
                });
        old.start();
        ProofOfDeath proof = newHolder();

        proof.ask(ALPHA).toCompletableFuture().join();
        Wait.until("the notice", LIMIT, () -> notices.get() > 0);
        for (int question = 0; question < 10; question++) {
            TimeUnit.MILLISECONDS.sleep(50);
            proof.ask(ALPHA).toCompletableFuture().join();
        }

        assertEquals(1, notices.get());
    }
}
