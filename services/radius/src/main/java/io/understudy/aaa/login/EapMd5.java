package io.understudy.aaa.login;

import io.understudy.aaa.eap.EapMessage;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Device;
import io.understudy.os.io.Digests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * EAP (RFC 3748) with its one method that needs no tunnel. The state between its two steps travels
 * with the device, sealed by its secret, so that the second step may reach another server that
 * knows the device.
 */
final class EapMd5 {

    private static final int REQUEST = 1;
    private static final int RESPONSE = 2;
    private static final int SUCCESS = 3;
    private static final int FAILURE = 4;

    private static final int IDENTITY = 1;
    private static final int NAK = 3;
    private static final int MD5 = 4;
    private static final int TLS = 13;
    private static final int TTLS = 21;
    private static final int PEAP = 25;

    private static final int HEADER = 5;
    private static final int CHALLENGE_LENGTH = 16;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final byte[] message;
    private final Packet request;
    private final Device device;
    private final Instant now;

    EapMd5(Packet request, Device device, Instant now) {
        this.message = request.joined(Attribute.EAP_MESSAGE);
        this.request = request;
        this.device = device;
        this.now = now;
    }

    private byte number() {
        return message.length > 1 ? message[1] : 0;
    }

    private int type() {
        return isResponse() ? message[HEADER - 1] & 0xff : 0;
    }

    private boolean isResponse() {
        return message.length >= HEADER
                && message[0] == RESPONSE
                && (ByteBuffer.wrap(message).getShort(2) & 0xffff) == message.length;
    }

    /** Returns whether the user's side gives a name, or declines a tunnel and wants this method. */
    boolean isBeginning() {
        return type() == IDENTITY || isWanted();
    }

    /** Returns whether a message declines another method, and wants this one. */
    private boolean isWanted() {
        return EapMessage.of(request).wants(MD5);
    }

    /** Returns the request for the second step. */
    LoginVerdict challenge() {
        byte next = (byte) (number() + 1);
        byte[] state = state(next, now.getEpochSecond());
        ByteBuffer eap = ByteBuffer.allocate(HEADER + 1 + CHALLENGE_LENGTH);
        eap.put((byte) REQUEST).put(next).putShort((short) eap.capacity()).put((byte) MD5);
        eap.put((byte) CHALLENGE_LENGTH).put(challenge(state));
        return new LoginVerdict(
                LoginVerdict.Outcome.CHALLENGED,
                "EAP-MD5 goes on",
                "",
                List.of(
                        Attribute.of(Attribute.EAP_MESSAGE, eap.array()),
                        Attribute.of(Attribute.STATE, state)));
    }

    /** Returns the password's sum of the second step; empty if this is none. */
    Optional<ChapDigest> digest() {
        byte[] state = request.first(Attribute.STATE).map(Attribute::value).orElse(new byte[0]);
        boolean whole =
                type() == MD5
                        && message.length > HEADER + CHALLENGE_LENGTH
                        && message[HEADER] == CHALLENGE_LENGTH;
        if (!whole || !isOurs(state)) {
            return Optional.empty();
        }
        byte[] digest = Arrays.copyOfRange(message, HEADER + 1, HEADER + 1 + CHALLENGE_LENGTH);
        return Optional.of(new ChapDigest("EAP-MD5", number(), challenge(state), digest));
    }

    /** Returns why there is no second step. */
    String problem(String noTunnels) {
        return switch (type()) {
            case NAK ->
                    EapMessage.of(request).noCommonMethod("EAP-MSCHAPv2 and EAP-MD5")
                            + (noTunnels.isEmpty() ? "" : ": " + noTunnels);
            case MD5 -> "the answer belongs to no challenge of the last minute";
            case TLS, TTLS, PEAP ->
                    "the tunnel was opened by another server, or too long ago: the user's side"
                            + " begins anew";
            default -> "the EAP message is none that this server knows";
        };
    }

    /** Returns the last message of the conversation. */
    Attribute end(boolean accepted) {
        byte code = (byte) (accepted ? SUCCESS : FAILURE);
        return Attribute.of(Attribute.EAP_MESSAGE, new byte[] {code, number(), 0, 4});
    }

    /** Returns the last message of a conversation that would have ended well. */
    static Attribute failure(Attribute success) {
        byte[] message = success.value().clone();
        message[0] = FAILURE;
        return Attribute.of(Attribute.EAP_MESSAGE, message);
    }

    private byte[] state(byte number, long second) {
        byte[] moment = ByteBuffer.allocate(9).putLong(second).put(number).array();
        byte[] seal = hmac(moment, request.authenticator());
        return ByteBuffer.allocate(moment.length + 32)
                .put(moment)
                .put(request.authenticator())
                .put(seal, 0, 16)
                .array();
    }

    private boolean isOurs(byte[] state) {
        if (state.length != 41 || state[8] != number()) {
            return false;
        }
        byte[] seal = hmac(Arrays.copyOf(state, 9), Arrays.copyOfRange(state, 9, 25));
        Duration age =
                Duration.ofSeconds(now.getEpochSecond() - ByteBuffer.wrap(state).getLong()).abs();
        return MessageDigest.isEqual(Arrays.copyOf(seal, 16), Arrays.copyOfRange(state, 25, 41))
                && age.compareTo(PATIENCE) <= 0;
    }

    private byte[] challenge(byte[] state) {
        return Arrays.copyOf(hmac(new byte[] {'c'}, state), CHALLENGE_LENGTH);
    }

    private byte[] hmac(byte[] purpose, byte[] text) {
        Mac mac = Digests.hmacSha256(device.secret());
        mac.update(purpose);
        return mac.doFinal(text);
    }
}
