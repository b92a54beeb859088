package io.understudy.storage.mirror.process;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;

/** A socket to put TLS on, which would otherwise make a system call for each record of 16 KiB. */
final class BufferedSocket extends Socket {

    /** The most that the JDK passes to one system call. */
    private static final int BUFFER_BYTES = 1 << 17;

    private Optional<InputStream> in = Optional.empty();
    private Optional<OutputStream> out = Optional.empty();

    /** Accepts such sockets. */
    static final class Listener extends ServerSocket {

        Listener() throws IOException {}

        @Override
        public Socket accept() throws IOException {
            Socket socket = new BufferedSocket();
            implAccept(socket);
            return socket;
        }
    }

    @Override
    public synchronized InputStream getInputStream() throws IOException {
        if (in.isEmpty()) {
            in = Optional.of(new BufferedInputStream(super.getInputStream(), BUFFER_BYTES));
        }
        return in.get();
    }

    @Override
    public synchronized OutputStream getOutputStream() throws IOException {
        if (out.isEmpty()) {
            out = Optional.of(new BufferedOutputStream(super.getOutputStream(), BUFFER_BYTES));
        }
        return out.get();
    }
}
