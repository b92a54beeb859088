package io.understudy.presence.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.UUID;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Assumptions;

/**
 * The files of a site that chats: a certificate for its domain, the key of the link, and the
 * settings.
 */
public final class ChatSite {

    public static final String DOMAIN = "chat.example.org";

    /** Of all users in tests. */
    public static final String PASSWORD = "a password of tests";

    /** Selects the ejabberd that {@code bin/install-test-tools --slow} unpacks. */
    public static final String NEWER_EJABBERD =
            "presence.ejabberd-prefix=/opt/understudy-test-tools/ejabberd/usr\n";

    private final Path directory;

    /** Makes certificate and key, unless they are there; a test without ejabberd is skipped. */
    public ChatSite(Path directory) throws IOException, InterruptedException {
        Assumptions.assumeTrue(
                Files.exists(Path.of("/usr/share/ejabberd/sql/pg.sql")),
                "this host has no ejabberd");
        this.directory = Files.createDirectories(directory);
        if (!Files.exists(authority())) {
            make();
        }
    }

    private void make() throws IOException, InterruptedException {
        String openssl =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=%s"
                        + " -addext subjectAltName=DNS:%<s -keyout key.pem -out authority.pem";
        Process making =
                new ProcessBuilder(openssl.formatted(DOMAIN).split(" ", -1))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        String said = new String(making.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, making.waitFor(), said);
        Files.writeString(
                directory.resolve("chat.pem"),
                Files.readString(directory.resolve("key.pem")) + Files.readString(authority()));
        Files.writeString(directory.resolve("presence.key"), UUID.randomUUID().toString());
    }

    /** Returns the certificate by which clients trust the servers. */
    public Path authority() {
        return directory.resolve("authority.pem");
    }

    /** Writes the presence service's file with more lines, and returns it. */
    public Path settings(String more) throws IOException {
        return Files.writeString(
                directory.resolve("presence.properties"),
                "presence.domain="
                        + DOMAIN
                        + "\npresence.certificate-file=chat.pem\npresence.key-file=presence.key\n"
                        + (more.contains("contact-group")
                                ? ""
                                : "presence.default-contact-group=none\n")
                        + more);
    }

    /** Returns what trusts the servers, and nothing else. */
    public X509TrustManager trust() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream pem = Files.newInputStream(authority())) {
            store.setCertificateEntry(
                    DOMAIN, CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory factory =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }
}
