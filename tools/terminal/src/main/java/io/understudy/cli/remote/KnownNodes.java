package io.understudy.cli.remote;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The nodes that a command finds without {@code --url}. They belong to different clusters, so a
 * command uses one source and never goes on to the next when its node does not answer.
 *
 * @param host the node that is installed on this host
 * @param started the node that this user started last
 * @param demo the nodes of this user's demo
 * @param named whether {@code UNDERSTUDY_ENDPOINTS} names the file of started nodes
 */
public record KnownNodes(
        List<Endpoints.Entry> host,
        List<Endpoints.Entry> started,
        List<Endpoints.Entry> demo,
        boolean named) {

    private static final String HOST_FILE = "/etc/understudy/node.properties";

    /** Reads all sources. {@code UNDERSTUDY_FILE} names the host's node file, as in the unit. */
    public static KnownNodes read(Console console) {
        Map<String, String> environment = console.environment();
        Path file = Path.of(environment.getOrDefault("UNDERSTUDY_FILE", HOST_FILE));
        List<Endpoints.Entry> host = List.of();
        if (Files.isRegularFile(file) && Files.isReadable(file)) {
            NodeSetup setup = NodeSetup.read(file, null, console);
            host = List.of(new Endpoints.Entry(setup.url(), setup.data().resolve("token")));
        }
        try {
            Endpoints endpoints = Endpoints.of(environment);
            boolean named = !environment.getOrDefault("UNDERSTUDY_ENDPOINTS", "").isEmpty();
            return new KnownNodes(host, endpoints.read(), endpoints.ofDemo().read(), named);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "client.endpoints", e);
        }
    }

    /** Returns the nodes to try: the host's, else the one started last, else the demo's. */
    public List<Endpoints.Entry> preferred() {
        if (!host.isEmpty() && (!named || started.isEmpty())) {
            return host;
        }
        return demo.isEmpty() || started.stream().anyMatch(KnownNodes::runs) ? started : demo;
    }

    /** Returns the nodes of all sources, to find the token for an address. */
    List<Endpoints.Entry> all() {
        return Stream.of(host, started, demo).flatMap(List::stream).toList();
    }

    /** A launcher that was killed leaves its entry behind, which must not hide a later demo. */
    private static boolean runs(Endpoints.Entry node) {
        try {
            String launcher = Files.readString(node.tokenFile().resolveSibling("node.lock"));
            return ProcessHandle.of(Long.parseLong(launcher.strip())).isPresent();
        } catch (IOException | NumberFormatException e) {
            return false;
        }
    }
}
