package io.understudy.storage.directory;

import static io.understudy.storage.directory.Trees.sh;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.files.DirectoryFacts;
import io.understudy.core.lease.Epoch;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests with two nodes in one process. */
abstract class FilePair {

    static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir Path directory;

    TestNode alpha;
    TestNode beta;

    @BeforeEach
    void connect() throws IOException {
        alpha = new TestNode(directory.resolve("alpha"), 0);
        beta = new TestNode(directory.resolve("beta"), 0);
        alpha.peerPort = beta.port();
        beta.peerPort = alpha.port();
    }

    @AfterEach
    void close() throws Exception {
        alpha.close();
        beta.close();
        sh(directory, "chmod -R u+rwX .; for i in 1 2 3; do rm -rf alpha beta && break; done");
    }

    static void start(TestNode active, TestNode standby, long epoch) throws Exception {
        standby.files.follow(new Epoch(epoch));
        active.files.prepareTakeover(epoch == 1);
        active.files.serve(new Epoch(epoch));
        sync(active);
    }

    static void sync(TestNode active) throws Exception {
        await(active, () -> active.files.flush(LIMIT));
    }

    static void await(TestNode node, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!condition.call()) {
            assertTrue(System.nanoTime() < deadline, () -> facts(node).toString());
            Thread.sleep(10);
        }
    }

    static DirectoryFacts facts(TestNode node) {
        return node.files.facts().get(0);
    }

    void awaitProblem(TestNode node, String words) throws Exception {
        await(
                node,
                () -> {
                    alpha.files.requestRounds();
                    return facts(node)
                            .problem()
                            .orElse(Phrase.plain(""))
                            .toString()
                            .contains(words);
                });
    }

    void change(String script) throws Exception {
        sh(alpha.root, script);
        sync(alpha);
        Trees.assertEqual(alpha.root, beta.root);
    }
}
