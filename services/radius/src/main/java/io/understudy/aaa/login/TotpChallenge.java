package io.understudy.aaa.login;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Ruling;
import io.understudy.os.io.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * The State attribute of an Access-Challenge, which proves that the user has just sent the right
 * password to this device. It is signed, not stored, so the response may reach the other node. The
 * signature covers the stored password: the shared secret alone is not enough to forge it.
 */
final class TotpChallenge {
    private static final byte[] PREFIX = "totp".getBytes(StandardCharsets.US_ASCII);
    private static final long VALID_SECONDS = 120;
    private static final int MAC_LENGTH = 16;
    private static final int LENGTH = PREFIX.length + Long.BYTES + MAC_LENGTH;

    private final Device device;
    private final List<String> signed = new ArrayList<>();

    TotpChallenge(Device device, String user, Ruling ruling) {
        this.device = device;
        signed.add(user);
        ruling.passwords().forEach(password -> signed.add(password.value()));
        signed.add(ruling.open().orElse(""));
    }

    /** Returns the State of a request that responds to such a challenge. */
    static Optional<byte[]> stateOf(Packet request) {
        return request.first(Attribute.STATE)
                .map(Attribute::value)
                .filter(
                        state ->
                                state.length == LENGTH
                                        && Arrays.equals(
                                                state, 0, PREFIX.length, PREFIX, 0, PREFIX.length));
    }

    /** Returns the attributes of the Access-Challenge. */
    List<Attribute> attributes(Instant now) {
        return List.of(
                RadiusRequests.text(Attribute.REPLY_MESSAGE, TotpLogins.PROMPT),
                Attribute.of(Attribute.STATE, state(now.getEpochSecond())));
    }

    boolean isValid(byte[] state, Instant now) {
        long issued = ByteBuffer.wrap(state).getLong(PREFIX.length);
        return MessageDigest.isEqual(state(issued), state)
                && Math.abs(now.getEpochSecond() - issued) <= VALID_SECONDS;
    }

    private byte[] state(long issued) {
        ByteBuffer state = ByteBuffer.allocate(LENGTH).put(PREFIX).putLong(issued);
        Mac mac = Digests.hmacSha256(device.secret());
        mac.update(state.array());
        signed.forEach(
                text -> mac.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8)));
        return state.put(mac.doFinal(), 0, MAC_LENGTH).array();
    }
}
