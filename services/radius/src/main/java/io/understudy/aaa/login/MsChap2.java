package io.understudy.aaa.login;

import io.understudy.aaa.directory.Credential;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.policy.KnownPassword;
import io.understudy.aaa.policy.KnownPassword.Form;
import io.understudy.os.io.Digests;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * MS-CHAPv2 (RFC 2759): both sides prove that they know the password.
 *
 * @param name as the user typed it, without domain
 * @param challenge of the device
 * @param response the attribute: number, flags, 16 bytes of the user's own challenge, 8 reserved,
 *     24 of answer
 */
record MsChap2(String name, byte[] challenge, byte[] response) implements Shown {

    static final int LENGTH = 50;
    static final int CHALLENGE_LENGTH = 16;
    private static final int ANSWER = 26;

    private static final byte[] SERVER =
            "Magic server to client signing constant".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] PADDING =
            "Pad to make it do more than one iteration".getBytes(StandardCharsets.US_ASCII);

    @Override
    public String method() {
        return "MS-CHAPv2";
    }

    @Override
    public boolean canJudge(Form form) {
        return form == Form.CLEAR || form == Form.NT;
    }

    @Override
    public boolean is(KnownPassword stored) {
        byte[] hash = NtHash.of(stored);
        return hash.length > 0
                && MessageDigest.isEqual(
                        ntResponse(hash, both()), Arrays.copyOfRange(response, ANSWER, LENGTH));
    }

    /** Returns what a domain controller needs to verify the response. */
    Credential credential() {
        return new Credential.MsChap(both(), Arrays.copyOfRange(response, ANSWER, LENGTH));
    }

    byte[] both() {
        byte[] sum =
                sha1(
                        Arrays.copyOfRange(response, 2, 2 + CHALLENGE_LENGTH),
                        challenge,
                        name.getBytes(StandardCharsets.UTF_8));
        return Arrays.copyOf(sum, 8);
    }

    /** Three DES keys of seven bytes each, the last one mostly zeros, encrypt the challenges. */
    static byte[] ntResponse(byte[] hash, byte[] challenge) {
        byte[] keys = Arrays.copyOf(hash, 21);
        byte[] made = new byte[24];

        for (int i = 0; i < 3; i++) {
            byte[] part = des(Arrays.copyOfRange(keys, i * 7, i * 7 + 7), challenge);
            System.arraycopy(part, 0, made, i * 8, 8);
        }
        return made;
    }

    @Override
    public List<Attribute> acceptance(KnownPassword stored) {
        return success(NtHash.md4(NtHash.of(stored)));
    }

    @Override
    public List<Attribute> rejection() {
        return List.of(failure());
    }

    /** Returns the proof that this server knows the password too, and the MPPE keys. */
    List<Attribute> success(byte[] hashOfNtHash) {
        byte[] ntResponse = Arrays.copyOfRange(response, ANSWER, LENGTH);
        byte[] first = sha1(hashOfNtHash, ntResponse, SERVER);
        String sum = HexFormat.of().withUpperCase().formatHex(sha1(first, both(), PADDING));
        List<Attribute> attributes = new ArrayList<>();
        attributes.add(attribute(Attribute.MS_CHAP2_SUCCESS, "S=" + sum));
        attributes.addAll(MppeKeys.forVersion2(hashOfNtHash, ntResponse));
        return attributes;
    }

    /** Returns what tells the user's side that the password is wrong and not to be tried again. */
    Attribute failure() {
        String again = HexFormat.of().withUpperCase().formatHex(challenge);
        return attribute(Attribute.MS_CHAP_ERROR, "E=691 R=0 C=" + again + " V=3 M=Refused");
    }

    private Attribute attribute(int type, String text) {
        byte[] value = ("?" + text).getBytes(StandardCharsets.US_ASCII);
        value[0] = response[0];
        return new Attribute(Attribute.MICROSOFT, type, value);
    }

    static byte[] sha1(byte[]... parts) {
        MessageDigest sha1 = Digests.of("SHA-1");
        for (byte[] part : parts) {
            sha1.update(part);
        }
        return sha1.digest();
    }

    private static byte[] des(byte[] seven, byte[] text) {
        long bits = 0;
        for (byte one : seven) {
            bits = bits << 8 | one & 0xff;
        }
        byte[] key = new byte[8];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (bits >> 49 - 7 * i << 1);
        }
        try {
            Cipher des = Cipher.getInstance("DES/ECB/NoPadding");
            des.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "DES"));
            return des.doFinal(text);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each Java has DES", e);
        }
    }
}
