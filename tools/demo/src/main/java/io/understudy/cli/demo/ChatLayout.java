package io.understudy.cli.demo;

import io.understudy.cli.node.Distribution;
import io.understudy.pki.CertificateAuthority;
import io.understudy.pki.Pem;
import io.understudy.pki.PrivateKeys;
import io.understudy.pki.X509Certificates;
import io.understudy.presence.ejabberd.UploadDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The files and addresses of {@code demo --presence}. */
record ChatLayout(DemoLayout demo) {

    static final String DOMAIN = "chat.example.org";
    static final List<String> USERS = List.of("ann", "bob");

    private static final int LINK = 21;
    private static final int CLIENTS = 22;
    private static final int WEB = 43;

    Path file(String name) {
        return demo.directory().resolve("presence").resolve(name);
    }

    Path authority() {
        return file("authority.pem");
    }

    Path password(String user) {
        return file(user + ".password");
    }

    int port() {
        return demo.portBase() + CLIENTS;
    }

    /** Writes the service's files, and adds it to the group file. Keys and passwords are kept. */
    void write(Distribution distribution, Clock clock) throws IOException {
        DemoLayout.writeKey(file("key"));
        for (String user : USERS) {
            DemoLayout.writeKey(password(user));
        }
        if (!Files.exists(authority())) {
            writeCertificate(clock.instant());
        }
        Files.write(
                file("presence.properties"),
                List.of(
                        "# Both nodes are on one host here: each listens on its own address, and the",
                        "# active one on the virtual address too.",
                        "presence.domain=" + DOMAIN,
                        "presence.certificate-file=chat.pem",
                        "presence.key-file=key",
                        "presence.address=${UNDERSTUDY_DATABASE_1_HOST}",
                        "presence.home-addresses="
                                + DemoLayout.INSTANCE
                                + "="
                                + demo.serviceAddress(),
                        "presence.port=" + port(),
                        "presence.link-port=" + (demo.portBase() + LINK),
                        "presence.web-port=" + (demo.portBase() + WEB)));
        List<String> group = new ArrayList<>(Files.readAllLines(demo.groupFile()));
        // The first start creates tables and compiles modules.
        group.set(group.indexOf("timers: fast"), "timers: { start-limit: 2m }");
        List<String> services =
                new ArrayList<>(
                        DemoLayout.partLines(
                                distribution, "presence", file("presence.properties")));
        services.add("      - { name: users, kind: users, delay: 15s }");
        group.addAll(group.indexOf("    databases:"), services);
        group.add("    files: [{ path: " + UploadDirectories.REPLICATED + " }]");
        Files.write(demo.groupFile(), group);
    }

    private void writeCertificate(Instant now) throws IOException {
        try {
            CertificateAuthority authority =
                    CertificateAuthority.create(
                            "Understudy demo chat CA", PrivateKeys.generate(), now);
            KeyPair keys = PrivateKeys.generate();
            X509Certificate issued =
                    authority.issue(DOMAIN, List.of(DOMAIN), keys.getPublic(), now);
            String root = Pem.encode(authority.certificate());
            Files.deleteIfExists(file("chat.pem"));
            DemoLayout.writePrivately(
                    file("chat.pem"), Pem.encode(keys) + Pem.encode(issued) + root);
            Files.writeString(authority(), root);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot issue a certificate for " + DOMAIN, e);
        }
    }

    /** Returns a trust manager that accepts only the demo's CA. */
    X509TrustManager trust() throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry(
                    DOMAIN, X509Certificates.read(Files.readAllBytes(authority())));
            TrustManagerFactory factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return (X509TrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + authority(), e);
        }
    }
}
