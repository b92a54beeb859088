package io.understudy.ejb;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Takes mail on loopback as a server does that lets everybody in. */
public final class MailServer implements AutoCloseable {

    private final ServerSocket door = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final boolean drips;
    private volatile String gone = "nobody";

    /**
     * @param drips whether it greets for ever, a line each second
     */
    public MailServer(boolean drips) throws IOException {
        this.drips = drips;
        Thread thread = new Thread(this::listen, "mail server");
        thread.setDaemon(true);
        thread.start();
    }

    public int port() {
        return door.getLocalPort();
    }

    List<String> messages() {
        return messages;
    }

    List<String> commands() {
        return commands;
    }

    /** Refuses this receiver from now on. */
    void refuse(String receiver) {
        gone = receiver;
    }

    private void listen() {
        while (!door.isClosed()) {
            try (Socket client = door.accept()) {
                serve(client);
            } catch (IOException | InterruptedException ended) {
                // The client left, or the test is over.
                continue;
            }
        }
    }

    private void serve(Socket client) throws IOException, InterruptedException {
        OutputStream out = client.getOutputStream();
        while (drips) {
            say(out, "220-wait");
            Thread.sleep(1000);
        }
        say(out, "220 ready");
        BufferedReader in =
                new BufferedReader(
                        new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            commands.add(line);
            if (line.startsWith("EHLO")) {
                say(out, "250-here\r\n250 AUTH PLAIN");
            } else if (line.startsWith("AUTH")) {
                say(out, "235 welcome");
            } else if (line.contains(gone)) {
                say(out, "550 nobody here");
            } else if (line.equals("DATA")) {
                say(out, "354 go on");
                messages.add(message(in));
                say(out, "250 taken");
            } else if (line.equals("QUIT")) {
                say(out, "221 bye");
                return;
            } else {
                say(out, "250 yes");
            }
        }
    }

    private static String message(BufferedReader in) throws IOException {
        StringBuilder message = new StringBuilder();
        for (String line = in.readLine(); !".".equals(line); line = in.readLine()) {
            message.append(line).append("\r\n");
        }
        return message.toString();
    }

    private static void say(OutputStream out, String line) throws IOException {
        out.write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    @Override
    public void close() throws IOException {
        door.close();
    }
}
