package io.understudy.node.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.service.Probe;
import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a service whether it works. Every question blocks, at most for its limit. */
public final class ServiceProber {

    private static final Pattern STATUS = Pattern.compile("HTTP/\\d(?:\\.\\d)? (\\d{3}).*");
    private static final int LONGEST_STATUS_LINE = 512;
    private static final HostNames NAMES = new HostNames(InetAddress::getByName, System::nanoTime);

    private ServiceProber() {}

    /** Runs a probe's command. */
    interface Commands {
        CommandResult run(List<String> command, Duration limit)
                throws IOException, InterruptedException;
    }

    /** Answers within about {@code limit}. {@link Probe.Alive} is always good: the caller knows. */
    static ProbeResult ask(Probe probe, Commands commands, Duration limit)
            throws InterruptedException {
        if (probe instanceof Probe.Tcp tcp) {
            return tcp(tcp.host(), tcp.port(), limit);
        }
        if (probe instanceof Probe.Http http) {
            return http(http.url(), limit);
        }
        if (probe instanceof Probe.Command command) {
            return command(command.command(), commands, limit);
        }
        return ProbeResult.GOOD;
    }

    /** Returns whether a TCP or HTTP probe succeeds. */
    public static boolean answers(Probe probe, Duration limit) {
        return probe instanceof Probe.Tcp tcp
                ? tcp(tcp.host(), tcp.port(), limit).good()
                : probe instanceof Probe.Http http && http(http.url(), limit).good();
    }

    private static ProbeResult tcp(String host, int port, Duration limit) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(NAMES.find(host, limit), port), millis(limit));
            return ProbeResult.GOOD;
        } catch (IOException e) {
            return ProbeResult.bad(Phrase.of("heard.tcp", host + ":" + port, Trouble.describe(e)));
        }
    }

    /**
     * By hand, as the JDK's clients either let a trickling answer pass their time limit or own
     * threads that cannot be ended.
     */
    private static ProbeResult http(String url, Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        try (Socket socket = new Socket()) {
            URI uri = URI.create(url);
            int port = uri.getPort() < 0 ? 80 : uri.getPort();
            InetAddress address = NAMES.find(uri.getHost(), limit);
            socket.connect(new InetSocketAddress(address, port), millis(limit));
            socket.getOutputStream().write(request(uri, port).getBytes(US_ASCII));
            String line = statusLine(socket, deadline);
            Matcher status = STATUS.matcher(line);
            if (!status.matches()) {
                return ProbeResult.bad(Phrase.of("heard.http-strange", url));
            }
            int code = Integer.parseInt(status.group(1));
            return code >= 200 && code <= 399
                    ? ProbeResult.GOOD
                    : ProbeResult.bad(Phrase.of("heard.http-status", url, code));
        } catch (IOException | IllegalArgumentException e) {
            return ProbeResult.bad(Phrase.of("heard.http", url, Trouble.describe(e)));
        }
    }

    private static String request(URI uri, int port) {
        String path =
                uri.getRawPath() == null || uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return "GET "
                + path
                + query
                + " HTTP/1.1\r\nHost: "
                + uri.getHost()
                + ":"
                + port
                + "\r\nUser-Agent: understudy-probe\r\nConnection: close\r\n\r\n";
    }

    private static String statusLine(Socket socket, long deadline) throws IOException {
        StringBuilder line = new StringBuilder();
        InputStream in = socket.getInputStream();
        while (line.length() < LONGEST_STATUS_LINE) {
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                throw new SocketTimeoutException("no complete answer in time");
            }
            socket.setSoTimeout((int) Math.min(left, Integer.MAX_VALUE));
            int next = in.read();
            if (next < 0 || next == '\n') {
                break;
            }
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }

    private static ProbeResult command(List<String> command, Commands commands, Duration limit)
            throws InterruptedException {
        try {
            CommandResult result = commands.run(command, limit);
            if (result.succeeded()) {
                return ProbeResult.GOOD;
            }
            String program = command.get(0);
            String said = result.lastLine();
            if (result.timedOut()) {
                long millis = limit.toMillis();
                return ProbeResult.bad(
                        said.isEmpty()
                                ? Phrase.of("heard.command-late", program, millis)
                                : Phrase.of("heard.command-late-said", program, millis, said));
            }
            return ProbeResult.bad(
                    said.isEmpty()
                            ? Phrase.of("heard.command-status", program, result.status())
                            : Phrase.of(
                                    "heard.command-status-said", program, result.status(), said));
        } catch (IOException e) {
            return ProbeResult.bad(Phrase.cause(e));
        }
    }

    private static int millis(Duration limit) {
        return (int) Math.max(1, limit.toMillis());
    }
}
