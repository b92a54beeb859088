package io.understudy.cluster.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * The certificates that a port shows, whoever signed them. Nothing is sent there and nothing else
 * read, so they may be looked at before anybody decides whether to trust them.
 */
public final class ShownChain {

    private static final class Looking implements X509TrustManager {

        private List<X509Certificate> seen = List.of();

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            throw new UnsupportedOperationException("this end calls");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            seen = List.of(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    private ShownChain() {}

    /**
     * Returns the chain shown at an address, the server's own certificate first.
     *
     * @throws IOException if nothing answers there in time, or not by TLS
     */
    public static List<X509Certificate> at(InetSocketAddress address, Duration limit)
            throws IOException {
        Looking looking = new Looking();
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {looking}, null);
            int millis = (int) limit.toMillis();
            try (Socket plain = new Socket()) {
                plain.connect(address, millis);
                plain.setSoTimeout(millis);
                String host = address.getHostString();
                try (SSLSocket socket =
                        (SSLSocket)
                                context.getSocketFactory()
                                        .createSocket(plain, host, address.getPort(), true)) {
                    socket.startHandshake();
                    return looking.seen;
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }
}
