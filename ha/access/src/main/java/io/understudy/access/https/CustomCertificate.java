package io.understudy.access.https;

import io.understudy.core.https.CertificateNames;
import io.understudy.core.https.ConsoleNames;
import io.understudy.core.https.Validity;
import io.understudy.pki.PrivateKeys;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A certificate that an administrator installed in {@code DATA/access/own}, with its key.
 *
 * @param chain the server certificate, then those of its issuers that were supplied
 */
record CustomCertificate(PrivateKey key, List<X509Certificate> chain) {

    /** The key algorithms that all browsers support. */
    private static final Set<String> ALGORITHMS = Set.of("RSA", "EC");

    private static final byte[] PROBE = "understudy".getBytes(StandardCharsets.US_ASCII);

    /**
     * Reads and validates a directory; empty if nothing is installed.
     *
     * @throws IOException if the content is unusable; the message gives cause and remedy
     */
    static Optional<CustomCertificate> read(Path directory, Instant now) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        PemFiles files = PemFiles.read(directory);
        return files.certificates().isEmpty() && files.keys().isEmpty()
                ? Optional.empty()
                : Optional.of(checked(directory.toString(), files, now));
    }

    /**
     * Reads and validates a certificate and its key in PEM.
     *
     * @throws IOException as {@link #read}
     */
    static CustomCertificate of(String text, Instant now) throws IOException {
        return checked("the text", PemFiles.of(text), now);
    }

    private static CustomCertificate checked(String place, PemFiles files, Instant now)
            throws IOException {
        if (files.certificates().isEmpty()) {
            throw new IOException(
                    place
                            + (files.keys().isEmpty()
                                    ? " has no certificate: it begins with -----BEGIN"
                                            + " CERTIFICATE-----"
                                    : " has a key and no certificate: add it"));
        }
        if (files.keys().isEmpty()) {
            throw new IOException(place + " has a certificate and no key: add it");
        }
        CustomCertificate own =
                Collections.max(
                        matched(place, files, now),
                        Comparator.comparing((CustomCertificate one) -> one.isUsable(now))
                                .thenComparing(one -> one.hasBegun(now))
                                .thenComparing(CustomCertificate::end));
        own.check(now);
        return own;
    }

    /** Returns all certificates that match a key: a renewed one may share it with the old one. */
    private static List<CustomCertificate> matched(String place, PemFiles files, Instant now)
            throws IOException {
        List<CustomCertificate> all = new ArrayList<>();
        for (X509Certificate certificate : files.certificates()) {
            for (PemFiles.Key key : files.keys()) {
                matchingKey(certificate.getPublicKey(), key)
                        .map(
                                one ->
                                        new CustomCertificate(
                                                one, chain(certificate, files.certificates(), now)))
                        .ifPresent(all::add);
            }
        }
        if (all.isEmpty()) {
            throw new IOException(
                    "the key in %s belongs to none of the certificates in %s: use the key and certificate that belong together"
                            .formatted(files.keys().get(0).file().getFileName(), place));
        }
        return all;
    }

    private boolean isUsable(Instant now) {
        try {
            check(now);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private boolean hasBegun(Instant now) {
        return !now.isBefore(CertificateNames.validity(chain.get(0)).from());
    }

    /** Returns the private key if it belongs to the public key. */
    private static Optional<PrivateKey> matchingKey(PublicKey known, PemFiles.Key key) {
        try {
            byte[] encoded =
                    key.pkcs8() ? key.encoded() : PrivateKeys.toPkcs8(key.encoded(), known);
            String kind = known.getAlgorithm();
            PrivateKey read =
                    KeyFactory.getInstance(kind).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            if (!canSign(known)) {
                // Validation then reports the unsupported algorithm, which helps more than a
                // mismatch.
                return Optional.of(read);
            }
            Signature signature =
                    Signature.getInstance(kind.equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA");
            signature.initSign(read);
            signature.update(PROBE);
            byte[] signed = signature.sign();
            signature.initVerify(known);
            signature.update(PROBE);
            return signature.verify(signed) ? Optional.of(read) : Optional.empty();
        } catch (GeneralSecurityException other) {
            return Optional.empty();
        }
    }

    private static boolean canSign(PublicKey key) {
        return key.getAlgorithm().equals("RSA")
                || (key.getAlgorithm().equals("EC")
                        && ServerCertificateRules.keyProblem(key).isEmpty());
    }

    /** Builds the chain from certificates in any order, ignoring unrelated ones. */
    private static List<X509Certificate> chain(
            X509Certificate own, List<X509Certificate> all, Instant now) {
        List<X509Certificate> chain = new ArrayList<>(List.of(own));
        Optional<X509Certificate> next = Optional.of(own);
        while (next.isPresent()) {
            X509Certificate last = next.get();
            next =
                    all.stream()
                            .filter(c -> !chain.contains(c) && signed(last, c))
                            .max(
                                    Comparator.comparing(
                                            c -> ServerCertificateRules.isValidAt(c, now)));
            next.ifPresent(chain::add);
        }
        return List.copyOf(chain);
    }

    private static boolean signed(X509Certificate certificate, X509Certificate by) {
        try {
            certificate.verify(by.getPublicKey());
            return certificate.getIssuerX500Principal().equals(by.getSubjectX500Principal());
        } catch (GeneralSecurityException no) {
            return false;
        }
    }

    private void check(Instant now) throws IOException {
        X509Certificate own = chain.get(0);
        String kind = own.getPublicKey().getAlgorithm();
        if (!ALGORITHMS.contains(kind)) {
            throw new IOException(
                    "its key is of type %s, which browsers do not accept: order one with an EC (P-256) or RSA key"
                            .formatted(kind));
        }
        Validity validity = CertificateNames.validity(own);
        if (now.isAfter(validity.to())) {
            throw new IOException("it expired at " + validity.to() + ": order a new one");
        }
        if (!hasBegun(now)) {
            throw new IOException(
                    "it is not valid before %s, and this host's clock shows %s: set the clock, or wait"
                            .formatted(validity.from(), now));
        }
        Optional<Phrase> problem = ServerCertificateRules.problem(chain, now);
        if (problem.isPresent()) {
            throw new UnusableCertificateException(problem.get());
        }
        ConsoleNames names = CertificateNames.of(own);
        if (names.hosts().isEmpty() && names.addresses().isEmpty()) {
            throw new IOException(
                    "it has no subject alternative names, which browsers require: order one"
                            + " with the names that clients use");
        }
    }

    /** Returns when it expires. */
    Instant end() {
        return chain.get(0).getNotAfter().toInstant();
    }
}
