package io.understudy.node.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.service.EscapedBytes;
import io.understudy.core.config.service.Probe;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Sends a request over TCP or UDP, and judges the answer. Texts have one character for each byte.
 */
final class ExchangeProber {

    private static final int LONGEST_ANSWER = 1 << 20;
    private static final int LONGEST_DATAGRAM = 65_535;
    private static final int SHOWN = 80;

    /** A query for the root's SOA record without recursion (RFC 1035, 4.1). */
    private static final String DNS_QUERY = hex("5553 0000 0001 0000 0000 0000 00 0006 0001");

    /**
     * One conversation.
     *
     * @param expect is searched in the answer
     * @param goodbye ends the session, so that the server logs no error
     */
    private record Dialogue(String send, Pattern expect, String goodbye) {

        Dialogue(String send, String expect, String goodbye) {
            this(send, Pattern.compile(expect, Pattern.DOTALL), goodbye);
        }
    }

    private ExchangeProber() {}

    /** A refusal of the anonymous client is an answer too. */
    private static Dialogue of(Probe.Preset preset, boolean udp) {
        return switch (preset) {
            case SMTP -> new Dialogue("", "(?m)^220 .*\\n", "QUIT\r\n");
            case IMAP -> new Dialogue("", "^\\* (OK|PREAUTH).*\\n", "a LOGOUT\r\n");
            case DNS ->
                    udp
                            ? new Dialogue(DNS_QUERY, "^US[\\x80-\\xff]", "")
                            : new Dialogue(
                                    "\0" + (char) DNS_QUERY.length() + DNS_QUERY,
                                    "^..US[\\x80-\\xff]",
                                    "");
            // An anonymous bind and an unbind (RFC 4511, 4.2).
            case LDAP ->
                    new Dialogue(
                            hex("300c 020101 6007 020103 0400 8000"),
                            "^0.{1,5}\\x02\\x01\\x01\\x61",
                            hex("3005 020102 4200"));
            case REDIS -> new Dialogue("PING\r\n", "^(\\+PONG|-NOAUTH|-NOPERM|-DENIED)", "");
            // CONNECT with a clean session and no client ID, and DISCONNECT (MQTT 3.1.1, 3.1).
            case MQTT ->
                    new Dialogue(
                            hex("100c 0004 4d515454 04 02 000a 0000"),
                            "^\\x20\\x02.[^\\x03]",
                            hex("e000"));
        };
    }

    private static String hex(String digits) {
        return new String(HexFormat.of().parseHex(digits.replace(" ", "")), ISO_8859_1);
    }

    private static String bytes(Optional<String> text) {
        return new String(EscapedBytes.parse(text.orElse("")).orElseThrow(), ISO_8859_1);
    }

    /** Blocks for at most {@code limit}. */
    static ProbeResult ask(Probe.Exchange probe, InetSocketAddress target, Duration limit) {
        Dialogue dialogue =
                probe.preset()
                        .map(preset -> of(preset, probe.udp()))
                        .orElseGet(
                                () ->
                                        new Dialogue(
                                                bytes(probe.send()),
                                                "(?=.)" + Pattern.quote(bytes(probe.expect())),
                                                ""));
        String name = IpAddress.beforePort(target.getHostString()) + ":" + target.getPort();
        StringBuilder answer = new StringBuilder();
        Phrase silence = Phrase.of("heard.closed");
        try {
            if (probe.udp()
                    ? overUdp(dialogue, target, limit, answer)
                    : overTcp(dialogue, target, limit, answer)) {
                return ProbeResult.GOOD;
            }
        } catch (IOException e) {
            silence = Trouble.describe(e);
        }
        return ProbeResult.bad(
                answer.isEmpty()
                        ? Phrase.of("heard.probe-silent", name, silence)
                        : Phrase.of(
                                "heard.wrong-answer",
                                name,
                                answer.substring(0, Math.min(SHOWN, answer.length()))
                                        .strip()
                                        .replaceAll("[^ -~]", ".")));
    }

    private static boolean overUdp(
            Dialogue dialogue, InetSocketAddress target, Duration limit, StringBuilder answer)
            throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            // As a client does, this ignores an answer from another address.
            socket.connect(target);
            socket.setSoTimeout(ServiceProber.millis(limit));
            byte[] request = dialogue.send().getBytes(ISO_8859_1);
            socket.send(new DatagramPacket(request, request.length));
            DatagramPacket reply = new DatagramPacket(new byte[LONGEST_DATAGRAM], LONGEST_DATAGRAM);
            socket.receive(reply);
            answer.append(new String(reply.getData(), 0, reply.getLength(), ISO_8859_1));
            return dialogue.expect().matcher(answer).find();
        }
    }

    private static boolean overTcp(
            Dialogue dialogue, InetSocketAddress target, Duration limit, StringBuilder answer)
            throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        try (Socket socket = new Socket()) {
            socket.connect(target, ServiceProber.millis(limit));
            socket.getOutputStream().write(dialogue.send().getBytes(ISO_8859_1));
            byte[] buffer = new byte[16 * 1024];
            while (!dialogue.expect().matcher(answer).find()) {
                ServiceProber.limitRead(socket, deadline);
                int length = socket.getInputStream().read(buffer);
                if (length < 0 || answer.length() > LONGEST_ANSWER) {
                    return false;
                }
                answer.append(new String(buffer, 0, length, ISO_8859_1));
            }
            if (!dialogue.goodbye().isEmpty()) {
                leave(socket, dialogue.goodbye(), deadline);
            }
            return true;
        }
    }

    private static void leave(Socket socket, String goodbye, long deadline) {
        try {
            socket.getOutputStream().write(goodbye.getBytes(ISO_8859_1));
            ServiceProber.limitRead(socket, deadline);
            // Closing before the server's last word would reset the connection.
            var unused = socket.getInputStream().read(new byte[1024]);
        } catch (IOException closedFirst) {
            // It has answered, and that is all that counts.
        }
    }
}
