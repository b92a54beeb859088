package io.understudy.aaa.radsec;

import io.understudy.aaa.certificate.CertificateFiles;
import io.understudy.aaa.settings.RadiusKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Loads the certificates for RadSec, and reloads them when their files change. */
final class RadSecCertificates {

    private static final System.Logger LOG = System.getLogger(RadSecCertificates.class.getName());

    private final RadSecSettings settings;
    private List<Long> modified;
    private SSLContext context;

    RadSecCertificates(RadSecSettings settings) throws IOException {
        this.settings = settings;
        this.modified = modified();
        this.context = load();
    }

    /** Returns the context of the last files that were usable. */
    synchronized SSLContext current() {
        List<Long> now = modified();
        if (!now.equals(modified)) {
            modified = now;
            try {
                context = load();
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "RadSec keeps its previous certificates: {0}",
                        e.getMessage());
            }
        }
        return context;
    }

    private List<Long> modified() {
        return Stream.of(settings.certificate(), settings.key(), settings.authorities())
                .map(file -> file.toFile().lastModified())
                .toList();
    }

    private SSLContext load() throws IOException {
        List<X509Certificate> chain =
                certificates(RadiusKeys.RADSEC_CERTIFICATE.key(), settings.certificate());
        try {
            char[] password = new char[0];
            KeyStore own = emptyStore();
            own.setKeyEntry(
                    "own", key(chain.get(0)), password, chain.toArray(X509Certificate[]::new));
            KeyManagerFactory keys =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, password);

            KeyStore trusted = emptyStore();
            for (X509Certificate ca :
                    certificates(RadiusKeys.RADSEC_CA.key(), settings.authorities())) {
                trusted.setCertificateEntry("ca" + trusted.size(), ca);
            }
            TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);

            SSLContext loaded = SSLContext.getInstance("TLS");
            loaded.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return loaded;
        } catch (GeneralSecurityException e) {
            throw unusable(
                    RadiusKeys.RADSEC_CERTIFICATE.key(),
                    settings.certificate(),
                    "a certificate followed by its chain",
                    e);
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private PrivateKey key(X509Certificate certificate) throws IOException {
        try {
            return CertificateFiles.key(Files.readAllBytes(settings.key()), certificate);
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(
                    RadiusKeys.RADSEC_KEY.key(),
                    settings.key(),
                    "the certificate's key as PEM, without a password",
                    e);
        }
    }

    private static List<X509Certificate> certificates(String setting, Path file)
            throws IOException {
        try {
            return CertificateFiles.certificates(Files.readAllBytes(file));
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(setting, file, "certificates as PEM or DER", e);
        }
    }

    private static IOException unusable(
            String setting, Path file, String expected, Exception cause) {
        return new IOException(
                "%s: %s must contain %s (%s)"
                        .formatted(
                                setting,
                                file,
                                expected,
                                Files.isReadable(file)
                                        ? cause.getMessage()
                                        : "it is missing or unreadable"),
                cause);
    }
}
