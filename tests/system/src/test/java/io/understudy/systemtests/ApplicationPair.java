package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** What the tests of installed applications do with two booted hosts of Debian 13. */
abstract class ApplicationPair {

    BareHosts hosts;

    /** Types a command that may take minutes. */
    String run(String host, String lines) {
        Command result = attempt(host, lines);
        assertEquals(
                0,
                result.status(),
                () ->
                        host
                                + ": "
                                + lines
                                + "\n"
                                + result.output()
                                + attempt(host, "journalctl -n 30 -u understudy-node").output());
        return result.output().strip();
    }

    Command attempt(String host, String lines) {
        return hosts.at(host).type(lines, Duration.ofMinutes(12));
    }

    String refused(String host, String lines) {
        Command result = attempt(host, lines);
        assertEquals(1, result.status(), result.output());
        return result.output();
    }

    void onBoth(String lines) {
        CompletableFuture<String> other = CompletableFuture.supplyAsync(() -> run(BETA, lines));
        run(ALPHA, lines);
        other.join();
    }

    void await(String host, String lines) {
        run(host, "for i in $(seq 80); do if " + lines + "; then exit; fi; sleep 2; done; exit 1");
    }

    void awaitStandby(String host) {
        await(
                host,
                GuidePair.curl(host, "cluster")
                        + " | grep promotable | grep -qv '\"promotable\":false'");
    }

    static String script(String name) {
        return "sh "
                + BuiltPackages.checkout()
                        .resolve("tests/system/src/test/resources/applications/" + name);
    }

    static void assertContains(String text, String... parts) {
        for (String part : parts) {
            assertTrue(
                    text.replaceAll("\\s+", " ").contains(part),
                    () -> part + " is missing in:\n" + text);
        }
    }

    void bootAndRun(String lines) throws IOException {
        for (String node : Layout.NODES) {
            hosts.newServer(node, "13").powerOn();
        }
        onBoth(lines);
    }

    void installPackage() throws IOException, InterruptedException {
        for (String node : Layout.NODES) {
            hosts.download(node, BuiltPackages.debs());
        }
        onBoth("apt install -y --no-install-recommends /tmp/understudy_*.deb; sync");
    }

    void pairHosts() throws IOException, InterruptedException {
        GuidePair pair = GuidePair.on(hosts);
        installPackage();
        pair.typeSetup(ALPHA, "understudy setup --name alpha --other beta@10.77.0.2 --yes");
        pair.typeSetup(BETA, "understudy join CODE");
        pair.awaitSetup();
        await(ALPHA, GuidePair.curl(ALPHA, "cluster") + " | grep -q '\"redundant\":true'");
    }
}
