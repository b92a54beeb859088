package io.understudy.cluster.tls;

import io.understudy.os.io.Digests;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Provider;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import org.conscrypt.Conscrypt;

/**
 * SHA-256, AES and TLS in native code. The app server runs without the JDK's optimising compiler,
 * and without that the JDK's own do a tenth and less of it. Where there is no native library for
 * the host, the JDK's own are used.
 */
public final class NativeCrypto {

    private static final Optional<Provider> PROVIDER = load();

    private NativeCrypto() {}

    private static Optional<Provider> load() {
        try {
            return Conscrypt.isAvailable()
                    ? Optional.of(Conscrypt.newProvider())
                    : Optional.empty();
        } catch (NoClassDefFoundError left) {
            // Guard, witness and command are without it: they carry little and are to start fast.
            return Optional.empty();
        } catch (LinkageError | RuntimeException e) {
            System.getLogger(NativeCrypto.class.getName())
                    .log(
                            System.Logger.Level.INFO,
                            "No native ciphers on this host: copying takes several times the"
                                    + " processor time",
                            e);
            return Optional.empty();
        }
    }

    /** Returns what is to be asked first; never installed for the rest of the process. */
    public static Optional<Provider> provider() {
        return PROVIDER;
    }

    /** Returns a new SHA-256. */
    public static MessageDigest sha256() {
        return digest("SHA-256");
    }

    /** Returns a new digest of an algorithm that every JDK has. */
    public static MessageDigest digest(String algorithm) {
        try {
            return PROVIDER.isPresent()
                    ? MessageDigest.getInstance(algorithm, PROVIDER.get())
                    : MessageDigest.getInstance(algorithm);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }

    /** Returns the HMAC-SHA-256 (RFC 2104) of some bytes one after another. */
    public static byte[] hmac(byte[] key, byte[]... texts) {
        Mac mac = Digests.hmacSha256(key);
        for (byte[] text : texts) {
            mac.update(text);
        }
        return mac.doFinal();
    }

    /** Returns a new AES-GCM. */
    public static Cipher aesGcm() throws GeneralSecurityException {
        return PROVIDER.isPresent()
                ? Cipher.getInstance("AES/GCM/NoPadding", PROVIDER.get())
                : Cipher.getInstance("AES/GCM/NoPadding");
    }
}
