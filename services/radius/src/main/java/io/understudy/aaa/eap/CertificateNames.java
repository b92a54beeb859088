package io.understudy.aaa.eap;

import java.math.BigInteger;
import java.util.List;

/**
 * The names in a client's verified certificate.
 *
 * @param commonName empty if it has none
 * @param principalName its user principal name; empty if it has none
 * @param hostNames its DNS names, without wildcards
 * @param crlUrl its first HTTP distribution point; empty if it has none
 */
public record CertificateNames(
        String commonName,
        String principalName,
        List<String> hostNames,
        BigInteger serial,
        String crlUrl) {

    /** Returns whether the certificate names nobody. */
    public boolean isEmpty() {
        return commonName.isEmpty() && principalName.isEmpty() && hostNames.isEmpty();
    }
}
