package io.understudy.ejb.presence;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.presence.bench.ChatSite;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** A WebSocket connection on which a test chooses each frame. */
final class WebSocketFrames implements AutoCloseable {

    static final int TEXT = 0x81;
    static final int FIRST = 0x01;
    static final int MIDDLE = 0x00;
    static final int LAST = 0x80;

    private static final int CLOSE = 0x88;

    private final Socket socket;
    private final DataInputStream in;

    WebSocketFrames(PresenceBench bench) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {bench.site.trust()}, null);
        socket =
                tls.getSocketFactory()
                        .createSocket(PresenceBench.address(PresenceBench.A), bench.webPort);
        socket.setSoTimeout(30_000);
        in = new DataInputStream(socket.getInputStream());
        String request =
                """
                GET /ws HTTP/1.1\r
                Host: %s\r
                Upgrade: websocket\r
                Connection: Upgrade\r
                Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r
                Sec-WebSocket-Version: 13\r
                Sec-WebSocket-Protocol: xmpp\r
                \r
                """;
        write(request.formatted(ChatSite.DOMAIN).getBytes(UTF_8));
        StringBuilder response = new StringBuilder();
        while (response.indexOf("\r\n\r\n") < 0) {
            response.append((char) in.readUnsignedByte());
        }
    }

    /** Returns a frame header whose mask leaves the payload as it is. */
    static byte[] header(int kind, long length) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(kind);
        if (length < 126) {
            out.write(0x80 | (int) length);
        } else if (length < 65_536) {
            out.write(0x80 | 126);
            out.writeShort((int) length);
        } else {
            out.write(0x80 | 127);
            out.writeLong(length);
        }
        out.writeInt(0);
        return bytes.toByteArray();
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    void send(int kind, String text) throws IOException {
        byte[] payload = text.getBytes(UTF_8);
        write(header(kind, payload.length));
        write(payload);
    }

    /** Returns the next message; for a close frame, "closed" and the status. */
    String next() throws IOException {
        int kind = in.readUnsignedByte();
        int length = in.readUnsignedByte();
        if (kind == CLOSE) {
            return "closed " + in.readUnsignedShort();
        }
        return new String(in.readNBytes(length == 126 ? in.readUnsignedShort() : length), UTF_8);
    }

    boolean isClosedByServer() throws IOException {
        return in.read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
