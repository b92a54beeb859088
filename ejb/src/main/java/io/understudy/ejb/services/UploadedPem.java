package io.understudy.ejb.services;

import io.understudy.core.config.parse.Problem;
import io.understudy.part.settings.Setting;
import io.understudy.part.settings.Setting.Kind;
import io.understudy.pki.PemBlock;
import io.understudy.pki.PrivateKeys;
import io.understudy.pki.X509Certificates;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks uploaded certificates and keys, which the services would only read after a restart. */
final class UploadedPem {

    private static final String CERTIFICATE = "certificate-file";
    private static final String KEY = "certificate-key-file";

    private UploadedPem() {}

    /**
     * Returns the problems of the changed files.
     *
     * @param changed the keys that change; a stored certificate that has expired blocks no others
     */
    static List<Problem> check(
            ServiceType type, Map<String, String> settings, Set<String> changed, Instant now) {
        List<Problem> problems = new ArrayList<>();
        for (Setting setting : FormSettings.of(type)) {
            String text = settings.get(setting.key());
            boolean combined = setting.kind() == Kind.CERTIFICATES_AND_KEY;
            String keySetting = combined ? setting.key() : setting.key().replace(CERTIFICATE, KEY);
            if (text == null
                    || !(combined || setting.kind() == Kind.CERTIFICATES)
                    || !(changed.contains(setting.key()) || changed.contains(keySetting))) {
                continue;
            }
            List<X509Certificate> certificates = certificates(text);
            if (certificates.isEmpty()) {
                problems.add(problem(setting.key(), Phrase.of("services.no-certificate")));
            } else if (setting.key().endsWith(CERTIFICATE)) {
                X509Certificate server = certificates.get(0);
                Instant end = server.getNotAfter().toInstant();
                if (end.isBefore(now)) {
                    problems.add(problem(setting.key(), Phrase.of("services.expired", end)));
                }
                keyProblem(settings.getOrDefault(keySetting, ""), server.getPublicKey())
                        .ifPresent(found -> problems.add(problem(keySetting, found)));
            }
        }
        return problems;
    }

    private static Problem problem(String key, Phrase problem) {
        return new Problem(key, problem, Phrase.of("services.upload-pem"));
    }

    /** Returns the certificates in a text; none if one of them is damaged. */
    static List<X509Certificate> certificates(String pem) {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            for (PemBlock block : PemBlock.findAll(pem)) {
                if (block.label().endsWith("CERTIFICATE")) {
                    certificates.add(X509Certificates.read(block.der()));
                }
            }
            return certificates;
        } catch (GeneralSecurityException | IOException e) {
            return List.of();
        }
    }

    private static Optional<Phrase> keyProblem(String pem, PublicKey certified) {
        Optional<PemBlock> key =
                PemBlock.findAll(pem).stream()
                        .filter(block -> block.label().endsWith("PRIVATE KEY"))
                        .findFirst();
        if (key.isEmpty() || key.get().isEncrypted()) {
            return Optional.of(Phrase.of("services.no-private-key"));
        }
        return matches(key.get(), certified)
                ? Optional.empty()
                : Optional.of(Phrase.of("services.key-mismatch"));
    }

    private static boolean matches(PemBlock key, PublicKey certified) {
        String algorithm = certified.getAlgorithm();
        try {
            byte[] pkcs8 =
                    key.label().equals("PRIVATE KEY")
                            ? key.der()
                            : PrivateKeys.toPkcs8(key.der(), certified);
            Signature signature =
                    Signature.getInstance(
                            switch (algorithm) {
                                case "RSA" -> "SHA256withRSA";
                                case "EC" -> "SHA256withECDSA";
                                default -> algorithm;
                            });
            signature.initSign(
                    KeyFactory.getInstance(algorithm)
                            .generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
            byte[] signed = signature.sign();
            signature.initVerify(certified);
            return signature.verify(signed);
        } catch (GeneralSecurityException | IOException e) {
            return false;
        }
    }
}
