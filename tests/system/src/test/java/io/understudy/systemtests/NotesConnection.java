package io.understudy.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A connection to applications/notes.pl. An interrupt ends a wait for it. */
final class NotesConnection implements Closeable {

    static final int PORT = 8099;

    /** The lines of an answer, and the host that gave it. */
    record Answer(List<String> lines, String host) {}

    private final Socket socket;
    private final BufferedReader answers;

    /** Connects. The limit holds for each wait; zero is none. */
    NotesConnection(String address, Duration limit) throws IOException {
        socket = SocketChannel.open().socket();
        try {
            socket.connect(new InetSocketAddress(address, PORT), (int) limit.toMillis());
            socket.setSoTimeout((int) limit.toMillis());
            answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    Answer ask(String request) throws IOException {
        socket.getOutputStream().write((request + "\n").getBytes(UTF_8));
        List<String> lines = new ArrayList<>();
        for (String line = answers.readLine(); line != null; line = answers.readLine()) {
            if (Layout.NODES.contains(line)) {
                return new Answer(lines, line);
            }
            lines.add(line);
        }
        throw new EOFException("no answer to " + request);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
