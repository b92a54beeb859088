package io.understudy.storage.directory;

import static io.understudy.storage.directory.Trees.sh;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.lease.Epoch;
import io.understudy.testsupport.FreePorts;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicates to and from a node of release f481223b, which is compiled from the history. */
@Tag("full")
class ReleasedPeerTest extends FilePair {

    private static final String RELEASE = "f481223b";
    private static final String RELEASED_MAIN = "io.understudy.node.files.TestNode";
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir static Path release;

    private Process released;

    @BeforeAll
    static void compileRelease() throws Exception {
        String found = "git cat-file -e " + RELEASE + " && command -v setfacl || true";
        assumeTrue(
                sh(Path.of("."), found).endsWith("setfacl"),
                "needs acl, and " + RELEASE + " in the history");
        sh(
                Path.of("."),
                """
                cd "$(git rev-parse --show-toplevel)"
                git archive %s ha/core/src/main ha/cluster/src/main ha/host/src/main \\
                    ha/node/src/main/java/io/understudy/node/files \\
                    ha/node/src/test/java/io/understudy/node/files | tar -x --strip-components=5 -C %s
                """
                        .formatted(RELEASE, release));
        // It needs a library that only the application has; today's class serves instead.
        sh(release, "rm io/understudy/cluster/tls/NativeCrypto.java");
        String main = release + "/io/understudy/node/files/TestNode.java";
        String[] arguments = {
            "-proc:none",
            "-nowarn",
            "-encoding",
            "UTF-8",
            "-Xprefer:source",
            "-sourcepath",
            release.toString(),
            "-cp",
            CLASS_PATH,
            main
        };
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    }

    private void startReleased(TestNode node, int port, int peerPort, String role)
            throws Exception {
        ProcessBuilder java =
                TestNode.java(
                        TestNode.class,
                        node.root.getParent().toString(),
                        "" + port,
                        "" + peerPort,
                        role);
        java.command().replaceAll(word -> word.equals(CLASS_PATH) ? release + ":" + word : word);
        java.command().replaceAll(word -> word.replace(TestNode.class.getName(), RELEASED_MAIN));
        released = java.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        assertEquals("ready", released.inputReader().readLine());
    }

    @AfterEach
    void stopReleased() throws InterruptedException {
        if (released != null) {
            released.destroyForcibly().waitFor();
        }
    }

    @Test
    void aReleasedStandbyGetsAModeThatNeedsNoAclUntilItIsUpgraded() throws Exception {
        alpha.peerPort = FreePorts.next();
        startReleased(beta, alpha.peerPort, 0, "standby");
        sh(alpha.root, "echo 1 > log; echo 2 > f; chmod 600 f; setfacl -m u:nobody:rw f");
        sh(beta.root, "echo own > own.tmp");
        alpha.exclude("*.tmp");
        alpha.files.serve(new Epoch(1));
        sync(alpha);
        sh(alpha.root, "echo 2 >> log");
        sync(alpha);
        assertEquals("600 2 1 2 own", sh(beta.root, "(stat -c %a f; cat f log own.tmp) | xargs"));
        assertTrue(facts(alpha).problem().orElseThrow().toString().contains("Upgrade the standby"));

        stopReleased();
        alpha.peerPort = beta.port();
        start(alpha, beta, 2);
        assertEquals(sh(alpha.root, "getfacl f"), sh(beta.root, "getfacl f"));
        assertTrue(facts(alpha).problem().isEmpty());
        assertEquals(List.of(), beta.setAside);
    }

    @Test
    void aReleasedActiveNodeReadsTheIndexAndLeavesTheStandbysAcls() throws Exception {
        start(alpha, beta, 1);
        change("mkdir d; setfacl -m u:nobody:rx,d:u:nobody:r d; echo 1 > d/f");
        alpha.files.stop();

        startReleased(alpha, 0, beta.port(), "active");
        sh(alpha.root, "echo 2 > g; chmod o-rx d");
        TestNode.sync(released);
        Trees.assertEqual(alpha.root, beta.root);
        assertEquals(sh(alpha.root, "getfacl -R d"), sh(beta.root, "getfacl -R d"));
        assertEquals(List.of(), beta.setAside);
    }
}
