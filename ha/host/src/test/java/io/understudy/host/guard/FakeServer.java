package io.understudy.host.guard;

import io.understudy.os.process.ProcessId;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Speaks to the guard as the app server does: starts one child, and renews its lease to each
 * deadline that it reads from standard input. Prints the child's number after each renewal.
 */
public final class FakeServer {

    private FakeServer() {}

    /** Takes the socket's path. */
    public static void main(String[] arguments) throws IOException {
        Path socket = Path.of(arguments[0]);
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            BufferedReader answers =
                    new BufferedReader(
                            new InputStreamReader(
                                    Channels.newInputStream(channel), StandardCharsets.UTF_8));
            if (!"ready".equals(answers.readLine())) {
                throw new IOException("the guard is not ready");
            }
            BufferedReader deadlines =
                    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            String until = deadlines.readLine();
            send(channel, "lease nms 2 " + until);
            Process child = new ProcessBuilder("sleep", "100").start();
            ProcessId id = ProcessId.of(child.pid()).orElseThrow();
            send(channel, "child nms " + id.pid() + " " + id.startTicks() + " leased");
            for (; until != null; until = deadlines.readLine()) {
                send(channel, "lease nms 2 " + until);
                // The answer shows that the guard has read all before it.
                send(channel, "look");
                if (GuardSocket.VERSION.equals(answers.readLine())) {
                    answers.readLine();
                }
                System.out.println(id.pid());
            }
        }
    }

    private static void send(SocketChannel channel, String line) throws IOException {
        channel.write(ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8)));
    }
}
