package io.understudy.presence.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The client's two messages of SCRAM-SHA-1 (RFC 5802), in Base64. */
public final class ScramClient {

    private final String header;
    private final String first;
    private final String password;

    /** An empty authorization identity is left out. */
    public ScramClient(String identity, String name, String password) {
        this.header = identity.isEmpty() ? "n,," : "n,a=" + identity + ",";
        this.first = "n=" + name + ",r=" + UUID.randomUUID();
        this.password = password;
    }

    public String first() {
        return encode(header + first);
    }

    /** Returns the response to a {@code challenge} element. */
    public String last(String element) {
        String challenge =
                new String(Base64.getDecoder().decode(element.replaceAll("<[^>]*>", "")), UTF_8);
        String[] fields = challenge.split(",", -1);
        String last = "c=" + encode(header) + "," + fields[0];
        PBEKeySpec spec =
                new PBEKeySpec(
                        password.toCharArray(),
                        Base64.getDecoder().decode(fields[1].substring(2)),
                        Integer.parseInt(fields[2].substring(2)),
                        160);
        try {
            byte[] salted =
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA1")
                            .generateSecret(spec)
                            .getEncoded();
            byte[] key = hmac(salted, "Client Key");
            byte[] proof =
                    hmac(
                            MessageDigest.getInstance("SHA-1").digest(key),
                            String.join(",", first, challenge, last));
            for (int i = 0; i < proof.length; i++) {
                proof[i] = (byte) (proof[i] ^ key[i]);
            }
            return encode(last + ",p=" + Base64.getEncoder().encodeToString(proof));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(key, "HmacSHA1"));
        return mac.doFinal(text.getBytes(UTF_8));
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
