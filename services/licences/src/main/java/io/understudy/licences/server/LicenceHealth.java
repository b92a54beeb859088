package io.understudy.licences.server;

import com.sun.net.httpserver.HttpHandler;
import io.understudy.licences.name.ShownCertificate;
import io.understudy.licences.product.ProductPorts;
import io.understudy.part.health.Health;
import io.understudy.part.health.PortProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** Checks that the products' port answers an HTTPS request with this node's certificate. */
final class LicenceHealth {

    private static final Duration TIMEOUT = Duration.ofMillis(2500);
    private static final byte[] REQUEST =
            "GET /v1/ HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII);
    private static final String RESPONSE = "HTTP/1.1";

    private final int port;
    private final Supplier<List<InetAddress>> targets;
    private final ShownCertificate certificate;
    private final AtomicLong requests = new AtomicLong();
    private String trustedAlias = "";
    private SSLSocketFactory sockets;

    LicenceHealth(int port, Supplier<List<InetAddress>> targets, ShownCertificate certificate) {
        this.port = port;
        this.targets = targets;
        this.certificate = certificate;
    }

    /** Wraps the products' handler, so that a busy server is not taken for a hung one. */
    HttpHandler counting(HttpHandler handler) {
        return exchange -> {
            handler.handle(exchange);
            requests.incrementAndGet();
        };
    }

    /**
     * Sends the request. While {@code crowded} grows, clients hold the threads and the server is
     * not hung.
     */
    Health check(LongSupplier crowded) {
        if (certificate.getServerAliases("EC", null).length == 0) {
            return Health.of(Health.Status.WAITING, "heard.health-no-data");
        }
        long before = requests.get() + crowded.getAsLong();
        Optional<InetSocketAddress> silent =
                PortProbe.findSilent(targets, port, TIMEOUT, this::send);
        if (silent.isPresent() && ProductPorts.isFull()) {
            // Anyone can hold connections open, so this must not restart or move the service.
            return Health.of(Health.Status.DEGRADED, "traffic.port-full", port);
        }
        return silent.isEmpty() || requests.get() + crowded.getAsLong() != before
                ? Health.HEALTHY
                : PortProbe.noAnswer(Health.Status.HUNG, silent.get());
    }

    private void send(InetSocketAddress target, Duration timeout) throws IOException {
        try (Socket plain = new Socket()) {
            plain.setTcpNoDelay(true);
            plain.connect(target, (int) timeout.toMillis());
            plain.setSoTimeout((int) timeout.toMillis());
            // Only the plain socket is closed: closing the TLS one would wait for a silent server.
            Socket tls = sockets().createSocket(plain, target.getHostString(), port, false);
            tls.getOutputStream().write(REQUEST);
            String response =
                    new String(tls.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            if (!response.startsWith(RESPONSE)) {
                throw new IOException("no HTTP response");
            }
        }
    }

    /** Returns sockets that trust exactly the certificate that this node presents now. */
    private SSLSocketFactory sockets() throws IOException {
        String alias = certificate.getServerAliases("EC", null)[0];
        if (!alias.equals(trustedAlias)) {
            try {
                X509Certificate own = certificate.getCertificateChain(alias)[0];
                KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
                trusted.load(null, null);
                trusted.setCertificateEntry(alias, own);
                TrustManagerFactory trust =
                        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                trust.init(trusted);
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(null, trust.getTrustManagers(), null);
                sockets = context.getSocketFactory();
                trustedAlias = alias;
            } catch (GeneralSecurityException e) {
                throw new IOException("the server's own certificate cannot be used", e);
            }
        }
        return sockets;
    }
}
