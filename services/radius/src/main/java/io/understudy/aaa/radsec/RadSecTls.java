package io.understudy.aaa.radsec;

import io.understudy.aaa.certificate.PublishedCrls;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;

/**
 * Performs mutually authenticated TLS handshakes, and closes connections whose peer is revoked
 * later. A handshake blocks for ten seconds at most.
 */
public final class RadSecTls {

    private static final System.Logger LOG = System.getLogger(RadSecTls.class.getName());
    private static final long HANDSHAKE_SECONDS = 10;
    private static final int DNS_NAME = 2;

    /** Without a change of the files, only the expiry of a CRL or certificate can matter. */
    private static final Duration REVIEW_INTERVAL = Duration.ofMinutes(1);

    private final RadSecCertificates certificates;
    private final RadSecRevocation revocation;
    private final Clock clock;
    private final Map<Socket, List<X509Certificate>> peers = new ConcurrentHashMap<>();
    private final List<String> clientNames;
    private final PinnedNames pinned;
    private Instant reviewed = Instant.EPOCH;

    /**
     * @throws IOException if a certificate or the key is unusable; the message names the setting
     */
    public RadSecTls(
            RadSecSettings settings, Optional<PublishedCrls> crls, Path namesFile, Clock clock)
            throws IOException {
        this.pinned = new PinnedNames(namesFile);
        this.certificates = new RadSecCertificates(settings);
        this.revocation = new RadSecRevocation(settings, crls, clock);
        this.clock = clock;
        this.clientNames = settings.clientNames();
    }

    /** Secures a connection to a server, whose certificate must be valid for the name. */
    public RadSecStream connect(Socket socket, String name) throws IOException {
        SSLSocket tls =
                (SSLSocket)
                        certificates
                                .current()
                                .getSocketFactory()
                                .createSocket(socket, name, socket.getPort(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        handshake(socket, tls);
        // FreeRADIUS offers session tickets that it cannot resume with its default settings.
        tls.getSession().invalidate();
        return open(socket, tls, false);
    }

    /** Secures a client's connection. */
    RadSecStream accept(Socket socket) throws IOException {
        SSLSocket tls =
                (SSLSocket)
                        certificates.current().getSocketFactory().createSocket(socket, null, true);
        tls.setNeedClientAuth(true);
        handshake(socket, tls);
        List<String> names = names((X509Certificate) tls.getSession().getPeerCertificates()[0]);
        if (!clientNames.isEmpty() && Collections.disjoint(clientNames, names)) {
            throw new SSLPeerUnverifiedException(
                    "its certificate is for "
                            + names
                            + ", which is not in "
                            + RadiusKeys.RADSEC_CLIENTS);
        }
        return open(socket, tls, clientNames.isEmpty());
    }

    /** The peer is registered before it is checked, so that it cannot miss a new CRL. */
    private RadSecStream open(Socket socket, SSLSocket tls, boolean pinName) throws IOException {
        List<X509Certificate> chain =
                Stream.of(tls.getSession().getPeerCertificates())
                        .map(X509Certificate.class::cast)
                        .toList();
        peers.put(socket, chain);
        Optional<String> problem = revocation.problemOf(chain);
        if (problem.isPresent()) {
            peers.remove(socket);
            throw new SSLPeerUnverifiedException(problem.get());
        }
        if (pinName) {
            pinned.require(socket.getInetAddress(), names(chain.get(0)));
        }
        return new RadSecStream(socket, tls);
    }

    /** Follows the CRL files, and closes the connections that they forbid. Call it every second. */
    public synchronized void reviewConnections() {
        boolean changed = revocation.reload();
        peers.keySet().removeIf(Socket::isClosed);
        Instant now = clock.instant();
        if (!changed && Duration.between(reviewed, now).abs().compareTo(REVIEW_INTERVAL) < 0) {
            return;
        }
        reviewed = now;
        Map<List<X509Certificate>, Optional<String>> problems = new HashMap<>();
        peers.forEach(
                (socket, chain) ->
                        problems.computeIfAbsent(chain, revocation::problemOf)
                                .ifPresent(problem -> disconnect(socket, problem)));
    }

    private static void disconnect(Socket socket, String problem) {
        LOG.log(
                System.Logger.Level.WARNING,
                "RadSec: {0} is disconnected: {1}",
                socket.getInetAddress().getHostAddress(),
                problem.replaceAll("\\p{Cntrl}", " "));
        ResourceStack.closeQuietly(socket);
    }

    private static void handshake(Socket socket, SSLSocket tls) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        tls.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        done.orTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .exceptionally(
                        timeout -> {
                            ResourceStack.closeQuietly(socket);
                            return false;
                        });
        try {
            tls.startHandshake();
        } finally {
            done.complete(true);
        }
    }

    /** Returns the DNS names of a certificate, or its common names if it has none. */
    private static List<String> names(X509Certificate certificate) throws IOException {
        List<Object> names = new ArrayList<>();
        try {
            Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.get(0).equals(DNS_NAME))
                    .forEach(name -> names.add(name.get(1)));
            if (names.isEmpty()) {
                new LdapName(certificate.getSubjectX500Principal().getName())
                        .getRdns().stream()
                                .filter(part -> part.getType().equals("CN"))
                                .forEach(part -> names.add(part.getValue()));
            }
        } catch (CertificateParsingException | InvalidNameException e) {
            throw new IOException("the names in its certificate are malformed", e);
        }
        return names.stream().map(name -> name.toString().toLowerCase(Locale.ROOT)).toList();
    }
}
