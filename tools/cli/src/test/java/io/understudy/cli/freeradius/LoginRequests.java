package io.understudy.cli.freeradius;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.packet.RadiusRequests;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/** Encodes logins that are written {@code NAME METHOD PASSWORD [ATTRIBUTE=VALUE ...]}. */
final class LoginRequests {

    /** The passwords that MS-CHAP can use, with what FreeRADIUS's smbencrypt prints for them. */
    static final Map<String, String> NT_HASHES =
            Map.of(
                    "one",
                    "E721AA5317844363F6C833A3FF4C1638",
                    "two",
                    "A2C5AB8521B0E026764FE2F73B049DEF");

    private final RadiusRequests requests = new RadiusRequests(new Random(1), SourceSite.SECRET);

    byte[] encode(String login) throws GeneralSecurityException {
        String[] words = login.split(" ", -1);
        byte[] authenticator = requests.authenticator();
        List<Attribute> attributes = new ArrayList<>();
        attributes.add(RadiusRequests.text(Attribute.USER_NAME, words[0]));
        switch (words[1]) {
            case "pap" -> attributes.add(requests.password(words[2], authenticator));
            case "chap" -> {
                byte[] digest =
                        Proof.md5(
                                new byte[1],
                                words[2].getBytes(StandardCharsets.UTF_8),
                                authenticator);
                attributes.add(
                        Attribute.of(
                                Attribute.CHAP_PASSWORD,
                                ByteBuffer.allocate(17).put(1, digest).array()));
            }
            default -> attributes.addAll(msChap(words[2], Arrays.copyOf(authenticator, 8)));
        }
        for (int i = 3; i < words.length; i++) {
            String[] pair = words[i].split("=", 2);
            attributes.add(Dictionary.parse(pair[0], pair[1]));
        }
        return requests.login(true, authenticator, attributes.toArray(Attribute[]::new));
    }

    /** RFC 2433, appendix A.7. */
    @SuppressWarnings("InsecureCryptoUsage") // The protocol prescribes DES.
    private static List<Attribute> msChap(String password, byte[] challenge)
            throws GeneralSecurityException {
        byte[] hash = Arrays.copyOf(HexFormat.of().parseHex(NT_HASHES.get(password)), 21);
        ByteBuffer response = ByteBuffer.allocate(50).put(1, (byte) 1).position(26);
        for (int part = 0; part < 3; part++) {
            long bits = new BigInteger(1, hash, part * 7, 7).longValue();
            byte[] key = new byte[8];
            for (int i = 0; i < key.length; i++) {
                key[i] = (byte) (bits >> (49 - 7 * i) << 1);
            }
            Cipher des = Cipher.getInstance("DES/ECB/NoPadding");
            des.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "DES"));
            response.put(des.doFinal(challenge));
        }
        return List.of(
                new Attribute(Attribute.MICROSOFT, Attribute.MS_CHAP_CHALLENGE, challenge),
                new Attribute(Attribute.MICROSOFT, 1, response.array()));
    }
}
