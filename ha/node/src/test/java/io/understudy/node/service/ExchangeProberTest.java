package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Checked;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The generic probe. The presets are tested against their servers, in ServerProfilesIT. */
class ExchangeProberTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private static Checked<List<GroupConfiguration>> read(String probe) {
        return YamlDocument.groups(
                "{group: g, nodes: [a, b], instances: [{name: i, services: [{name: s, kind: probe, probe: %s}]}]}"
                        .formatted(probe),
                ValidationContext.unknown());
    }

    private static Optional<String> failure(String probe, Duration limit)
            throws InterruptedException {
        GroupConfiguration group = read(probe).orThrow().get(0);
        assertEquals(
                List.of(group),
                YamlDocument.groups(
                                YamlDocument.write(GroupFile.toTree(group)),
                                ValidationContext.unknown())
                        .orThrow());
        return ServiceProber.failure(group.instances().get(0).services().get(0).probe(), limit)
                .map(Phrase::key);
    }

    @Test
    void aServerThatOnlyAcceptsConnectionsFails() throws Exception {
        try (ServerSocket hung = new ServerSocket(0, 10, LOOPBACK)) {
            String target = "tcp: '127.0.0.1:" + hung.getLocalPort() + "'";

            assertEquals(Optional.empty(), failure("{" + target + "}", LONG));
            assertEquals(
                    Optional.of("heard.probe-silent"),
                    failure("{" + target + ", send: hello}", Duration.ofMillis(200)));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '#',
            value = {"'\\xff\\r\\n欢迎' | ", "\"\\r\\n欢\" | ", "'\\xfe' | heard.wrong-answer"})
    void anEchoedDatagramMustContainTheExpectedBytes(String expect, String failure)
            throws Exception {
        try (DatagramSocket echo = new DatagramSocket(0, LOOPBACK)) {
            CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> echoOnce(echo));

            assertEquals(
                    Optional.ofNullable(failure),
                    failure(
                            "{udp: '127.0.0.1:%d', send: '\\x00\\xff\\r\\n欢迎', expect: %s}"
                                    .formatted(echo.getLocalPort(), expect),
                            LONG));
            answered.join();
        }
    }

    private static void echoOnce(DatagramSocket socket) {
        try {
            DatagramPacket packet = new DatagramPacket(new byte[100], 100);
            socket.receive(packet);
            socket.send(packet);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{udp: 'a:1'}",
                "{udp: 'a:1', preset: smtp}",
                "{tcp: 'a:1', preset: smtp, send: x}",
                "{tcp: 'a:1', preset: pop}",
                "{tcp: 'a:1', send: '\\d'}",
                "{tcp: 'a:1', expect: '\\x1'}",
                "{http: 'http://a/', send: x}",
                "{tcp: 'a:1', udp: 'a:1', send: x}",
                "{preset: dns}"
            })
    void aProbeThatCannotWorkIsRefused(String probe) {
        assertFalse(read(probe).isGood());
    }
}
