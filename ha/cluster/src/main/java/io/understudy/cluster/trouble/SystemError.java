package io.understudy.cluster.trouble;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Errors of the operating system that the JDK reports only as the text of strerror(3), which the C
 * library translates. The text in this process's locale is learned by causing the error once on a
 * private pipe, loopback socket or {@code /dev/full}.
 */
public enum SystemError {
    /** ECONNREFUSED. */
    CONNECTION_REFUSED("Connection refused"),
    /** ECONNRESET. */
    CONNECTION_RESET("Connection reset by peer"),
    /** EPIPE. */
    BROKEN_PIPE("Broken pipe"),
    /** ENOSPC. */
    NO_SPACE("No space left on device");

    private static final int CONNECT_MILLIS = 200;
    private static final Map<SystemError, String> LEARNED = new ConcurrentHashMap<>();

    private final String english;

    SystemError(String english) {
        this.english = english;
    }

    /** Returns whether {@code message} contains this error's text, in English or translated. */
    public boolean isIn(String message) {
        return message != null && (message.contains(english) || message.contains(text()));
    }

    /** Returns the text in this process's locale; the English one while it cannot be learned. */
    public String text() {
        String learned = LEARNED.computeIfAbsent(this, error -> error.learn().orElse(null));
        return learned == null ? english : learned;
    }

    private Optional<String> learn() {
        try {
            Optional<String> message =
                    switch (this) {
                        case CONNECTION_REFUSED -> connectToClosedPort();
                        case CONNECTION_RESET -> writeAfterReset();
                        case BROKEN_PIPE -> writeToClosedPipe();
                        case NO_SPACE -> writeToFullDevice();
                    };
            // The JDK may append the address or the failed call.
            return message.map(text -> text.split(": | \\(", 2)[0]).filter(text -> !text.isBlank());
        } catch (IOException e) {
            System.getLogger(SystemError.class.getName())
                    .log(System.Logger.Level.DEBUG, "cannot learn the text of " + this, e);
            return Optional.empty();
        }
    }

    private static Optional<String> connectToClosedPort() throws IOException {
        // Bound but not listening: the port is this process's own, and refuses.
        try (Socket closed = new Socket();
                Socket client = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            client.connect(closed.getLocalSocketAddress(), CONNECT_MILLIS);
            return Optional.empty();
        } catch (ConnectException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    private static Optional<String> writeAfterReset() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket()) {
            server.setSoTimeout(CONNECT_MILLIS);
            client.connect(server.getLocalSocketAddress(), CONNECT_MILLIS);
            try (Socket accepted = server.accept()) {
                accepted.setSoLinger(true, 0);
            }
            return failureOfWrite(client.getOutputStream());
        }
    }

    private static Optional<String> writeToClosedPipe() throws IOException {
        Pipe pipe = Pipe.open();
        try (OutputStream sink = Channels.newOutputStream(pipe.sink())) {
            pipe.source().close();
            return failureOfWrite(sink);
        }
    }

    private static Optional<String> writeToFullDevice() throws IOException {
        try (OutputStream full =
                Files.newOutputStream(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
            return failureOfWrite(full);
        }
    }

    private static Optional<String> failureOfWrite(OutputStream output) {
        try {
            output.write(0);
            return Optional.empty();
        } catch (IOException e) {
            // An interrupt closes a channel with an exception that has no message.
            return Optional.ofNullable(e.getMessage());
        }
    }
}
