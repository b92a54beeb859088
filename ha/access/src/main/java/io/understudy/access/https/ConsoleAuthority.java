package io.understudy.access.https;

import io.understudy.core.https.ConsoleNames;
import io.understudy.core.node.NodeName;
import io.understudy.pki.CertificateAuthority;
import io.understudy.pki.PrivateKeys;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The cluster's CA, which issues the nodes' HTTPS certificates.
 *
 * @param key leaves a node only {@linkplain #seal encrypted}
 */
record ConsoleAuthority(X509Certificate certificate, PrivateKey key) {

    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int ID_DIGITS = 6;

    /** Creates a CA with a new key. */
    static ConsoleAuthority create(String cluster, Instant now) throws GeneralSecurityException {
        KeyPair keys = PrivateKeys.generate();
        // The suffix tells apart the CAs of clusters with the same name.
        String id = HexFormat.of().formatHex(keys.getPublic().getEncoded());
        String name = "Understudy " + cluster + " " + id.substring(id.length() - ID_DIGITS);
        return new ConsoleAuthority(
                CertificateAuthority.create(name, keys, now).certificate(), keys.getPrivate());
    }

    /** Returns a certificate for a node's key. */
    X509Certificate sign(NodeName node, ConsoleNames names, PublicKey nodeKey, Instant now)
            throws GeneralSecurityException {
        return new CertificateAuthority(certificate, key)
                .issue(node.value(), texts(names), nodeKey, now);
    }

    /** Returns this CA, with a new certificate unless its name constraints cover these names. */
    ConsoleAuthority limitedTo(ConsoleNames names) throws GeneralSecurityException {
        return new ConsoleAuthority(
                new CertificateAuthority(certificate, key).limitedTo(texts(names)).certificate(),
                key);
    }

    private static List<String> texts(ConsoleNames names) {
        List<String> all = new ArrayList<>(names.hosts());
        names.addresses().forEach(address -> all.add(address.toString()));
        return all;
    }

    /**
     * Encrypts the key for storage on all members.
     *
     * @param secret 64 hexadecimal digits, derived from the cluster secret
     */
    byte[] seal(String secret) throws GeneralSecurityException {
        byte[] nonce = new byte[NONCE_BYTES];
        new SecureRandom().nextBytes(nonce);
        byte[] sealed =
                cipher(Cipher.ENCRYPT_MODE, secret, nonce, certificate).doFinal(key.getEncoded());
        byte[] all = Arrays.copyOf(nonce, NONCE_BYTES + sealed.length);
        System.arraycopy(sealed, 0, all, NONCE_BYTES, sealed.length);
        return all;
    }

    /**
     * Decrypts the result of {@link #seal}.
     *
     * @throws GeneralSecurityException if it was encrypted with another secret, or for another
     *     certificate
     */
    static ConsoleAuthority open(X509Certificate certificate, byte[] sealed, String secret)
            throws GeneralSecurityException {
        byte[] nonce = Arrays.copyOf(sealed, NONCE_BYTES);
        byte[] key =
                cipher(Cipher.DECRYPT_MODE, secret, nonce, certificate)
                        .doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES);
        return of(certificate, key);
    }

    /** Returns the CA for a key in PKCS #8. */
    static ConsoleAuthority of(X509Certificate certificate, byte[] key)
            throws GeneralSecurityException {
        return new ConsoleAuthority(
                certificate,
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)));
    }

    private static Cipher cipher(int mode, String secret, byte[] nonce, X509Certificate belongsTo)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(CIPHER);
        cipher.init(
                mode,
                new SecretKeySpec(HexFormat.of().parseHex(secret), "AES"),
                new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(belongsTo.getEncoded());
        return cipher;
    }
}
