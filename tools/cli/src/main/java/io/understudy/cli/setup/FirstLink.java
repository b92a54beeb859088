package io.understudy.cli.setup;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.Endpoints;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cli.trust.Authorities;
import io.understudy.cluster.tls.ShownChain;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The link by which whoever sets up a cluster becomes its first administrator, in a browser. */
final class FirstLink {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration HANDSHAKE = Duration.ofSeconds(2);
    private static final long LOOK_MILLIS = 300;
    private static final String LINKS = "/api/v1/people/links";

    private FirstLink() {}

    /**
     * Waits until this host's node answers by HTTPS and shows the link.
     *
     * @param page of the console that it leads to
     * @return whether it was shown; false: the node did not come up in time
     */
    static boolean show(Console console, NodeSetup setup, String page) throws InterruptedException {
        Path token = setup.data().resolve("token");
        Path authority = Authorities.file(setup.data());
        InetSocketAddress https =
                new InetSocketAddress(setup.node().address(), setup.node().httpsPort());
        long began = System.nanoTime();
        while (System.nanoTime() - began < LIMIT.toNanos()) {
            try {
                if (Files.exists(token) && Files.exists(authority)) {
                    ShownChain.at(https, HANDSHAKE);
                    String known = Authorities.fingerprint(Authorities.read(authority).get(0));
                    console.say("setup.link", link(console, setup, token, page), known);
                    return true;
                }
            } catch (IOException starting) {
                // Asked again: it takes some seconds to start.
            } catch (Failure failure) {
                if (failure.exitCode() != ExitCode.UNREACHABLE) {
                    throw failure;
                }
            }
            Thread.sleep(LOOK_MILLIS);
        }
        return false;
    }

    private static String link(Console console, NodeSetup setup, Path token, String page) {
        return new NodeClient(List.of(new Endpoints.Entry(setup.url(), token)), console)
                .post(LINKS, Map.of())
                .path("url")
                .asText()
                .replace("/#", "/" + page + "#");
    }
}
