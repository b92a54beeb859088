package io.understudy.node.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.service.Probe;
import io.understudy.os.process.Command;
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
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a service whether it works. Every question blocks, at most for its limit. */
public final class ServiceProber {

    private static final Pattern STATUS = Pattern.compile("HTTP/\\d(?:\\.\\d)? (\\d{3}).*");
    private static final Pattern END_OF_HEADERS = Pattern.compile("\n\r?\n");
    private static final int LONGEST_STATUS_LINE = 512;
    private static final int LONGEST_ANSWER = 1 << 20;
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
        if (probe instanceof Probe.Exchange exchange) {
            return exchange(exchange, exchange.target().host(), limit);
        }
        if (probe instanceof Probe.Http http) {
            return http(http, Optional.empty(), limit);
        }
        if (probe instanceof Probe.Command command) {
            return command(command.command(), commands, limit);
        }
        return ProbeResult.GOOD;
    }

    /**
     * Returns whether a network probe succeeds at another address. The request keeps its host name.
     */
    public static boolean answersAt(Probe probe, String address, Duration limit) {
        if (probe instanceof Probe.Exchange exchange) {
            return exchange(exchange, address, limit).good();
        }
        return probe instanceof Probe.Tcp tcp
                ? tcp(address, tcp.port(), limit).good()
                : probe instanceof Probe.Http http
                        && http(http, Optional.of(address), limit).good();
    }

    /** Returns why a network or command probe fails for a service that is not protected yet. */
    public static Optional<Phrase> failure(Probe probe, Duration limit)
            throws InterruptedException {
        ProbeResult result = ask(probe, (command, most) -> Command.of(command).run(most), limit);
        return result.good() ? Optional.empty() : Optional.of(result.problem());
    }

    private static ProbeResult exchange(Probe.Exchange probe, String host, Duration limit) {
        try {
            return ExchangeProber.ask(
                    probe,
                    new InetSocketAddress(NAMES.find(host, limit), probe.target().port()),
                    limit);
        } catch (IOException e) {
            return ProbeResult.bad(Phrase.of("heard.probe-silent", host, Trouble.describe(e)));
        }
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
    private static ProbeResult http(Probe.Http probe, Optional<String> host, Duration limit) {
        String url = probe.url();
        long deadline = System.nanoTime() + limit.toNanos();
        try (Socket socket = new Socket()) {
            URI uri = URI.create(url);
            int port = uri.getPort() < 0 ? 80 : uri.getPort();
            InetAddress address = NAMES.find(host.orElse(uri.getHost()), limit);
            socket.connect(new InetSocketAddress(address, port), millis(limit));
            // HTTP/1.0 has no chunks, which could divide the expected text.
            String version = probe.expect().isPresent() ? "1.0" : "1.1";
            socket.getOutputStream().write(request(uri, port, version).getBytes(US_ASCII));
            String line = statusLine(socket, deadline);
            Matcher status = STATUS.matcher(line);
            if (!status.matches()) {
                return ProbeResult.bad(Phrase.of("heard.http-strange", url));
            }
            int code = Integer.parseInt(status.group(1));
            if (code < 200 || code > 399) {
                return ProbeResult.bad(Phrase.of("heard.http-status", url, code));
            }
            return probe.expect().isEmpty() || contains(socket, probe.expect().get(), deadline)
                    ? ProbeResult.GOOD
                    : ProbeResult.bad(
                            Phrase.of("heard.http-text", url, probe.expect().get(), code));
        } catch (IOException | IllegalArgumentException e) {
            return ProbeResult.bad(Phrase.of("heard.http", url, Trouble.describe(e)));
        }
    }

    private static String request(URI uri, int port, String version) {
        String path =
                uri.getRawPath() == null || uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return "GET "
                + path
                + query
                + " HTTP/"
                + version
                + "\r\nHost: "
                + uri.getHost()
                + ":"
                + port
                + "\r\nUser-Agent: understudy-probe\r\nConnection: close\r\n\r\n";
    }

    /** Searches the body, and not the headers, for a text in UTF-8. */
    private static boolean contains(Socket socket, String text, long deadline) throws IOException {
        String wanted = new String(text.getBytes(UTF_8), ISO_8859_1);
        StringBuilder answer = new StringBuilder("\n");
        byte[] buffer = new byte[16 * 1024];
        while (answer.length() < LONGEST_ANSWER) {
            limitRead(socket, deadline);
            int length = socket.getInputStream().read(buffer);
            if (length < 0) {
                break;
            }
            int searched = answer.length() - wanted.length();
            answer.append(new String(buffer, 0, length, ISO_8859_1));
            Matcher headers = END_OF_HEADERS.matcher(answer);
            if (headers.find() && answer.indexOf(wanted, Math.max(searched, headers.end())) >= 0) {
                return true;
            }
        }
        return false;
    }

    static void limitRead(Socket socket, long deadline) throws IOException {
        long left = (deadline - System.nanoTime()) / 1_000_000;
        if (left <= 0) {
            throw new SocketTimeoutException("no complete answer in time");
        }
        socket.setSoTimeout((int) Math.min(left, Integer.MAX_VALUE));
    }

    private static String statusLine(Socket socket, long deadline) throws IOException {
        StringBuilder line = new StringBuilder();
        InputStream in = socket.getInputStream();
        while (line.length() < LONGEST_STATUS_LINE) {
            limitRead(socket, deadline);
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

    static int millis(Duration limit) {
        return (int) Math.max(1, limit.toMillis());
    }
}
