package io.understudy.host.arbiter;

import static io.understudy.host.arbiter.ShareTest.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.host.NetworkNamespace;
import io.understudy.host.Wait;
import io.understudy.host.rclone.Rclone;
import io.understudy.host.rclone.S3Bucket;
import io.understudy.os.process.Command;
import io.understudy.testsupport.FreePorts;
import io.understudy.testsupport.SftpServer;
import io.understudy.testsupport.Timing;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract of a remote share, with rclone against OpenSSH, Samba and SeaweedFS on loopback. */
@Tag("servers")
@Tag("full")
class RemoteShareServersTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path SAMBA = Path.of("/usr/sbin/smbd");
    private static final int RACES = 8;

    @TempDir Path directory;
    private Path configuration;

    @BeforeEach
    void requireTools() {
        assumeTrue(
                Rclone.program().isPresent() && SftpServer.isPossible() && Files.exists(SAMBA),
                "this needs root, rclone, OpenSSH and Samba; run bin/install-test-tools");
        configuration = directory.resolve("rclone.conf");
    }

    @Test
    void openSshKeepsTheContract() throws Exception {
        try (SftpServer server = new SftpServer(directory.resolve("ssh"), "127.0.0.1")) {
            assertContract("SFTP", server.configuration(), "vault:" + directory, server.process());
        }
    }

    @Test
    void seaweedFsKeepsTheContract() throws Exception {
        try (S3Bucket bucket = new S3Bucket(directory.resolve("s3"))) {
            assertContract("S3", bucket.createWritable(), S3Bucket.REMOTE, bucket.process());
        }
    }

    @Test
    void sambaKeepsTheContract() throws Exception {
        int port = FreePorts.next();
        Process server = startSamba(port);
        try {
            Wait.until("Samba listens", LIMIT, () -> listens(port));
            String text =
                    "[vault]\ntype = smb\nhost = 127.0.0.1\nport = %d\nuser = root\npass = %s\n"
                            .formatted(
                                    port,
                                    Command.of("rclone", "obscure", "the-password")
                                            .output(LIMIT)
                                            .orElseThrow());
            assertContract("SMB", text, "vault:files", server.toHandle());
        } finally {
            kill(server.toHandle());
        }
    }

    @Test
    void unsafeOrMissingConfigurationIsRefused() throws Exception {
        Path served = directory.resolve("quorum");
        Share share = share("vault:" + served, "alpha");
        assertFails("share-unconfigured", share::prepare);
        Files.writeString(configuration, "[other]\ntype = s3\n");
        assertFails("share-unconfigured", share::prepare);
        Files.writeString(configuration, "[vault]\ntype = local\n");
        assertFails("share-type", share::prepare);
        try (SftpServer server = new SftpServer(directory.resolve("ssh"), "127.0.0.1")) {
            Files.writeString(
                    configuration, server.configuration().replaceAll("known_hosts_file.*", ""));
            assertFails("share-host-key", share::prepare);
            Files.writeString(configuration, server.configuration());
            server.expectKey("user.pub");
            String refusal = assertThrows(PhrasedIOException.class, share::prepare).getMessage();
            assertTrue(refusal.contains("key mismatch"), refusal);
        }
        assertFalse(Files.exists(served));
    }

    private void assertContract(String kind, String text, String root, ProcessHandle server)
            throws Exception {
        Files.writeString(configuration, text);
        String remote = root + "/our quorum";
        Share alpha = share(remote, "alpha");
        Share beta = share(remote, "beta");
        assertFails("share-remote-unmarked", alpha::check);
        alpha.prepareNew();
        beta.check();
        assertTrue(seeEachOther(alpha, beta));
        assertEquals(Set.of(), files(remote, LIMIT).list("race-"));

        Share elsewhere = share(root + "/other", "beta");
        elsewhere.prepare();
        assertFalse(seeEachOther(alpha, elsewhere));
        assertFails(
                "share-remote-foreign",
                new RemoteShare(files(remote, LIMIT), "camp", "alpha", 0)::prepare);

        long began = System.nanoTime();
        assertEquals("beta", beta.claimTerm("0"));
        Timing.recordSince("a vote on a share over " + kind, began, Duration.ofSeconds(1));
        assertTrue(beta.holdTerm("0"));
        assertEquals("beta", alpha.claimTerm("0"));
        assertFails("share-used", alpha::prepareNew);
        for (int term = 1; term <= RACES; term++) {
            assertOneWinner(alpha, beta, Integer.toString(term));
        }

        Share impatient =
                new RemoteShare(files(remote, Duration.ofSeconds(1)), "campus", "beta", 0);
        signal("STOP", server);
        assertFails("share-remote-hangs", () -> impatient.claimTerm("99"));
        signal("CONT", server);
        assertOneWinner(alpha, beta, "99");
        kill(server);
        assertFails("share-remote-failed", () -> alpha.claimTerm("100"));
        assertEquals(text, Files.readString(configuration));
    }

    private static boolean seeEachOther(Share alpha, Share beta) throws IOException {
        assertEquals("alpha", alpha.race("test"));
        boolean sawAlpha = beta.race("test").equals("alpha");
        assertEquals(sawAlpha, alpha.showsBoth("test"));
        alpha.endRace("test");
        return sawAlpha;
    }

    /** Each node asks until it has an answer, and the winner then holds, as in a cluster. */
    private static void assertOneWinner(Share alpha, Share beta, String term) throws Exception {
        FutureTask<String> other = new FutureTask<>(() -> vote(beta, "beta", term));
        new Thread(other).start();
        assertEquals(vote(alpha, "alpha", term), other.get());
    }

    private static String vote(Share share, String node, String term) throws IOException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            try {
                String winner = share.claimTerm(term);
                assertTrue(!winner.equals(node) || share.holdTerm(term));
                return winner;
            } catch (PhrasedIOException e) {
                if (!Phrase.cause(e).key().equals("heard.arbiter.share-undecided")
                        || System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
        }
    }

    private Share share(String remote, String node) {
        return new RemoteShare(files(remote, LIMIT), "campus", node, 0);
    }

    private RemoteFiles files(String remote, Duration limit) {
        return new RcloneFiles(remote, configuration, limit);
    }

    private Process startSamba(int port) throws IOException {
        Path state = Files.createDirectory(directory.resolve("samba"));
        Path settings =
                Files.writeString(
                        state.resolve("smb.conf"),
                        """
                        [global]
                        interfaces = 127.0.0.1
                        bind interfaces only = yes
                        smb ports = %1$d
                        load printers = no
                        private dir = %2$s
                        lock directory = %2$s
                        state directory = %2$s
                        cache directory = %2$s
                        pid directory = %2$s
                        ncalrpc dir = %2$s/rpc
                        log file = %2$s/log
                        [files]
                        path = %3$s
                        read only = no
                        """
                                .formatted(
                                        port,
                                        state,
                                        Files.createDirectory(directory.resolve("files"))));
        assertTrue(
                Command.of("smbpasswd", "-c", settings.toString(), "-s", "-a", "root")
                        .input("the-password\nthe-password\n")
                        .run(LIMIT)
                        .succeeded(),
                "smbpasswd");
        return new ProcessBuilder(
                        SAMBA.toString(), "-F", "--debug-stdout", "-s", settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(state.resolve("output").toFile())
                .start();
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    private static void signal(String name, ProcessHandle process) throws IOException {
        NetworkNamespace.run(List.of("kill", "-" + name, Long.toString(process.pid())));
    }

    private static void kill(ProcessHandle process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.onExit().join();
    }
}
