package io.understudy.access.external;

import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.pki.X509Certificates;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The CA certificates configured for an LDAP server or an OpenID provider. */
final class TrustedCertificates {

    private TrustedCertificates() {}

    /**
     * Returns a TLS context that trusts only these CAs.
     *
     * @param pem empty for the JDK's trust store
     * @throws RefusedException if the text has no certificate
     */
    static SSLContext context(String pem) throws RefusedException {
        try {
            return X509Certificates.trusting(
                    pem.isEmpty()
                            ? Optional.empty()
                            : Optional.of(pem.getBytes(StandardCharsets.US_ASCII)));
        } catch (GeneralSecurityException | IOException unreadable) {
            throw new RefusedException(
                    ErrorCode.MALFORMED_REQUEST,
                    Phrase.of("authority-has-no-certificate"),
                    Phrase.of("put-text-authoritys-certificate"));
        }
    }
}
