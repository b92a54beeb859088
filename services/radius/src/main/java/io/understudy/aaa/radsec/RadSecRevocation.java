package io.understudy.aaa.radsec;

import io.understudy.aaa.certificate.PublishedCrls;
import io.understudy.aaa.certificate.RepeatedWarnings;
import io.understudy.aaa.certificate.RevocationLists;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.pki.DistributionPoints;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertStore;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks the certificates of RadSec peers against CRLs (RFC 5280, section 6.3). It is separate from
 * the handshake, so that it also covers resumed sessions and open connections.
 */
final class RadSecRevocation {

    private static final System.Logger LOG = System.getLogger(RadSecRevocation.class.getName());

    private final boolean enabled;
    private final Optional<PublishedCrls> published;
    private final Clock clock;
    private final RevocationLists lists;
    private final RepeatedWarnings warnings = new RepeatedWarnings(LOG);
    private volatile Trust trust = new Trust(List.of(), List.of(), List.of());

    /** The content of the files at one moment. */
    private record Trust(
            List<X509Certificate> authorities, List<X509Certificate> revoked, List<X509CRL> crls) {}

    RadSecRevocation(RadSecSettings settings, Optional<PublishedCrls> published, Clock clock) {
        this.published = published;
        this.enabled = !settings.crls().isEmpty();
        this.clock = clock;
        this.lists =
                new RevocationLists(
                        "RadSec",
                        RadiusKeys.RADSEC_CRLS.key(),
                        settings.authorities(),
                        settings.crls());
        reload();
    }

    /** Reads the files if any was touched; returns whether their content has changed. */
    synchronized boolean reload() {
        Trust before = trust;
        if (lists.reload() || !lists.authorities().equals(before.authorities())) {
            trust = new Trust(lists.authorities(), lists.revokedAuthorities(), lists.all());
        }
        warnings.update(lists.warnings(clock.instant()), clock.instant());
        return !trust.equals(before);
    }

    /**
     * Returns why a peer must be refused.
     *
     * @param chain as the peer sent it, beginning with its own certificate
     */
    Optional<String> problemOf(List<X509Certificate> chain) {
        if (!enabled) {
            X509Certificate own = chain.get(0);
            return published
                    .filter(
                            crls ->
                                    crls.isRevoked(
                                                    own.getSerialNumber(),
                                                    DistributionPoints.firstHttp(own))
                                            .join())
                    .map(crls -> describe(own) + " is revoked");
        }
        Trust current = trust;
        try {
            List<X509Certificate> path = path(chain, current);
            for (X509Certificate certificate : path) {
                if (current.revoked().contains(certificate)
                        || current.crls().stream().anyMatch(crl -> crl.isRevoked(certificate))) {
                    return Optional.of(describe(certificate) + " is revoked");
                }
            }
            for (int i = 0; i + 1 < path.size(); i++) {
                if (!hasCurrentCrl(path.get(i), path.get(i + 1), current.crls())) {
                    return Optional.of(
                            "%s cannot be checked: %s has no current CRL of %s"
                                    .formatted(
                                            describe(path.get(i)),
                                            RadiusKeys.RADSEC_CRLS.key(),
                                            path.get(i).getIssuerX500Principal()));
                }
            }
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.of(
                    describe(chain.get(0))
                            + " has expired, or is from no CA in "
                            + RadiusKeys.RADSEC_CA);
        }
    }

    /** Returns the certificates from the peer's to the first one that is in the authority file. */
    private List<X509Certificate> path(List<X509Certificate> chain, Trust current)
            throws GeneralSecurityException {
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(chain.get(0));
        PKIXBuilderParameters parameters =
                new PKIXBuilderParameters(
                        current.authorities().stream()
                                .map(ca -> new TrustAnchor(ca, null))
                                .collect(Collectors.toSet()),
                        target);
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(clock.instant()));
        parameters.addCertStore(store(chain));
        PKIXCertPathBuilderResult built =
                (PKIXCertPathBuilderResult) CertPathBuilder.getInstance("PKIX").build(parameters);
        List<X509Certificate> path = new ArrayList<>();
        built.getCertPath().getCertificates().forEach(one -> path.add((X509Certificate) one));
        path.add(built.getTrustAnchor().getTrustedCert());
        return path;
    }

    /**
     * Checks signature, dates and scope of the issuer's CRL. Without a PKIXRevocationChecker, Java
     * fetches nothing from the network.
     */
    private boolean hasCurrentCrl(
            X509Certificate certificate, X509Certificate issuer, List<X509CRL> crls)
            throws GeneralSecurityException {
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(issuer, null)));
        parameters.setDate(Date.from(clock.instant()));
        parameters.addCertStore(store(crls));
        try {
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509")
                                    .generateCertPath(List.of(certificate)),
                            parameters);
            return true;
        } catch (CertPathValidatorException e) {
            return false;
        }
    }

    private static CertStore store(Collection<?> content) throws GeneralSecurityException {
        return CertStore.getInstance("Collection", new CollectionCertStoreParameters(content));
    }

    private static String describe(X509Certificate certificate) {
        return "the certificate %s (serial %X)"
                .formatted(certificate.getSubjectX500Principal(), certificate.getSerialNumber());
    }
}
