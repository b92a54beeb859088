package io.understudy.aaa.certificate;

import io.understudy.pki.PemBlock;
import io.understudy.pki.PrivateKeys;
import io.understudy.pki.X509Certificates;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;

/** Parses the content of certificate and key files. No message contains any of it. */
public final class CertificateFiles {

    private CertificateFiles() {}

    /** Thrown for a key that Java cannot sign with, and that may suit OpenSSL. */
    public static final class UnsupportedKeyException extends GeneralSecurityException {
        private static final long serialVersionUID = 1L;

        private UnsupportedKeyException(GeneralSecurityException cause) {
            super("Java does not support this kind of key", cause);
        }
    }

    /** Returns the certificates in PEM or DER; at least one. */
    public static List<X509Certificate> certificates(byte[] content)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>();
        for (PemBlock block : blocks(content, "CERTIFICATE")) {
            found.add(X509Certificates.read(block.der()));
        }
        return found.isEmpty() ? List.of(X509Certificates.read(content)) : found;
    }

    /** Returns the unencrypted key in PEM, which must belong to the certificate. */
    public static PrivateKey key(byte[] content, X509Certificate certificate)
            throws IOException, GeneralSecurityException {
        PublicKey certified = certificate.getPublicKey();
        PemBlock block =
                blocks(content, "PRIVATE KEY").stream()
                        .filter(one -> !one.isEncrypted())
                        .findFirst()
                        .orElseThrow(() -> new IOException("it has no unencrypted key"));
        byte[] pkcs8 =
                block.label().equals("PRIVATE KEY")
                        ? block.der()
                        : PrivateKeys.toPkcs8(block.der(), certified);
        PrivateKey key =
                KeyFactory.getInstance(certified.getAlgorithm())
                        .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        if (!isPair(key, certified)) {
            throw new IOException("the key belongs to another certificate");
        }
        return key;
    }

    private static boolean isPair(PrivateKey key, PublicKey certified)
            throws GeneralSecurityException {
        Signature signature;
        byte[] signed;
        try {
            signature =
                    Signature.getInstance(
                            switch (key.getAlgorithm()) {
                                case "RSA" -> "SHA256withRSA";
                                case "EC" -> "SHA256withECDSA";
                                default -> key.getAlgorithm();
                            });
            signature.initSign(key);
            signature.update(certified.getEncoded());
            signed = signature.sign();
        } catch (GeneralSecurityException e) {
            throw new UnsupportedKeyException(e);
        }
        signature.initVerify(certified);
        signature.update(certified.getEncoded());
        try {
            return signature.verify(signed);
        } catch (SignatureException otherKeyLength) {
            return false;
        }
    }

    private static List<PemBlock> blocks(byte[] content, String label) {
        String text = TextDecoder.lenient(content);
        return PemBlock.findAll(text).stream()
                .filter(block -> block.label().endsWith(label))
                .toList();
    }
}
