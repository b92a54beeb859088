package io.understudy.cli.compare;

import io.understudy.aaa.packet.Dictionary;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cluster.document.SavedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy radius compare}. It is a RADIUS client of both servers and needs no node, so no
 * password or secret passes through one, and no node can be made to contact another host.
 */
@Command(name = "compare")
public final class CompareCommand implements Callable<Integer> {

    private static final int DEFAULT_PORT = 1812;
    private static final int MAX_RATE = 50;
    private static final int MAX_TIMEOUT_SECONDS = 30;

    /** A name or IPv4 address, or an IPv6 address in brackets; then optionally a port. */
    private static final Pattern ADDRESS =
            Pattern.compile("([\\w.-]+|\\[[\\w:.%-]+])(?::(\\d{1,5}))?");

    private final Console console;
    private final SecureRandom random = new SecureRandom();

    @Parameters(paramLabel = "FILE", descriptionKey = "aaa.compare.option.file")
    private Path file;

    @Option(names = "--old", required = true, paramLabel = "HOST[:PORT]")
    private String oldServer;

    @Option(names = "--old-secret-file", required = true, paramLabel = "FILE")
    private Path oldSecret;

    @Option(names = "--new", required = true, paramLabel = "HOST[:PORT]")
    private String newServer;

    @Option(names = "--new-secret-file", required = true, paramLabel = "FILE")
    private Path newSecret;

    @Option(names = "--rate", paramLabel = "N")
    private int rate = 5;

    @Option(names = "--timeout", paramLabel = "SECONDS")
    private int timeoutSeconds = 3;

    @Option(names = "--ignore", paramLabel = "ATTRIBUTE", split = ",")
    private List<String> ignoredNames = new ArrayList<>();

    @Option(names = "--dictionary-directory", paramLabel = "DIR")
    private Path dictionaries;

    @Option(names = "--json")
    private boolean json;

    public CompareCommand(Console console) {
        this.console = console;
    }

    /** Checks all input before it sends anything. Differences end with exit code 1. */
    @Override
    public Integer call() throws IOException, InterruptedException {
        requireRange("--rate", rate, MAX_RATE);
        requireRange("--timeout", timeoutSeconds, MAX_TIMEOUT_SECONDS);
        loadDictionaries();
        List<Dictionary.Entry> ignored = ignoredNames.stream().map(this::definition).toList();
        List<LoginRequest> requests = RequestsFile.read(console, file);
        InetSocketAddress oldAddress = address(oldServer);
        InetSocketAddress newAddress = address(newServer);
        if (oldAddress.equals(newAddress)) {
            throw console.failure(ExitCode.USAGE, "aaa.compare.same-server", oldServer);
        }
        try (ServerConnection before = connection(oldAddress, oldSecret);
                ServerConnection after = connection(newAddress, newSecret)) {
            return compare(requests, before, after, ignored);
        }
    }

    private int compare(
            List<LoginRequest> requests,
            ServerConnection before,
            ServerConnection after,
            List<Dictionary.Entry> ignored)
            throws InterruptedException {
        ComparisonReport report = new ComparisonReport(console, json, requests.size());
        try {
            for (LoginRequest request : requests) {
                byte[] nonce = new byte[16];
                random.nextBytes(nonce);
                long start = System.nanoTime();
                Answer oldAnswer = ask(before, oldServer, request, nonce);
                Answer newAnswer = ask(after, newServer, request, nonce);
                Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
                report.add(Comparison.of(request, oldAnswer, newAnswer, ignored, elapsed));
            }
        } finally {
            report.finish();
        }
        return report.hasDifferences() ? ExitCode.FAILED : ExitCode.DONE;
    }

    private Answer ask(ServerConnection server, String name, LoginRequest request, byte[] nonce)
            throws InterruptedException {
        try {
            Answer answer = server.ask(request, nonce);
            if (server.isSilent()) {
                throw console.failure(
                        ExitCode.FAILED,
                        "aaa.compare.silent",
                        name,
                        file + ":" + request.line(),
                        server.source());
            }
            return answer;
        } catch (IOException | UncheckedIOException e) {
            throw console.failure(ExitCode.FAILED, "aaa.compare.unreachable", name, e);
        }
    }

    private void requireRange(String option, int value, int max) {
        if (value < 1 || value > max) {
            throw console.failure(ExitCode.USAGE, "aaa.compare.range", option, value, max);
        }
    }

    private void loadDictionaries() {
        try {
            Dictionary.load(Optional.ofNullable(dictionaries)).forEach(console.err()::println);
        } catch (IllegalArgumentException e) {
            throw console.failure(
                    ExitCode.FAILED, "aaa.compare.unreadable", dictionaries, e.getMessage());
        }
        Dictionary.includeHost();
    }

    private Dictionary.Entry definition(String name) {
        return Dictionary.named(name.strip())
                .orElseThrow(() -> console.failure(ExitCode.USAGE, "aaa.compare.ignore", name));
    }

    private InetSocketAddress address(String text) {
        Matcher parts = ADDRESS.matcher(text);
        if (parts.matches()) {
            int port = parts.group(2) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(2));
            try {
                InetAddress host = InetAddress.getByName(parts.group(1));
                if (port > 0
                        && port <= 0xffff
                        && !host.isAnyLocalAddress()
                        && !host.isMulticastAddress()) {
                    return new InetSocketAddress(host, port);
                }
            } catch (UnknownHostException e) {
                throw console.failure(ExitCode.FAILED, "aaa.compare.unreachable", text, e);
            }
        }
        throw console.failure(ExitCode.USAGE, "aaa.compare.address", text);
    }

    private ServerConnection connection(InetSocketAddress address, Path secretFile)
            throws IOException {
        return new ServerConnection(
                address, secret(secretFile), rate, Duration.ofSeconds(timeoutSeconds));
    }

    /** An error names the option: the secret itself may have been typed in place of its file. */
    private byte[] secret(Path secretFile) {
        String secret;
        try {
            secret = SavedFile.password(secretFile);
        } catch (IOException e) {
            secret = "";
        }
        if (secret.isEmpty()) {
            throw console.failure(
                    ExitCode.FAILED,
                    "aaa.compare.secret",
                    secretFile.equals(oldSecret) ? "--old-secret-file" : "--new-secret-file");
        }
        return secret.getBytes(StandardCharsets.UTF_8);
    }
}
