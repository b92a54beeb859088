package io.understudy.aaa.tacacs;

import io.understudy.aaa.packet.MalformedPacketException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A device that lets administrators in and asks for each command, as RFC 8907 says. */
public final class TacacsClient {

    private final int port;
    private final byte[] secret;
    private final Random random;

    public TacacsClient(int port, String secret, Random random) {
        this.port = port;
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
        this.random = random;
    }

    /** Returns whether a password opens. */
    public boolean logIn(String user, String password) throws Exception {
        return exchange(TacacsPacket.LOGIN, 0, start(2, 1, 1, user, password))[0][0]
                == LoginReply.PASS;
    }

    /** Returns whether a user may type a command. */
    public boolean mayType(String user, String command) throws Exception {
        return exchange(TacacsPacket.RIGHTS, 0, rights(user, "service=shell", "cmd=" + command))[0][
                        0]
                == AdminRequest.ALLOWED;
    }

    /** Returns the answer to a login: pass, fail or error. */
    public String answerToLogin(String user, String password) throws Exception {
        int status = exchange(TacacsPacket.LOGIN, 0, start(2, 1, 1, user, password))[0][0];
        return word(status, LoginReply.PASS, LoginReply.FAIL, LoginReply.ERROR);
    }

    /** Returns the answer to a command: pass, fail or error. */
    public String answerToCommand(String user, String command) throws Exception {
        byte[] wish = rights(user, "service=shell", "cmd=" + command);
        int status = exchange(TacacsPacket.RIGHTS, 0, wish)[0][0];
        return word(status, AdminRequest.ALLOWED, AdminRequest.REFUSED, AdminRequest.UNDECIDED);
    }

    private static String word(int status, int pass, int fail, int error) {
        return Map.of(pass, "pass", fail, "fail", error, "error").get(status);
    }

    /** Returns the bodies of the answers to what is sent in one exchange. */
    byte[][] exchange(int type, int flags, byte[]... bodies)
            throws IOException, MalformedPacketException {
        byte[][] answers = new byte[bodies.length][];
        int session = random.nextInt();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            InputStream in = socket.getInputStream();
            for (int i = 0; i < bodies.length; i++) {
                TacacsPacket packet =
                        new TacacsPacket(0xc0, type, 2 * i + 1, flags, session, bodies[i]);
                socket.getOutputStream().write(packet.bytes(secret));
                TacacsPacket answer = TacacsPacket.read(in, secret);
                if (answer == null) {
                    return answers;
                }
                if (answer.session() != session || answer.sequence() != 2 * i + 2) {
                    throw new IOException("this is the answer to something else");
                }
                answers[i] = answer.body();
            }
        }
        return answers;
    }

    static byte[] start(int method, int service, int level, String user, String password) {
        return body(
                new int[] {1, level, method, service},
                List.of(user, "tty1", "10.0.0.99", password),
                List.of());
    }

    static byte[] typed(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(5 + bytes.length)
                .putShort((short) bytes.length)
                .putShort((short) 0)
                .put((byte) 0)
                .put(bytes)
                .array();
    }

    static byte[] rights(String user, String... arguments) {
        return body(
                new int[] {6, 15, 1, 1}, List.of(user, "tty1", "10.0.0.99"), List.of(arguments));
    }

    static byte[] done(int flags, String user, String... arguments) {
        return body(
                new int[] {flags, 6, 15, 1, 1},
                List.of(user, "tty1", "10.0.0.99"),
                List.of(arguments));
    }

    private static byte[] body(int[] numbers, List<String> texts, List<String> arguments) {
        ByteBuffer body = ByteBuffer.allocate(10_000);
        for (int number : numbers) {
            body.put((byte) number);
        }
        texts.forEach(t -> body.put((byte) t.length()));
        if (texts.size() == 3) {
            body.put((byte) arguments.size());
        }
        arguments.forEach(a -> body.put((byte) a.length()));
        texts.forEach(t -> body.put(t.getBytes(StandardCharsets.UTF_8)));
        arguments.forEach(a -> body.put(a.getBytes(StandardCharsets.UTF_8)));
        byte[] bytes = new byte[body.position()];
        body.rewind().get(bytes);
        return bytes;
    }
}
