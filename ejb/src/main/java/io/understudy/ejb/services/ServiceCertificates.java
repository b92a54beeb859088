package io.understudy.ejb.services;

import io.understudy.core.https.Validity;
import io.understudy.ejb.services.StoredService.Identity;
import io.understudy.pki.CertificateAuthority;
import io.understudy.pki.Pem;
import io.understudy.pki.PemBlock;
import io.understudy.pki.PrivateKeys;
import io.understudy.pki.X509Certificates;
import io.understudy.presence.settings.PresenceKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates and renews the server certificates of RADIUS and presence. Each service has its own CA.
 */
final class ServiceCertificates {

    /** Before the 30 days from which RADIUS warns. */
    private static final Duration RENEW_BEFORE = Duration.ofDays(60);

    private ServiceCertificates() {}

    /** Returns the service with a valid certificate for its name. An existing CA is kept. */
    static StoredService ensure(
            ServiceType type, StoredService service, String cluster, Instant clock) {
        Optional<String> name = serverName(type, service, cluster);
        // Release 1.0.0 could create a CA by a clock that had lost its battery.
        Identity identity =
                Optional.ofNullable(service.identity())
                        .filter(
                                one ->
                                        expiry(one.authority())
                                                .filter(Validity.CLOCKS_BEGIN::isAfter)
                                                .isEmpty())
                        .orElse(null);
        Instant now =
                identity == null && clock.isBefore(Validity.CLOCKS_BEGIN)
                        ? Validity.CLOCKS_BEGIN
                        : clock;
        if (name.isEmpty() || (identity != null && isCurrent(identity, name.get(), now))) {
            return service;
        }
        try {
            CertificateAuthority authority =
                    identity == null
                            ? CertificateAuthority.create(
                                    "Understudy " + type.id() + " CA " + cluster,
                                    PrivateKeys.generate(),
                                    now)
                            : authority(identity);
            // Supplicants may know the CA by its fingerprint, so only a new name changes that.
            if (identity == null || !identity.name().equals(name.get())) {
                authority = authority.limitedTo(List.of(name.get()));
            }
            KeyPair keys = PrivateKeys.generate();
            X509Certificate issued =
                    authority.issue(name.get(), List.of(name.get()), keys.getPublic(), now);
            return service.withIdentity(
                    new Identity(
                            name.get(),
                            Pem.encode(authority.certificate()),
                            Pem.encode(authority.key()),
                            Pem.encode(issued),
                            Pem.encode(keys)));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot issue a certificate for " + type.id(), e);
        }
    }

    /** Supplicants remember the name of a RADIUS server, so it never changes. */
    private static Optional<String> serverName(
            ServiceType type, StoredService service, String cluster) {
        if (service.external() != null || uploaded(type, service).isPresent()) {
            return Optional.empty();
        }
        return switch (type) {
            case RADIUS ->
                    Optional.of(
                            service.identity() == null
                                    ? "radius." + hostLabel(cluster)
                                    : service.identity().name());
            case PRESENCE ->
                    Optional.ofNullable(service.settings().get(PresenceKeys.DOMAIN.key()))
                            .map(domain -> domain.toLowerCase(Locale.ROOT))
                            .filter(domain -> domain.matches("[a-z0-9.-]{1,253}"));
            case DEVICES, LICENCES -> Optional.empty();
        };
    }

    private static String hostLabel(String cluster) {
        String label = cluster.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return label.matches("[a-z0-9](.{0,48}[a-z0-9])?") ? label : "understudy";
    }

    /** Outside the life of the CA the clock is wrong, or a new certificate would not help. */
    private static boolean isCurrent(Identity identity, String name, Instant now) {
        return identity.name().equals(name)
                && (!isValid(identity.authority(), now, now)
                        || isValid(identity.certificate(), now, now.plus(RENEW_BEFORE)));
    }

    private static boolean isValid(String pem, Instant from, Instant to) {
        return UploadedPem.certificates(pem).stream()
                .limit(1)
                .anyMatch(
                        one ->
                                !one.getNotBefore().toInstant().isAfter(from)
                                        && one.getNotAfter().toInstant().isAfter(to));
    }

    private static CertificateAuthority authority(Identity identity)
            throws GeneralSecurityException, IOException {
        byte[] key = PemBlock.findAll(identity.authorityKey()).get(0).der();
        return new CertificateAuthority(
                X509Certificates.read(identity.authority().getBytes(StandardCharsets.US_ASCII)),
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)));
    }

    /** Returns the server certificate that an administrator has uploaded. */
    static Optional<String> uploaded(ServiceType type, StoredService service) {
        return Optional.ofNullable(service.settings().get(type.id() + ".certificate-file"));
    }

    /**
     * Returns when the server certificate in use expires, or its generated CA if that is sooner.
     */
    static Optional<Instant> expiry(ServiceType type, StoredService service) {
        return uploaded(type, service)
                .map(Stream::of)
                .orElseGet(
                        () ->
                                Stream.ofNullable(service.identity())
                                        .flatMap(
                                                own ->
                                                        Stream.of(
                                                                own.certificate(),
                                                                own.authority())))
                .flatMap(pem -> expiry(pem).stream())
                .min(Comparator.naturalOrder());
    }

    private static Optional<Instant> expiry(String pem) {
        return UploadedPem.certificates(pem).stream()
                .findFirst()
                .map(certificate -> certificate.getNotAfter().toInstant());
    }
}
