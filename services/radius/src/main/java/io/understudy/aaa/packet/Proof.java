package io.understudy.aaa.packet;

import io.understudy.os.io.Digests;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Proofs and hidden values by the secret that a device shares with this server (RFC 2865, 2866,
 * 2869). The rules ask for MD5; nothing here is meant to be safe without it.
 */
public final class Proof {

    private static final int BLOCK = 16;
    private static final ThreadLocal<MessageDigest> MD5 = ThreadLocal.withInitial(Proof::newMd5);
    private static final ThreadLocal<Mac> HMAC = ThreadLocal.withInitial(Proof::newHmac);

    /** A salt must be unique, not secret. */
    private static final AtomicInteger SALTS = new AtomicInteger(new Random().nextInt());

    private Proof() {}

    /**
     * Returns whether the request has a Message-Authenticator that the secret made. It is looked
     * for in the bytes, as it covers them with itself set to zero.
     */
    public static boolean hasMessageAuthenticator(Packet request, byte[] secret) {
        byte[] covered = request.bytes().clone();
        int found = -1;
        for (int at = Packet.HEADER; at < covered.length; at += covered[at + 1] & 0xff) {
            if ((covered[at] & 0xff) == Attribute.MESSAGE_AUTHENTICATOR) {
                if (found >= 0 || (covered[at + 1] & 0xff) != BLOCK + 2) {
                    return false;
                }
                found = at + 2;
            }
        }
        if (found < 0) {
            return false;
        }
        byte[] stated = Arrays.copyOfRange(covered, found, found + BLOCK);
        Arrays.fill(covered, found, found + BLOCK, (byte) 0);
        return MessageDigest.isEqual(stated, hmac(secret, covered));
    }

    /** Returns whether the secret made the authenticator of an Accounting-Request. */
    public static boolean isAccountingOf(Packet request, byte[] secret) {
        byte[] covered = request.bytes().clone();
        Arrays.fill(covered, Packet.AUTHENTICATOR, Packet.AUTHENTICATOR + BLOCK, (byte) 0);
        return MessageDigest.isEqual(request.authenticator(), md5(covered, secret));
    }

    /** Returns the password that User-Password hides. */
    public static byte[] password(Packet request, byte[] hidden, byte[] secret) {
        byte[] clear = new byte[hidden.length / BLOCK * BLOCK];
        byte[] before = request.authenticator();
        for (int at = 0; at < clear.length; at += BLOCK) {
            byte[] mask = md5(secret, before);
            for (int i = 0; i < BLOCK; i++) {
                clear[at + i] = (byte) (hidden[at + i] ^ mask[i]);
            }
            before = Arrays.copyOfRange(hidden, at, at + BLOCK);
        }
        int end = clear.length;
        while (end > 0 && clear[end - 1] == 0) {
            end--;
        }
        return Arrays.copyOf(clear, end);
    }

    /**
     * Writes the answer to a request: to a login with a Message-Authenticator, which comes first,
     * and always with the Proxy-States of the request behind its own attributes. Attributes that no
     * longer fit are left out, so an Access-Accept is checked with {@link #fits} first.
     */
    public static byte[] answer(
            Packet request, int code, List<Attribute> attributes, byte[] secret) {
        ByteBuffer answer =
                ByteBuffer.allocate(Math.min(size(request, attributes), Packet.LONGEST));
        answer.put((byte) code).put((byte) request.identifier()).putShort((short) 0);
        answer.put(request.bytes(), Packet.AUTHENTICATOR, BLOCK);
        boolean signed = code != Packet.ACCOUNTING_RESPONSE;
        if (signed) {
            answer.put((byte) Attribute.MESSAGE_AUTHENTICATOR).put((byte) (BLOCK + 2));
            answer.put(new byte[BLOCK]);
        }
        List<Attribute> proxies =
                request.attributes().stream().filter(a -> a.is(0, Attribute.PROXY_STATE)).toList();
        int reserved = proxies.stream().mapToInt(Attribute::size).sum();
        for (Attribute attribute : attributes) {
            if (isSent(attribute) && attribute.size() <= answer.remaining() - reserved) {
                put(answer, attribute, secret);
            }
        }
        proxies.forEach(proxy -> put(answer, proxy, secret));
        answer.putShort(2, (short) answer.position());
        byte[] bytes = Arrays.copyOf(answer.array(), answer.position());
        if (signed) {
            System.arraycopy(hmac(secret, bytes), 0, bytes, Packet.HEADER + 2, BLOCK);
        }
        System.arraycopy(md5(bytes, secret), 0, bytes, Packet.AUTHENTICATOR, BLOCK);
        return bytes;
    }

    /** Empty values are illegal, and an answer has only its own Message-Authenticator. */
    private static boolean isSent(Attribute attribute) {
        return attribute.value().length > 0 && !attribute.is(0, Attribute.MESSAGE_AUTHENTICATOR);
    }

    /**
     * Returns whether the answer to a login has room for these attributes and {@code spare} bytes.
     */
    public static boolean fits(Packet request, List<Attribute> attributes, int spare) {
        return size(request, attributes) + spare <= Packet.LONGEST;
    }

    private static int size(Packet request, List<Attribute> attributes) {
        int size = Packet.HEADER + BLOCK + 2;
        for (Attribute attribute : attributes) {
            size += attribute.size();
        }
        for (Attribute attribute : request.attributes()) {
            size += attribute.is(0, Attribute.PROXY_STATE) ? attribute.size() : 0;
        }
        return size;
    }

    /** Appends an attribute, encrypted with the authenticator that the packet has so far. */
    static void put(ByteBuffer packet, Attribute attribute, byte[] secret) {
        byte[] value = attribute.value();
        if (attribute.encryption() != Encryption.NONE) {
            byte[] authenticator = new byte[BLOCK];
            packet.get(Packet.AUTHENTICATOR, authenticator);
            value =
                    attribute
                            .encryption()
                            .encrypt(value, secret, authenticator, SALTS.incrementAndGet());
        }
        if (attribute.vendor() != 0) {
            packet.put((byte) Attribute.VENDOR_SPECIFIC).put((byte) attribute.size());
            packet.putInt(attribute.vendor());
        }
        attribute.format().put(packet, attribute.type(), value.length);
        packet.put(value);
    }

    /** Returns the MD5 sum of parts put together. */
    public static byte[] md5(byte[]... parts) {
        MessageDigest md5 = MD5.get();
        md5.reset();
        for (byte[] part : parts) {
            md5.update(part);
        }
        return md5.digest();
    }

    private static MessageDigest newMd5() {
        return Digests.of("MD5");
    }

    private static Mac newHmac() {
        try {
            return Mac.getInstance("HmacMD5");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each Java has HmacMD5", e);
        }
    }

    static byte[] hmac(byte[] secret, byte[] text) {
        try {
            Mac mac = HMAC.get();
            mac.init(new SecretKeySpec(secret, "HmacMD5"));
            return mac.doFinal(text);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each Java has HmacMD5", e);
        }
    }
}
