package io.understudy.access.https;

import io.understudy.access.api.Certificates;
import io.understudy.pki.Pem;
import io.understudy.pki.PemBlock;
import io.understudy.pki.PrivateKeyDecryptor;
import io.understudy.text.Phrase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.Collections;

/**
 * Converts an upload to unencrypted PEM, the form that nodes of every version store. The password
 * is needed only here; it is neither stored nor sent to other nodes.
 */
final class CertificateImport {

    /** Each one may take seconds to decrypt. */
    private static final int MAX_ENCRYPTED_KEYS = 4;

    private CertificateImport() {}

    /** Returns all certificates and keys of the upload. */
    static String toPem(Certificates.Upload upload) throws UnusableCertificateException {
        StringBuilder pem = new StringBuilder();
        int keys = 0;
        for (PemBlock block : PemBlock.findAll(upload.pem())) {
            if (block.isEncrypted()) {
                if (++keys > MAX_ENCRYPTED_KEYS) {
                    throw new UnusableCertificateException(Phrase.of("certificate-many-keys"));
                }
                pem.append(decrypt(block, upload.password()));
            } else {
                pem.append(block.text());
            }
        }
        if (!upload.pkcs12().isEmpty()) {
            pem.append(fromPkcs12(upload.pkcs12(), upload.password()));
        }
        return pem.toString();
    }

    private static String decrypt(PemBlock key, String password)
            throws UnusableCertificateException {
        if (password.isEmpty()) {
            throw new UnusableCertificateException(Phrase.of("certificate-password-missing"));
        }
        try {
            return PrivateKeyDecryptor.decrypt(key, password);
        } catch (NoSuchAlgorithmException unsupported) {
            throw new UnusableCertificateException(Phrase.of("certificate-key-encryption"));
        } catch (UnrecoverableKeyException wrong) {
            throw new UnusableCertificateException(Phrase.of("certificate-password-wrong"));
        }
    }

    private static String fromPkcs12(String base64, String password)
            throws UnusableCertificateException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(
                    new ByteArrayInputStream(Base64.getMimeDecoder().decode(base64)),
                    password.toCharArray());
            StringBuilder pem = new StringBuilder();
            for (String alias : Collections.list(store.aliases())) {
                if (store.getKey(alias, password.toCharArray()) instanceof PrivateKey key) {
                    pem.append(Pem.encode(key));
                }
                for (Certificate certificate : certificates(store, alias)) {
                    pem.append(Pem.encode(certificate));
                }
            }
            if (pem.isEmpty()) {
                throw new UnusableCertificateException(Phrase.of("certificate-pkcs12-unreadable"));
            }
            return pem.toString();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new UnusableCertificateException(reason(e, password));
        }
    }

    private static Certificate[] certificates(KeyStore store, String alias)
            throws GeneralSecurityException {
        if (store.isCertificateEntry(alias)) {
            return new Certificate[] {store.getCertificate(alias)};
        }
        Certificate[] chain = store.getCertificateChain(alias);
        return chain == null ? new Certificate[0] : chain;
    }

    private static Phrase reason(Exception failure, String password) {
        boolean ascii = StandardCharsets.US_ASCII.newEncoder().canEncode(password);
        if (!ascii) {
            // Java 17 cannot derive a PKCS #12 key from such a password.
            return Phrase.of("certificate-password-not-ascii");
        }
        if (failure instanceof UnrecoverableKeyException
                || failure.getCause() instanceof UnrecoverableKeyException) {
            return password.isEmpty()
                    ? Phrase.of("certificate-password-missing")
                    : Phrase.of("certificate-password-wrong");
        }
        return Phrase.of("certificate-pkcs12-unreadable");
    }
}
