package io.understudy.access.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.access.api.AuditLog;
import io.understudy.access.audit.model.AuditSearch;
import io.understudy.cluster.log.PendingAudit;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two members on loopback, each with records of its own. */
class AuditTrailTest {

    private static final AuditSearch ALL = new AuditSearch("", "", "", "", "", 3);

    @TempDir Path directory;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<String> told = new ArrayList<>();
    private Secret secret;
    private int port;

    @BeforeEach
    void prepare() throws IOException {
        Path file = directory.resolve("secret");
        Secret.create(file);
        secret = Secret.load(file);
        port = FreePorts.next();
    }

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    /** Every look at it is a millisecond later, for all members. */
    private final Clock steps =
            new Clock() {
                private final AtomicLong millis = new AtomicLong(System.currentTimeMillis());

                @Override
                public Instant instant() {
                    return Instant.ofEpochMilli(millis.incrementAndGet());
                }

                @Override
                public ZoneId getZone() {
                    return ZoneOffset.UTC;
                }

                @Override
                public Clock withZone(ZoneId zone) {
                    throw new IllegalStateException("records are in UTC");
                }
            };

    private AuditTrail member(String name, String other) throws IOException {
        String address = name.equals("alpha") ? "127.62.9.1" : "127.62.9.2";
        Map<String, String> file =
                Map.of(
                        "node.name",
                        name,
                        "node.role",
                        name.equals("alpha") ? "primary" : "secondary",
                        "node.address",
                        address,
                        "cluster.name",
                        "campus",
                        "cluster.members",
                        "alpha@127.62.9.1,beta@127.62.9.2,witness@127.62.9.3",
                        "cluster.port",
                        Integer.toString(port - 1),
                        "cluster.secret-file",
                        "secret",
                        "http.port",
                        "8080",
                        "data.directory",
                        directory.toString());
        NodeConfiguration node = NodeFile.read(file).value().orElseThrow();
        PeerServer server = new PeerServer(node, secret, "");
        open.push(server);
        PeerClient client = new PeerClient(node, secret, "");
        open.push(client);
        AuditTrail trail =
                new AuditTrail(
                        NodeName.of(name),
                        directory.resolve(name),
                        server,
                        client,
                        () -> List.of(NodeName.of(other)),
                        steps,
                        (code, details) -> told.add(code));
        server.start();
        return trail;
    }

    private static AuditLog.Deed deed(String who, String outcome) {
        return new AuditLog.Deed(who, "session", "-", "own", "-", "", "", outcome, "");
    }

    private static List<String> found(AuditLog.Page page) {
        return page.records().stream()
                .map(one -> one.member() + " " + one.who() + " " + one.times())
                .toList();
    }

    @Test
    void aSearchReadsTheRecordsOfAllMembersPageByPage() throws Exception {
        AuditTrail alpha = member("alpha", "beta");
        alpha.done(deed("li.wei", "DONE"));
        assertEquals(List.of("beta"), alpha.search(ALL).silent());
        AuditTrail beta = member("beta", "alpha");
        beta.done(deed("ann", "DONE"));
        beta.done(deed("bob", "DONE"));
        // Refusals of one kind are one record.
        alpha.refused(deed("eve", "FORBIDDEN"));
        alpha.refused(deed("eve", "FORBIDDEN"));
        AuditLog.Page first = alpha.search(ALL);
        assertEquals(List.of("alpha eve 2", "beta bob 1", "beta ann 1"), found(first));
        AuditLog.Page second = beta.search(ALL.after(first.next()));
        assertEquals(List.of("alpha li.wei 1"), found(second));
        assertEquals("", second.next());
    }

    @Test
    void whatACommandDidWithoutTheNodeIsRecordedOnce() throws Exception {
        new PendingAudit(Instant.EPOCH, "root", "arbiter drill beta", "DONE").store(directory);

        AuditTrail alpha = member("alpha", "beta");
        alpha.flush();

        AuditLog.Page page = alpha.search(ALL);
        assertEquals(List.of("alpha root 1"), found(page));
        assertEquals("arbiter drill beta", page.records().get(0).object());
        assertEquals("1970-01-01T00:00:00Z", page.records().get(0).comment());
    }

    @Test
    void aDiskThatFailsIsToldOnceAndRefusesWhatMustBeRecorded() throws Exception {
        Files.writeString(directory.resolve("alpha"), "no directory");
        AuditTrail alpha = member("alpha", "beta");
        alpha.done(deed("li.wei", "DONE"));
        alpha.done(deed("li.wei", "DONE"));
        assertEquals(List.of("AUDIT_FAILED"), told);
        RefusedException refusal = assertThrows(RefusedException.class, alpha::requireWritable);
        assertEquals(ErrorCode.NO_AUDIT, refusal.code());

        assertEquals("AUDIT_FAILED", alpha.faults(NodeName.of("alpha")).get(0).code());
        Files.delete(directory.resolve("alpha"));
        assertEquals(List.of(), alpha.faults(NodeName.of("alpha")));
    }
}
