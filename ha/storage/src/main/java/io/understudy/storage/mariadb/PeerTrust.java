package io.understudy.storage.mariadb;

import io.understudy.pki.Pem;
import io.understudy.pki.PemBlock;
import io.understudy.pki.X509Certificates;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.replica.SeedSource;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The certificate by which the other node's server is verified. That node sends it over the
 * members' channel: the server's own if it is self-signed, or else its root CA's.
 */
final class PeerTrust {

    private final CopyDirectory directory;
    private final SeedSource peer;

    PeerTrust(CopyDirectory directory, SeedSource peer) {
        this.directory = directory;
        this.peer = peer;
    }

    private Path file() {
        return directory.settings().resolve("peer-ca.pem");
    }

    /** Returns the file, asking the other node only if there is none. */
    Optional<Path> current() throws SQLException {
        return file().toFile().length() > 0 ? Optional.of(file()) : refresh();
    }

    /** Asks the other node. Empty while that runs the previous release, which cannot tell. */
    Optional<Path> refresh() throws SQLException {
        try {
            Optional<String> pem = peer.rootCertificate();
            synchronized (this) {
                if (pem.isEmpty()) {
                    Files.deleteIfExists(file());
                    return Optional.empty();
                }
                directory.replace(
                        file(), pem.get().getBytes(StandardCharsets.US_ASCII), "rw-r--r--");
            }
            return Optional.of(file());
        } catch (IOException e) {
            throw new SQLException(e.getMessage(), "08001", e);
        }
    }

    /** Returns the root of a running server's certificate, from its files or the host's CAs. */
    static String rootOf(Connections server, Path data) throws IOException, SQLException {
        Map<String, String> files =
                server.rows(
                                Connections.USUAL_LIMIT,
                                "SELECT @@ssl_cert cert, coalesce(@@ssl_ca, '') ca")
                        .get(0);
        try {
            List<X509Certificate> known = new ArrayList<>(read(data.resolve(files.get("cert"))));
            if (!files.get("ca").isEmpty()) {
                known.addAll(read(data.resolve(files.get("ca"))));
            }
            Optional<X509Certificate> root = root(known);
            if (root.isEmpty()) {
                TrustManagerFactory host = TrustManagerFactory.getInstance("PKIX");
                host.init((KeyStore) null);
                known.addAll(
                        List.of(
                                ((X509TrustManager) host.getTrustManagers()[0])
                                        .getAcceptedIssuers()));
                root = root(known);
            }
            return Pem.encode(
                    root.orElseThrow(
                            () ->
                                    new PhrasedIOException(
                                            "storage.no-root-certificate", files.get("cert"))));
        } catch (GeneralSecurityException e) {
            throw new IOException(files.get("cert") + ": " + e.getMessage(), e);
        }
    }

    private static List<X509Certificate> read(Path file)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>();
        for (PemBlock block :
                PemBlock.findAll(Files.readString(file, StandardCharsets.ISO_8859_1))) {
            if (block.label().equals("CERTIFICATE")) {
                found.add(X509Certificates.read(block.der()));
            }
        }
        return found;
    }

    /** Follows the issuers from the first certificate to one that has signed itself. */
    private static Optional<X509Certificate> root(List<X509Certificate> known) {
        Optional<X509Certificate> at = known.stream().findFirst();
        for (int step = 0; step < known.size() && at.isPresent(); step++) {
            X509Certificate certificate = at.get();
            if (isIssuer(certificate, certificate)) {
                return at;
            }
            at =
                    known.stream()
                            .filter(one -> isIssuer(one, certificate))
                            .max(Comparator.comparing(one -> isIssuer(one, one)));
        }
        return Optional.empty();
    }

    private static boolean isIssuer(X509Certificate issuer, X509Certificate certificate) {
        return issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }
}
