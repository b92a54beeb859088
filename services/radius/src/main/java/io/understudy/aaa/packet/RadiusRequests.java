package io.understudy.aaa.packet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Random;

/** Writes requests as devices do. */
public final class RadiusRequests {

    private final Random random;
    private final byte[] secret;
    private int identifier;

    /**
     * @param random makes what must not be guessed
     * @param secret shared with the server
     */
    public RadiusRequests(Random random, String secret) {
        this(random, secret.getBytes(StandardCharsets.UTF_8));
    }

    public RadiusRequests(Random random, byte[] secret) {
        this(random, secret, random.nextInt(256));
    }

    /**
     * @param identifier of the first request
     */
    public RadiusRequests(Random random, byte[] secret, int identifier) {
        this.random = random;
        this.secret = secret;
        this.identifier = identifier;
    }

    /** Returns an attribute of the RFCs whose value is text. */
    public static Attribute text(int type, String value) {
        return Attribute.of(type, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns 16 bytes that no request has had. */
    public byte[] authenticator() {
        byte[] authenticator = new byte[16];
        random.nextBytes(authenticator);
        return authenticator;
    }

    /**
     * Returns an Access-Request.
     *
     * @param signed whether it has a Message-Authenticator
     */
    public byte[] login(boolean signed, byte[] authenticator, Attribute... attributes) {
        return build(Packet.ACCESS_REQUEST, signed, authenticator, attributes);
    }

    private byte[] build(int code, boolean signed, byte[] authenticator, Attribute... attributes) {
        ByteBuffer packet = begin(code, authenticator);
        if (signed) {
            packet.put((byte) 80).put((byte) 18).put(new byte[16]);
        }
        Arrays.stream(attributes).forEach(a -> Proof.put(packet, a, secret));
        byte[] bytes = end(packet);
        if (signed) {
            System.arraycopy(Proof.hmac(secret, bytes), 0, bytes, 22, 16);
        }
        return bytes;
    }

    /** Returns the question whether a server is there (RFC 5997). */
    public byte[] status() {
        byte[] bytes = login(true, authenticator());
        bytes[0] = Packet.STATUS_SERVER;
        Arrays.fill(bytes, 22, 38, (byte) 0);
        System.arraycopy(Proof.hmac(secret, bytes), 0, bytes, 22, 16);
        return bytes;
    }

    /** Returns an Accounting-Request. */
    public byte[] accounting(Attribute... attributes) {
        return order(Packet.ACCOUNTING_REQUEST, false, attributes);
    }

    /**
     * Returns a request whose authenticator proves the secret.
     *
     * @param signed whether it has a Message-Authenticator (RFC 5176, section 3.4)
     */
    public byte[] order(int code, boolean signed, Attribute... attributes) {
        byte[] bytes = build(code, signed, new byte[16], attributes);
        System.arraycopy(Proof.md5(bytes, secret), 0, bytes, 4, 16);
        return bytes;
    }

    /** Returns whether an answer is one to this request, by a server that knows the secret. */
    public boolean isAnswered(byte[] request, Packet answer) {
        byte[] covered = answer.bytes().clone();
        System.arraycopy(request, Packet.AUTHENTICATOR, covered, Packet.AUTHENTICATOR, 16);
        return answer.identifier() == (request[1] & 0xff)
                && MessageDigest.isEqual(answer.authenticator(), Proof.md5(covered, secret));
    }

    /** Returns User-Password for a request with this authenticator (RFC 2865, section 5.2). */
    public Attribute password(String password, byte[] authenticator) {
        byte[] text = password.getBytes(StandardCharsets.UTF_8);
        byte[] hidden = Encryption.PASSWORD.encrypt(text, secret, authenticator, 0);
        return Attribute.of(Attribute.USER_PASSWORD, hidden);
    }

    private ByteBuffer begin(int code, byte[] authenticator) {
        return ByteBuffer.allocate(Packet.LONGEST)
                .put((byte) code)
                .put((byte) identifier++)
                .putShort((short) 0)
                .put(authenticator);
    }

    private static byte[] end(ByteBuffer packet) {
        packet.putShort(2, (short) packet.position());
        return Arrays.copyOf(packet.array(), packet.position());
    }
}
