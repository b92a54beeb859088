package io.understudy.host.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.address.WireReport;
import io.understudy.host.port.HostPorts;
import io.understudy.os.process.ProcessId;
import io.understudy.testsupport.PausableClock;
import io.understudy.testsupport.Timing;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With a real server process on the other end of the socket. */
class GuardSocketTest {

    private static final Duration LEASE = Duration.ofMillis(400);

    @TempDir private Path directory;
    private final PausableClock clock = new PausableClock();
    private Guard guard;
    private GuardSocket socket;
    private Process server;

    @BeforeEach
    void open() throws IOException {
        clock.pause();
        guard =
                new Guard(
                        clock,
                        () -> 0,
                        new Registry(directory.resolve("processes")),
                        HostPorts.open("test", clock));
        socket = new GuardSocket(guard, directory.resolve("guard.sock"), clock);
    }

    @AfterEach
    void close() {
        if (server != null) {
            server.destroyForcibly();
        }
        socket.close();
        guard.close();
    }

    @Test
    void killsTheChildWhenTheServerIsKilled() throws Exception {
        ProcessId child = startServer();
        server.destroyForcibly().waitFor();
        awaitEnd(child);
    }

    @Test
    void killsTheChildWhenTheServerHangsLongerThanTheLease() throws Exception {
        ProcessId child = startServer();
        long began = System.nanoTime();
        new ProcessBuilder("sh", "-c", "kill -STOP " + server.pid()).start().waitFor();
        clock.resume();
        awaitEnd(child);
        Timing.recordSince("guard kills the child of a hung server", began, Duration.ofSeconds(2));
        assertTrue(server.isAlive());
    }

    @Test
    void theChildLivesAsLongAsTheServerRenews() throws Exception {
        ProcessId child = startServer();
        for (int renewal = 0; renewal < 5; renewal++) {
            clock.advance(LEASE.dividedBy(2));
            assertEquals(child.pid(), renew());
            assertFalse(server.waitFor(200, TimeUnit.MILLISECONDS));
            assertTrue(child.isAlive());
        }
        clock.advance(LEASE.multipliedBy(2));
        awaitEnd(child);
    }

    /** Else a node whose server ends would wait for its guard for ever. */
    @Test
    @Timeout(20)
    void theNextServerIsGuardedWhateverWentWrongWithTheOneBefore() throws Exception {
        AtomicBoolean wrong = new AtomicBoolean(true);
        Path path = directory.resolve("another.sock");
        GuardSocket another =
                new GuardSocket(
                        guard,
                        path,
                        () -> {
                            if (wrong.getAndSet(false)) {
                                throw new IllegalStateException("broken by the test");
                            }
                            return System.nanoTime();
                        });
        try {
            try (SocketChannel first = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
                assertEquals("ready", lineOf(first));
                first.write(ByteBuffer.wrap("alive\n".getBytes(StandardCharsets.UTF_8)));
                assertEquals(null, lineOf(first), "the line is closed");
            }
            try (SocketChannel next = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
                assertEquals("ready", lineOf(next));
            }
        } finally {
            another.close();
        }
    }

    private static String lineOf(SocketChannel channel) throws IOException {
        return new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8)).readLine();
    }

    @Test
    void refusesWhatItDoesNotUnderstand() {
        String[] wrong = {
            "",
            "hello",
            "lease nms 2",
            "lease n/m 2 5",
            "lease nms 2 x",
            "lease nms 2 " + (System.nanoTime() + TimeUnit.HOURS.toNanos(2)),
            "child nms 1 2 sometimes",
            "child nms x 2 leased",
            "kind 1",
            "gone",
        };
        for (String line : wrong) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> socket.obey(line, System.nanoTime()),
                    line);
        }
    }

    @Test
    void reportsWhyItCannotRenew() {
        assertEquals("", WireReport.read(socket.obey("look", System.nanoTime())).renewals());
        socket.cannotRenew("port taken");
        assertEquals(
                "port taken", WireReport.read(socket.obey("look", System.nanoTime())).renewals());
    }

    private ProcessId startServer() throws IOException {
        server =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                FakeServer.class.getName(),
                                directory.resolve("guard.sock").toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        return ProcessId.of(renew()).orElseThrow();
    }

    /** Returns the child's number once the guard has the renewal. */
    private long renew() throws IOException {
        server.outputWriter().append(clock.getAsLong() + LEASE.toNanos() + "\n").flush();
        return Long.parseLong(server.inputReader().readLine());
    }

    private static void awaitEnd(ProcessId process) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (process.isAlive()) {
            assertTrue(System.nanoTime() - end < 0, process + " still lives");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }
}
