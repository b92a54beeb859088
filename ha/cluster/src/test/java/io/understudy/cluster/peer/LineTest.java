package io.understudy.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.node.NodeName;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class LineTest {

    @Test
    void onlyACallThatHadAllItsTimeOnALineEndsIt() throws IOException {
        long beforeHandshake = System.nanoTime();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
            Dialling.Connection connection =
                    new Dialling.Connection(
                            socket,
                            new DataInputStream(socket.getInputStream()),
                            new DataOutputStream(socket.getOutputStream()),
                            true);
            Line line = new Line(NodeName.of("beta"), connection, Thread::new, Runnable::run);
            CompletableFuture<Void> timedOut =
                    CompletableFuture.failedFuture(new TimeoutException());

            assertFalse(line.ask("/first", new byte[0], beforeHandshake, timedOut).isDone());
            assertTrue(line.isGood());

            assertFalse(line.ask("/second", new byte[0], System.nanoTime(), timedOut).isDone());
            assertFalse(line.isGood());
        }
    }
}
