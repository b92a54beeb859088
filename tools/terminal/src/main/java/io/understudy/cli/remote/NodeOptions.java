package io.understudy.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Which node a command speaks to; the same options for every command that does. */
public final class NodeOptions {

    @Option(names = "--url", paramLabel = "URL")
    private String url;

    @Option(names = "--token-file", paramLabel = "FILE")
    private Path tokenFile;

    @Option(names = "--json")
    private boolean json;

    /** Returns whether the machine form is asked for. */
    public boolean json() {
        return json;
    }

    /** Prints {@code answer} if the machine form is asked for; else has people told. */
    public void tell(Console console, JsonNode answer, Runnable people) {
        if (json) {
            console.out().println(answer.toPrettyString());
        } else {
            people.run();
        }
        console.out().flush();
    }

    /**
     * Returns a client for the nodes to try, in order: what the options say, else {@code
     * UNDERSTUDY_URL}, else {@link KnownNodes#preferred}.
     */
    public NodeClient client(Console console) {
        return new NodeClient(entries(console), console);
    }

    /** Returns whether the options, the environment or this host name any node. */
    public boolean isKnown(Console console) {
        return url != null
                || !console.environment().getOrDefault("UNDERSTUDY_URL", "").isEmpty()
                || !KnownNodes.read(console).preferred().isEmpty();
    }

    /** Returns those nodes themselves, at least one. */
    public List<Endpoints.Entry> entries(Console console) {
        KnownNodes known = KnownNodes.read(console);
        String wanted =
                url != null ? url : console.environment().getOrDefault("UNDERSTUDY_URL", "");
        if (wanted.isEmpty()) {
            if (known.preferred().isEmpty()) {
                throw console.failure(ExitCode.UNREACHABLE, noNodeKey());
            }
            return withToken(known.preferred(), console);
        }
        String base = wanted.endsWith("/") ? wanted.substring(0, wanted.length() - 1) : wanted;
        if (!isAddress(base)) {
            throw console.failure(ExitCode.USAGE, "client.bad-url", wanted);
        }
        Path token =
                explicitToken(console) != null
                        ? explicitToken(console)
                        : known.all().stream()
                                .filter(e -> e.url().equals(base) || isSameHost(e.url(), base))
                                .map(Endpoints.Entry::tokenFile)
                                .findFirst()
                                .orElseThrow(
                                        () ->
                                                console.failure(
                                                        ExitCode.FAILED, "client.no-token", base));
        return List.of(new Endpoints.Entry(base, token));
    }

    /** An installed release is set up or joined; only in a checkout is a node started by hand. */
    private static String noNodeKey() {
        Path installation = Path.of(System.getProperty("understudy.installation", ""));
        return Files.exists(installation.resolve("BUILD")) ? "client.not-set-up" : "client.no-node";
    }

    /** A node's HTTPS has the address of its HTTP, and another port. */
    private static boolean isSameHost(String known, String url) {
        return url.startsWith("https:")
                && URI.create(known).getHost().equals(URI.create(url).getHost());
    }

    /** Returns whether a URL has scheme and host; the rest a client finds out by asking. */
    public static boolean isAddress(String url) {
        try {
            return url.matches("https?://.*") && new URI(url).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /**
     * Returns the data directories of the nodes that {@link #client} would try: a node keeps its
     * token there.
     */
    public List<Path> dataDirectories(Console console) {
        List<Path> tokens = new ArrayList<>();
        Path explicit = explicitToken(console);
        if (explicit == null) {
            KnownNodes.read(console).preferred().stream()
                    .map(Endpoints.Entry::tokenFile)
                    .forEach(tokens::add);
        } else {
            tokens.add(explicit);
        }
        return tokens.stream().map(t -> t.toAbsolutePath().getParent()).distinct().toList();
    }

    private Path explicitToken(Console console) {
        String named = console.environment().getOrDefault("UNDERSTUDY_TOKEN_FILE", "");
        return tokenFile != null ? tokenFile : named.isEmpty() ? null : Path.of(named);
    }

    private List<Endpoints.Entry> withToken(List<Endpoints.Entry> known, Console console) {
        Path token = explicitToken(console);
        return token == null
                ? known
                : known.stream().map(e -> new Endpoints.Entry(e.url(), token)).toList();
    }
}
