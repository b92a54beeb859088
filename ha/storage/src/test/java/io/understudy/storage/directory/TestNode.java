package io.understudy.storage.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.files.ExcludePattern;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import java.io.FilterInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** One node's side of a replicated directory, on loopback TCP. Also runs as a process. */
final class TestNode implements AutoCloseable {

    static final String DIRECTORY = "site";

    final Path root;
    final ReplicatedFiles files;
    final List<String> setAside = new CopyOnWriteArrayList<>();
    final AtomicInteger endedConnections = new AtomicInteger();
    final AtomicLong receivedBytes = new AtomicLong();

    /** Runs on the sender's thread whenever it notes progress. */
    volatile Runnable onProgress = () -> {};

    volatile int peerPort;
    volatile Duration clockOffset = Duration.ZERO;

    private final ServerSocket server = new ServerSocket();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    TestNode(Path data, int port) throws IOException {
        root = Files.createDirectories(data.resolve(DIRECTORY));
        server.setReuseAddress(true);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        files =
                new ReplicatedFiles(
                        new FileContext(
                                InstanceName.of("web"),
                                data,
                                () ->
                                        Optional.of(
                                                wrap(
                                                        new Socket(
                                                                server.getInetAddress(),
                                                                peerPort))),
                                setAside::add,
                                new OffsetClock(),
                                System::nanoTime));
        exclude();
        start(this::listen);
    }

    void exclude(String... patterns) {
        List<ExcludePattern> parsed =
                Stream.of(patterns).map(text -> ExcludePattern.parse(text).orElseThrow()).toList();
        files.configure(
                List.of(new DirectoryConfiguration(DIRECTORY, Duration.ofSeconds(30), parsed)));
    }

    int port() {
        return server.getLocalPort();
    }

    private void listen() {
        try {
            while (true) {
                Socket socket = server.accept();
                start(() -> serve(socket));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket socket) {
        try (FileConnection connection = wrap(socket)) {
            files.accept(Handshake.read(connection.in()), connection);
        } catch (IOException ended) {
            // The sender connects again.
        }
        endedConnections.incrementAndGet();
    }

    private void start(Runnable work) {
        Thread thread = new Thread(work);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private FileConnection wrap(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        return new FileConnection(
                new FilterInputStream(socket.getInputStream()) {
                    @Override
                    public int read(byte[] bytes, int offset, int length) throws IOException {
                        int count = super.read(bytes, offset, length);
                        receivedBytes.addAndGet(Math.max(0, count));
                        return count;
                    }
                },
                socket.getOutputStream(),
                () -> {
                    try {
                        socket.close();
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                },
                () -> {
                    if (Thread.currentThread().getName().startsWith("understudy-files")) {
                        onProgress.run();
                    }
                    return System.nanoTime();
                });
    }

    @Override
    public void close() throws IOException {
        files.stop();
        server.close();
        for (Thread thread : threads) {
            try {
                thread.join(10_000);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private final class OffsetClock extends Clock {
        @Override
        public Instant instant() {
            return Instant.now().plus(clockOffset);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }

    /** Starts {@link #main} with a small heap. */
    static Process startProcess(Path data, int port, int peerPort, String role) throws IOException {
        return java(TestNode.class, data.toString(), "" + port, "" + peerPort, role)
                .redirectError(ProcessBuilder.Redirect.appendTo(Path.of(data + ".log").toFile()))
                .start();
    }

    static ProcessBuilder java(Class<?> main, String... arguments) {
        ProcessBuilder java =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName());
        java.command().addAll(List.of(arguments));
        return java;
    }

    /** Returns when the standby of a process has all its files. */
    static void sync(Process active) throws IOException {
        active.getOutputStream().write('\n');
        active.getOutputStream().flush();
        assertEquals("synced", active.inputReader().readLine());
    }

    /** Prints a line when it is ready, and another after each sync that standard input asks for. */
    public static void main(String[] arguments) throws Exception {
        try (TestNode node = new TestNode(Path.of(arguments[0]), Integer.parseInt(arguments[1]))) {
            node.peerPort = Integer.parseInt(arguments[2]);
            if (arguments[3].equals("active")) {
                node.files.serve(new Epoch(1));
            } else {
                node.files.follow(new Epoch(1));
            }
            System.out.println("ready");
            while (System.in.read() >= 0) {
                while (!node.files.flush(Duration.ofMinutes(10))) {
                    LockSupport.parkNanos(10_000_000);
                }
                System.out.println("synced");
            }
        }
    }
}
