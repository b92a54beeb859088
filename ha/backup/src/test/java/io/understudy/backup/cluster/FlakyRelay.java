package io.understudy.backup.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** Stands before an S3 server, and answers the first request of some connections with 503. */
final class FlakyRelay implements AutoCloseable {
    private static final Pattern PORT = Pattern.compile("(?<=127.0.0.1:)\\d+");

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final String direct;
    private final AtomicInteger failed = new AtomicInteger();
    private volatile int period = Integer.MAX_VALUE;

    /**
     * @param direct rclone's configuration for the server
     */
    FlakyRelay(String direct) throws IOException {
        this.direct = direct;
        Threads.start("relay", this::accept);
    }

    String configuration() {
        return PORT.matcher(direct).replaceFirst(Integer.toString(server.getLocalPort()));
    }

    void failEvery(int connections) {
        period = connections;
    }

    int failed() {
        return failed.get();
    }

    private void accept() {
        int port =
                Integer.parseInt(PORT.matcher(direct).results().findFirst().orElseThrow().group());
        try {
            for (int count = 1; ; count++) {
                Socket client = server.accept();
                if (count % period == 0) {
                    failed.incrementAndGet();
                    refuse(client);
                } else {
                    Socket real = new Socket(InetAddress.getLoopbackAddress(), port);
                    Threads.start("relay", () -> pass(client, real));
                    Threads.start("relay", () -> pass(real, client));
                }
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private static void refuse(Socket client) throws IOException {
        try (client) {
            if (client.getInputStream().read(new byte[8192]) > 0) {
                client.getOutputStream()
                        .write(
                                "HTTP/1.1 503 Slow Down\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                                        .getBytes(US_ASCII));
            }
        }
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other direction has ended.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
