package io.understudy.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Set-up looks at the host's clock, and asks a time server that this test plays on loopback. */
class HostClockTest {

    private static final int SYNCHRONISED = 0x24;

    @TempDir Path root;
    private final Terminal terminal = new Terminal(Map.of(), Locale.ENGLISH);
    private DatagramSocket server;
    private String address;

    @BeforeEach
    void listen() throws IOException {
        server = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"));
        address = "127.0.0.1:" + server.getLocalPort();
    }

    @AfterEach
    void close() {
        server.close();
    }

    /** Answers one question with a clock that is so many seconds ahead of the asker's. */
    private void answer(int flags, int stratum, long seconds) {
        CompletableFuture<Void> unused =
                CompletableFuture.runAsync(
                        () -> {
                            try {
                                DatagramPacket packet = new DatagramPacket(new byte[48], 48);
                                server.receive(packet);
                                ByteBuffer bytes = ByteBuffer.wrap(packet.getData());
                                long asked = bytes.getLong(40);
                                long own = asked + (seconds << 32);
                                bytes.put((byte) flags).put((byte) stratum);
                                bytes.putLong(24, asked).putLong(32, own).putLong(40, own);
                                server.send(packet);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
    }

    private int setup(String timeServer) {
        return terminal.run(
                "setup",
                "--yes",
                "--no-start",
                "--no-wait",
                "--name=alpha",
                "--address=127.0.0.1",
                "--other=beta@127.86.0.2",
                "--witness=third@127.86.0.3",
                "--directory=" + root.resolve("alpha"),
                "--time-server=" + timeServer);
    }

    @ParameterizedTest
    @CsvSource({"7290, 2 h 1 min behind", "-7290, 2 h 1 min ahead of"})
    void setupTellsHowFarTheClockIsOffAndTheLineThatMendsIt(long seconds, String told) {
        answer(SYNCHRONISED, 2, seconds);
        assertEquals(ExitCode.DONE, setup(address), terminal::err);
        assertTrue(terminal.out().contains("clock is " + told + " " + address), terminal.out());
        String line = "server 127.0.0.1 port " + server.getLocalPort() + " iburst";
        assertTrue(terminal.out().contains(line), terminal.out());
    }

    @ParameterizedTest
    @CsvSource({"0xE4, 2", "0x24, 0", "0x24, 16", "0x23, 2"})
    void anAnswerWithoutAGoodTimeIsRefusedAndNothingIsWritten(String flags, int stratum) {
        answer(Integer.decode(flags), stratum, 0);
        assertEquals(ExitCode.FAILED, setup(address));
        assertTrue(terminal.err().contains("its time is not reliable"), terminal.err());
        assertFalse(Files.exists(root.resolve("alpha")));
    }

    @Test
    void aSilentServerIsNotWaitedForEverAndNothingIsWritten() {
        assertEquals(ExitCode.UNREACHABLE, setup(address));
        assertTrue(terminal.err().contains(address + " does not respond"), terminal.err());
        assertFalse(Files.exists(root.resolve("alpha")));
    }

    @Test
    void aTimeServerIsANameOrAnAddress() {
        assertEquals(Optional.of(new TimeServer("a.example", 123)), TimeServer.parse("a.example"));
        assertEquals(Optional.of(new TimeServer("::1", 123)), TimeServer.parse("::1"));
        assertEquals(Optional.of(new TimeServer("::1", 1123)), TimeServer.parse("[::1]:1123"));
        for (String wrong : List.of("", "a b", "a:0", "a:65536", "ntp://a", "a\nb")) {
            assertEquals(Optional.empty(), TimeServer.parse(wrong), wrong);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "chronyd, runs on this host: chronyd",
        "systemd-timesyn, runs on this host: systemd-timesyncd",
        "sshd, No time service was found"
    })
    void withoutAServerTheHostsTimeServiceIsLookedFor(String process, String told)
            throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("7")).resolve("comm"), process + "\n");
        new HostClock(terminal.console(), root).tell(null);
        assertTrue(terminal.out().contains(told), terminal.out());
    }
}
