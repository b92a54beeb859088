package io.understudy.aaa.packet;

import java.util.Arrays;
import java.util.Set;

/** The shared secret and request authenticator that hide attributes between two RADIUS peers. */
public record HopKey(byte[] secret, byte[] authenticator) {

    private static final int BLOCK = Encryption.BLOCK;
    private static final int SALT = 2;

    /** Encryption policy and types, the keys of MS-CHAPv1, and the send and receive key. */
    private static final Set<Integer> MPPE = Set.of(7, 8, 12, 16, 17);

    /** Returns whether an attribute sets up the encryption of the user's link (RFC 2548). */
    public static boolean isMppe(Attribute attribute) {
        return attribute.vendor() == Attribute.MICROSOFT && MPPE.contains(attribute.type());
    }

    /** Returns a received attribute for the next hop; unchanged unless its value is hidden. */
    public Attribute reencrypt(Attribute attribute, HopKey next) {
        Encryption encryption = encryption(attribute);
        int start = start(encryption);
        if (encryption == Encryption.NONE) {
            return attribute;
        }
        byte[] value = attribute.value();
        byte[] result = value.clone();
        for (int at = start; at < value.length; at += BLOCK) {
            byte[] oldMask = mask(encryption, value, start, at);
            byte[] newMask = next.mask(encryption, result, start, at);
            for (int i = 0; i < BLOCK && at + i < value.length; i++) {
                result[at + i] ^= (byte) (oldMask[i] ^ newMask[i]);
            }
        }
        return new Attribute(
                attribute.vendor(), attribute.type(), result, Encryption.NONE, attribute.format());
    }

    /** Returns a received attribute with its value in clear, without salt, length and padding. */
    public Attribute decrypt(Attribute attribute) {
        Encryption encryption = encryption(attribute);
        int start = start(encryption);
        byte[] hidden = attribute.value();
        if (encryption == Encryption.NONE || hidden.length <= start) {
            return attribute;
        }
        byte[] clear = hidden.clone();
        for (int at = start; at < hidden.length; at += BLOCK) {
            byte[] mask = mask(encryption, hidden, start, at);
            for (int i = 0; i < BLOCK && at + i < hidden.length; i++) {
                clear[at + i] ^= mask[i];
            }
        }
        int end = clear.length;
        if (start == 0) {
            while (end > 0 && clear[end - 1] == 0) {
                end--;
            }
            return new Attribute(attribute.vendor(), attribute.type(), Arrays.copyOf(clear, end));
        }
        int tagLength = start - SALT;
        int length = Math.min(clear[start] & 0xff, end - start - 1);
        byte[] value = Arrays.copyOf(clear, tagLength + length);
        System.arraycopy(clear, start + 1, value, tagLength, length);
        return new Attribute(attribute.vendor(), attribute.type(), value);
    }

    private static Encryption encryption(Attribute attribute) {
        return attribute.is(0, Attribute.USER_PASSWORD)
                ? Encryption.PASSWORD
                : Dictionary.find(attribute)
                        .map(Dictionary.Entry::encryption)
                        .orElse(Encryption.NONE);
    }

    /** Returns how many bytes of tag and salt come before the encrypted ones. */
    private static int start(Encryption encryption) {
        return switch (encryption) {
            case NONE, PASSWORD, ASCEND -> 0;
            case SALTED -> SALT;
            case TAGGED_SALTED -> 1 + SALT;
        };
    }

    private byte[] mask(Encryption encryption, byte[] hidden, int start, int at) {
        if (at > start) {
            return Proof.md5(secret, Arrays.copyOfRange(hidden, at - BLOCK, at));
        }
        byte[] salt = Arrays.copyOfRange(hidden, Math.max(0, start - SALT), start);
        return encryption == Encryption.ASCEND
                ? Proof.md5(authenticator, secret)
                : Proof.md5(secret, authenticator, salt);
    }
}
