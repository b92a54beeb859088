package io.understudy.ejb.grid;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.Secret;
import io.understudy.node.task.JobHandle;
import io.understudy.node.task.RunningJob;
import io.understudy.os.process.Account;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two Hazelcast members that are connected through the nodes' TLS. */
@Tag("servers")
@Tag("full")
class DataGridTest {

    /** Kept, because a logger that nobody references loses its level. */
    private static final Logger HAZELCAST = Logger.getLogger("com.hazelcast");

    private GridTestNode alpha;
    private GridTestNode beta;

    @BeforeEach
    void create() throws IOException {
        HAZELCAST.setLevel(Level.SEVERE);
        alpha = new GridTestNode("alpha", "beta");
        beta = new GridTestNode("beta", "alpha");
    }

    @AfterEach
    void close() {
        alpha.close();
        beta.close();
    }

    /** One scenario, because each join takes seconds. */
    @Test
    void membersJoinShareJobsAndLeave() throws Exception {
        JobHandle backup = betaWorksLocallyWhileItsPortIsTaken();
        partitionedMembersBothGetALockAndThenMerge();
        theLockAndItsProgressReachAlpha(backup);
        onlyNodesCanConnect();
        aChangedLeaseRestartsHazelcastAndKeepsLocks();
        aMemberThatLeavesIsSuspectedAndLosesItsLocks();
    }

    private JobHandle betaWorksLocallyWhileItsPortIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(beta.node.addresses().listener());
            alpha.start();
            beta.start();
            until(() -> !beta.events.isEmpty() && alpha.sees("alpha").state().equals("JOINED"));
            assertEquals(1, beta.events.size());
            assertEquals("GRID_FAILS", beta.grid.faults().get(0).code());
            assertTrue(beta.events.get(0).startsWith("GRID_FAILS {name=beta, port=23401"));
            assertEquals("STOPPED", beta.sees("beta").state());
            assertEquals("UNKNOWN", beta.sees("alpha").state());
            assertEquals("ABSENT", alpha.sees("beta").state());
            return beta.jobs.tryLock("backup", "demo/app").orElseThrow();
        }
    }

    private void partitionedMembersBothGetALockAndThenMerge() {
        until(() -> beta.sees("beta").state().equals("JOINED"));
        until(() -> beta.grid.faults().isEmpty());
        assertTrue(alphaCanLock("backup", "demo/app"));

        alpha.peerOnline = true;
        beta.peerOnline = true;
        until(() -> alpha.sees("beta").state().equals("JOINED"));
        until(() -> beta.sees("alpha").state().equals("JOINED"));
        until(
                () ->
                        (alpha.events + " " + beta.events)
                                .contains("GRID_JOINED {members=alpha, beta"));
    }

    private void theLockAndItsProgressReachAlpha(JobHandle backup) {
        backup.progress(() -> 30, () -> 100);
        until(() -> alpha.jobs.running().equals(beta.jobs.running()));
        RunningJob seen = alpha.jobs.holder("backup", "demo/app").orElseThrow();
        assertEquals("beta 30/100", seen.node() + " " + seen.done() + "/" + seen.total());
        until(() -> !alphaCanLock("backup", "demo/app"));

        backup.close();
        until(() -> alpha.jobs.running().isEmpty());
        until(() -> alphaCanLock("backup", "demo/app"));
    }

    private void onlyNodesCanConnect() throws Exception {
        String address = alpha.node.configuration().address();
        assertThrows(ConnectException.class, () -> new Socket(address, GridTestNode.PORT).close());
        if (Account.isRoot()) {
            InetSocketAddress listener = alpha.node.addresses().listener();
            String connect =
                    "echo >/dev/tcp/%s/%d".formatted(listener.getHostString(), listener.getPort());
            for (int account : new int[] {0, 65534}) {
                Process client =
                        new ProcessBuilder("setpriv", "--reuid=" + account, "bash", "-c", connect)
                                .start();
                assertEquals(account == 0, client.waitFor() == 0);
            }
        }
        openChannel("beta", GridTestNode.SECRET);
        assertThrows(PeerException.class, () -> openChannel("beta", Secret.fresh()));
        String ofWitness = Secret.forWitness(GridTestNode.SECRET);
        assertThrows(PeerException.class, () -> openChannel("witness", ofWitness));
    }

    private void aChangedLeaseRestartsHazelcastAndKeepsLocks() {
        assertTrue(beta.jobs.tryLock("import", "aaa").isPresent());
        alpha.suspects.clear();
        beta.lease = Duration.ofSeconds(25);
        until(() -> !alpha.suspects.isEmpty() && alpha.sees("beta").state().equals("JOINED"));
        assertEquals(25_000, beta.sees("beta").heartbeatTimeoutMillis());
        until(() -> alpha.jobs.holder("import", "aaa").isPresent());
        until(() -> !alphaCanLock("import", "aaa"));
    }

    private void aMemberThatLeavesIsSuspectedAndLosesItsLocks() {
        alpha.suspects.clear();
        alpha.events.clear();
        beta.grid.close();
        until(() -> alpha.events.contains("GRID_LEFT {members=alpha, name=beta}"));
        assertEquals(List.of("beta"), alpha.suspects);
        assertEquals("ABSENT", alpha.sees("beta").state());
        until(() -> alpha.jobs.running().isEmpty() && alphaCanLock("import", "aaa"));
    }

    private boolean alphaCanLock(String kind, String subject) {
        Optional<JobHandle> lock = alpha.jobs.tryLock(kind, subject);
        lock.ifPresent(JobHandle::close);
        return lock.isPresent();
    }

    private void openChannel(String name, String secret) {
        try (PeerClient client = GridTestNode.client(name, secret)) {
            client.channel(alpha.node.name(), PeerEndpoint.channel("/hazelcast/campus")).close();
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).until(condition);
    }
}
