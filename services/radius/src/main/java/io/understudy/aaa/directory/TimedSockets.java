package io.understudy.aaa.directory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;

/**
 * Connections that are cut when their time is up: one limit then holds for handshake, questions and
 * answers together, however slowly a server lets them drip.
 */
final class TimedSockets extends SocketFactory {

    private static final System.Logger LOG = System.getLogger(TimedSockets.class.getName());

    private final Duration limit;
    private final String host;
    private final Optional<SSLSocketFactory> tls;

    /**
     * @param host as the settings name it
     * @param tls empty for a connection that begins in the open
     */
    TimedSockets(Duration limit, String host, Optional<SSLSocketFactory> tls) {
        this.limit = limit;
        this.host = host;
        this.tls = tls;
    }

    @Override
    public Socket createSocket(InetAddress address, int port) throws IOException {
        Socket plain = new Socket();
        CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> cut(plain));
        plain.connect(new InetSocketAddress(address, port));
        return tls.isPresent() ? tls.get().createSocket(plain, host, port, true) : plain;
    }

    private static void cut(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a connection to the directory did not close", e);
        }
    }

    @Override
    public Socket createSocket(String name, int port) throws IOException {
        return createSocket(InetAddress.getByName(name), port);
    }

    @Override
    public Socket createSocket(String name, int port, InetAddress from, int fromPort)
            throws IOException {
        return createSocket(name, port);
    }

    @Override
    public Socket createSocket(InetAddress address, int port, InetAddress from, int fromPort)
            throws IOException {
        return createSocket(address, port);
    }
}
