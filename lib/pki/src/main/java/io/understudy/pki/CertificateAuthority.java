package io.understudy.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * A root CA that issues TLS server certificates. Bouncy Castle encodes them and the JDK signs.
 *
 * @param key an EC key
 */
public record CertificateAuthority(X509Certificate certificate, PrivateKey key) {

    /** For clients whose clocks are behind. */
    private static final Duration BACKDATED = Duration.ofDays(2);

    /** Within the 398 days that browsers accept. */
    private static final Duration SERVER_LIFETIME = Duration.ofDays(397);

    private static final int CA_YEARS = 20;

    /** RFC 5280, ub-common-name. */
    private static final int MAX_COMMON_NAME = 64;

    /** Creates a self-signed CA that cannot have intermediate CAs. */
    public static CertificateAuthority create(String name, KeyPair keys, Instant now)
            throws GeneralSecurityException {
        Instant from = now.minus(BACKDATED);
        Instant to = from.atOffset(ZoneOffset.UTC).plusYears(CA_YEARS).toInstant();
        try {
            X509v3CertificateBuilder builder =
                    builder(commonName(name), name, keys.getPublic(), from, to)
                            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                            .addExtension(
                                    Extension.keyUsage,
                                    true,
                                    new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return new CertificateAuthority(sign(builder, keys.getPrivate()), keys.getPrivate());
        } catch (IOException e) {
            throw new CertificateEncodingException("cannot encode the CA certificate " + name, e);
        }
    }

    /**
     * Returns this CA with a certificate that vouches only for these host names and addresses, and
     * those that it was limited to before (RFC 5280, section 4.2.1.10). Key and name stay, so
     * clients with an earlier certificate accept what it issues within that one's limits.
     */
    public CertificateAuthority limitedTo(List<String> names) throws GeneralSecurityException {
        X509CertificateHolder old = new JcaX509CertificateHolder(certificate);
        Set<GeneralSubtree> permitted = new LinkedHashSet<>();
        Extension before = old.getExtension(Extension.nameConstraints);
        if (before != null) {
            permitted.addAll(
                    List.of(
                            NameConstraints.getInstance(before.getParsedValue())
                                    .getPermittedSubtrees()));
        }
        // A kind of name that is not listed at all would be unlimited.
        List<GeneralSubtree> wanted =
                Stream.concat(names.stream(), Stream.of("localhost", "127.0.0.1"))
                        .map(CertificateAuthority::subtree)
                        .toList();
        if (!permitted.addAll(wanted)) {
            return this;
        }
        try {
            X509v3CertificateBuilder builder =
                    new X509v3CertificateBuilder(
                            old.getIssuer(),
                            serialNumber(),
                            old.toASN1Structure().getStartDate(),
                            old.toASN1Structure().getEndDate(),
                            old.getSubject(),
                            old.getSubjectPublicKeyInfo());
            for (ASN1ObjectIdentifier id : old.getExtensions().getExtensionOIDs()) {
                if (!id.equals(Extension.nameConstraints)) {
                    builder.addExtension(old.getExtension(id));
                }
            }
            builder.addExtension(
                    Extension.nameConstraints,
                    true,
                    new NameConstraints(permitted.toArray(GeneralSubtree[]::new), null));
            return new CertificateAuthority(sign(builder, key), key);
        } catch (IOException e) {
            throw new CertificateEncodingException("cannot encode the CA certificate", e);
        }
    }

    /** An address stands for its /24 or /64, so that a new virtual address is mostly covered. */
    private static GeneralSubtree subtree(String name) {
        if (!IPAddress.isValid(name)) {
            return new GeneralSubtree(generalName(name));
        }
        byte[] address = ASN1OctetString.getInstance(generalName(name).getName()).getOctets();
        int kept = address.length == 4 ? 3 : 8;
        byte[] range = Arrays.copyOf(Arrays.copyOf(address, kept), 2 * address.length);
        Arrays.fill(range, address.length, address.length + kept, (byte) 0xff);
        return new GeneralSubtree(
                new GeneralName(GeneralName.iPAddress, new DEROctetString(range)));
    }

    private static BigInteger serialNumber() {
        return new BigInteger(127, new SecureRandom()).add(BigInteger.ONE);
    }

    /**
     * Issues a server certificate.
     *
     * @param name the common name; cut to 64 characters
     * @param alternativeNames host names in ASCII, and IP addresses
     */
    public X509Certificate issue(
            String name, List<String> alternativeNames, PublicKey serverKey, Instant now)
            throws GeneralSecurityException {
        X509CertificateHolder issuer = new JcaX509CertificateHolder(certificate);
        // Copied, not computed: existing CAs derived their key identifier by another method.
        byte[] issuerKeyId =
                SubjectKeyIdentifier.fromExtensions(issuer.getExtensions()).getKeyIdentifier();
        GeneralName[] names =
                alternativeNames.stream()
                        .distinct()
                        .map(CertificateAuthority::generalName)
                        .toArray(GeneralName[]::new);
        Instant from = now.minus(BACKDATED);
        try {
            X509v3CertificateBuilder builder =
                    builder(issuer.getSubject(), name, serverKey, from, from.plus(SERVER_LIFETIME))
                            .addExtension(
                                    Extension.basicConstraints, true, new BasicConstraints(false))
                            .addExtension(
                                    Extension.keyUsage,
                                    true,
                                    new KeyUsage(KeyUsage.digitalSignature))
                            .addExtension(
                                    Extension.extendedKeyUsage,
                                    false,
                                    new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                            .addExtension(
                                    Extension.subjectAlternativeName,
                                    false,
                                    new GeneralNames(names))
                            .addExtension(
                                    Extension.authorityKeyIdentifier,
                                    false,
                                    new AuthorityKeyIdentifier(issuerKeyId));
            return sign(builder, key);
        } catch (IOException e) {
            throw new CertificateEncodingException("cannot encode the certificate of " + name, e);
        }
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, String subject, PublicKey key, Instant from, Instant to)
            throws GeneralSecurityException, IOException {
        // The host's locale may have another calendar or other digits.
        return new X509v3CertificateBuilder(
                        issuer,
                        serialNumber(),
                        Date.from(from),
                        Date.from(to),
                        Locale.ROOT,
                        commonName(subject),
                        SubjectPublicKeyInfo.getInstance(key.getEncoded()))
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException, IOException {
        try {
            ContentSigner signer = new JcaContentSignerBuilder("SHA256withECDSA").build(key);
            return X509Certificates.read(builder.build(signer).getEncoded());
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException("cannot sign with the CA's key", e);
        }
    }

    private static X500Name commonName(String name) {
        String cut = name.substring(0, Math.min(name.length(), MAX_COMMON_NAME));
        return new X500NameBuilder().addRDN(BCStyle.CN, new DERUTF8String(cut)).build();
    }

    private static GeneralName generalName(String name) {
        return new GeneralName(
                IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name);
    }
}
