package io.understudy.access.https;

import io.understudy.core.https.CertificateNames;
import io.understudy.core.https.Validity;
import io.understudy.text.Phrase;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Finds what makes common clients refuse a server's certificate even if they trust its CA. */
final class ServerCertificateRules {

    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final String NETSCAPE_TYPE = "2.16.840.1.113730.1.1";
    private static final int NETSCAPE_SERVER = 0x40;

    /** RFC 7633: the server promises a stapled OCSP response. */
    private static final String MUST_STAPLE = "1.3.6.1.5.5.7.1.24";

    /** P-256 and P-384. Chrome and Edge support no other curve. */
    private static final Set<String> CURVES = Set.of("secp256r1", "secp384r1");

    private static final int MIN_RSA_BITS = 2048;

    private ServerCertificateRules() {}

    /**
     * Returns the first problem, with what to do about it.
     *
     * @param chain the server's certificate, then each one's issuer, as far as they are known
     */
    static Optional<Phrase> problem(List<X509Certificate> chain, Instant now) {
        X509Certificate own = chain.get(0);
        try {
            Optional<Phrase> usage = usageProblem(own);
            return usage.isPresent() ? usage : chainProblem(chain, now);
        } catch (GeneralSecurityException invalid) {
            return Optional.of(Phrase.of("certificate-chain-invalid", invalid));
        }
    }

    /** Returns why an RSA or EC key is too weak or unsupported. */
    static Optional<Phrase> keyProblem(PublicKey key) {
        if (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
            return Optional.of(
                    Phrase.of("certificate-key-short", rsa.getModulus().bitLength(), MIN_RSA_BITS));
        }
        return key instanceof ECPublicKey ec && !hasCommonCurve(ec)
                ? Optional.of(Phrase.of("certificate-key-curve"))
                : Optional.empty();
    }

    private static boolean hasCommonCurve(ECPublicKey key) {
        try {
            // Java versions name a key's curve differently, so its parameters are compared.
            for (String name : CURVES) {
                AlgorithmParameters known = AlgorithmParameters.getInstance("EC");
                known.init(new ECGenParameterSpec(name));
                if (known.getParameterSpec(ECParameterSpec.class)
                        .getCurve()
                        .equals(key.getParams().getCurve())) {
                    return true;
                }
            }
            return false;
        } catch (GeneralSecurityException unknown) {
            return false;
        }
    }

    private static Optional<Phrase> usageProblem(X509Certificate own)
            throws CertificateParsingException {
        List<String> purposes = own.getExtendedKeyUsage();
        if ((purposes != null && !purposes.contains(SERVER_AUTH)) || !isNetscapeServer(own)) {
            return Optional.of(Phrase.of("certificate-not-for-servers"));
        }
        boolean[] usage = own.getKeyUsage();
        if (usage != null && !usage[0]) {
            return Optional.of(Phrase.of("certificate-cannot-sign"));
        }
        if (own.getExtensionValue(MUST_STAPLE) != null) {
            return Optional.of(Phrase.of("certificate-must-staple"));
        }
        if (own.hasUnsupportedCriticalExtension()) {
            return Optional.of(Phrase.of("certificate-critical-extension"));
        }
        return keyProblem(own.getPublicKey());
    }

    /** OpenSSL and Java still honour this extension: a bit string inside an octet string. */
    private static boolean isNetscapeServer(X509Certificate own) {
        byte[] type = own.getExtensionValue(NETSCAPE_TYPE);
        return type == null || (type[type.length - 1] & NETSCAPE_SERVER) != 0;
    }

    private static Optional<Phrase> chainProblem(List<X509Certificate> chain, Instant now)
            throws GeneralSecurityException {
        if (chain.size() > 1 && !isValidAt(chain.get(1), now)) {
            return Optional.of(Phrase.of("certificate-issuer-expired", subject(chain.get(1))));
        }
        // Clients find their own way around an expired cross-certificate further up.
        List<X509Certificate> path = chain.stream().takeWhile(one -> isValidAt(one, now)).toList();
        for (int i = 0; i < path.size(); i++) {
            X509Certificate one = path.get(i);
            if (one.getSubjectX500Principal().equals(one.getIssuerX500Principal())) {
                continue;
            }
            // The last issuer may be a root that clients trust without its signature.
            if ((i == 0 || i < path.size() - 1) && hasWeakSignature(one)) {
                return Optional.of(
                        Phrase.of("certificate-weak-signature", subject(one), one.getSigAlgName()));
            }
            if (i > 0 && !mayIssueForServers(one)) {
                return Optional.of(Phrase.of("certificate-issuer-unfit", subject(one)));
            }
        }
        if (path.size() > 1) {
            validate(path, now);
        }
        return Optional.empty();
    }

    /** Returns whether {@code now} lies within the certificate's validity period. */
    static boolean isValidAt(X509Certificate certificate, Instant now) {
        Validity validity = CertificateNames.validity(certificate);
        return !now.isBefore(validity.from()) && !now.isAfter(validity.to());
    }

    private static boolean hasWeakSignature(X509Certificate certificate) {
        String algorithm = certificate.getSigAlgName().toUpperCase(Locale.ROOT);
        return algorithm.startsWith("MD") || algorithm.startsWith("SHA1WITH");
    }

    private static boolean mayIssueForServers(X509Certificate issuer)
            throws CertificateParsingException {
        List<String> purposes = issuer.getExtendedKeyUsage();
        return issuer.getBasicConstraints() >= 0
                && (purposes == null
                        || purposes.contains(SERVER_AUTH)
                        || purposes.contains(ANY_USAGE));
    }

    /** Checks name constraints, path lengths and key usages by RFC 5280, trusting the last one. */
    private static void validate(List<X509Certificate> path, Instant now)
            throws GeneralSecurityException {
        int last = path.size() - 1;
        PKIXParameters parameters =
                new PKIXParameters(Set.of(new TrustAnchor(path.get(last), null)));
        parameters.setRevocationEnabled(false);
        parameters.setPolicyQualifiersRejected(false);
        parameters.setDate(Date.from(now));
        CertPathValidator.getInstance("PKIX")
                .validate(
                        CertificateFactory.getInstance("X.509")
                                .generateCertPath(path.subList(0, last)),
                        parameters);
    }

    private static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }
}
