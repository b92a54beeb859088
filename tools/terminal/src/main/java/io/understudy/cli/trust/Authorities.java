package io.understudy.cli.trust;

import io.understudy.pki.Pem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The authorities that this user trusts: those of nodes whose data directory can be read, those
 * kept by {@code understudy access trust}, and those that every Java program trusts on this host.
 */
public final class Authorities {

    private final Set<X509Certificate> all;

    private Authorities(Set<X509Certificate> all) {
        this.all = all;
    }

    /** Returns the file in a data directory in which a node keeps its authority. */
    public static Path file(Path data) {
        return data.resolve("access").resolve("authority.pem");
    }

    /**
     * Reads them.
     *
     * @param dataDirectories of nodes; those without an authority, or closed to this user, are
     *     passed over
     * @throws IOException if a file is damaged
     */
    public static Authorities of(Map<String, String> environment, Collection<Path> dataDirectories)
            throws IOException {
        Set<X509Certificate> all = new LinkedHashSet<>();
        try {
            for (Path data : dataDirectories) {
                if (Files.isReadable(file(data))) {
                    all.addAll(read(file(data)));
                }
            }
            Path kept = kept(environment);
            if (Files.isReadable(kept)) {
                all.addAll(read(kept));
            }
            TrustManagerFactory usual =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            usual.init((KeyStore) null);
            Arrays.stream(usual.getTrustManagers())
                    .filter(X509TrustManager.class::isInstance)
                    .flatMap(m -> Arrays.stream(((X509TrustManager) m).getAcceptedIssuers()))
                    .forEach(all::add);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        return new Authorities(all);
    }

    /** Returns what clients of HTTPS are made with; it checks the name that was called too. */
    public SSLContext context() throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (X509Certificate authority : all) {
                store.setCertificateEntry(fingerprint(authority), authority);
            }
            TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Returns whether one of them signed the chain, whatever the date is. */
    public boolean know(List<X509Certificate> chain) {
        Set<TrustAnchor> anchors =
                all.stream().map(a -> new TrustAnchor(a, null)).collect(Collectors.toSet());
        X509Certificate own = chain.get(0);
        Duration time =
                Duration.between(own.getNotBefore().toInstant(), own.getNotAfter().toInstant());
        // The authority itself may be shown, and is no part of the way to it.
        List<X509Certificate> way = chain.stream().filter(c -> !all.contains(c)).toList();
        try {
            PKIXParameters parameters = new PKIXParameters(anchors);
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(own.getNotBefore().toInstant().plus(time.dividedBy(2))));
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509").generateCertPath(way),
                            parameters);
            return true;
        } catch (GeneralSecurityException unknown) {
            return false;
        }
    }

    /** Keeps an authority for this user. */
    public static void keep(Map<String, String> environment, X509Certificate authority)
            throws IOException {
        Path file = kept(environment);
        Files.createDirectories(file.getParent());
        List<String> lines = new ArrayList<>();
        try {
            lines.add("# " + authority.getSubjectX500Principal().getName());
            lines.add(Pem.encode(authority).strip());
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        Files.write(
                file,
                lines,
                StandardCharsets.UTF_8,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Beside the list of this user's nodes. */
    private static Path kept(Map<String, String> environment) {
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        Path base =
                state.isEmpty()
                        ? Path.of(System.getProperty("user.home"), ".local", "state")
                        : Path.of(state);
        return base.resolve("understudy").resolve("authorities.pem");
    }

    /** Reads the certificates of a file. */
    public static List<X509Certificate> read(Path file) throws IOException {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains no readable certificate", e);
        }
    }

    /** Returns the SHA-256 of a certificate as people compare it: pairs of digits with colons. */
    public static String fingerprint(X509Certificate certificate) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
            return HexFormat.ofDelimiter(":").formatHex(digest).toUpperCase(Locale.ROOT);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
