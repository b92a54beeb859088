package io.understudy.aaa.session;

import io.understudy.aaa.journal.AccountingRecord;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.VoucherNames;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A device's word on a session, or on all its sessions.
 *
 * @param at when it happened, as far as can be told from its arrival
 * @param began when the session began, reckoned from its length
 * @param key the same for all that this device says under this session's number; devices that have
 *     one name are told apart by the addresses that they state
 * @param device its address as it states it, else the one that it sent from
 * @param client the address that the record came from
 * @param timestamped whether {@code at} is the device's own timestamp
 */
record SessionEvent(
        Kind kind,
        Instant at,
        Instant began,
        String key,
        String device,
        Packet packet,
        Instant arrived,
        boolean timestamped,
        String client) {

    /** A device's clock that is off by more counts for nothing. */
    private static final Duration TRUSTED = Duration.ofMinutes(5);

    private static final int NAS_IDENTIFIER = 32;
    private static final int STATUS = 40;
    private static final int DELAY = 41;
    private static final int SESSION_ID = Session.NUMBER;
    private static final int SESSION_TIME = 46;
    private static final int EVENT_TIMESTAMP = 55;

    /** The kinds of events that devices tell. */
    enum Kind {
        START,
        INTERIM,
        STOP,
        /** The device has started or is going down: none of its sessions goes on. */
        DEVICE
    }

    /** Reads a record; empty if it tells of no session. */
    static Optional<SessionEvent> of(AccountingRecord record) {
        Packet packet;
        try {
            packet = VoucherNames.separate(Packet.read(ByteBuffer.wrap(record.packet())));
        } catch (MalformedPacketException e) {
            return Optional.empty();
        }
        Kind kind =
                switch ((int) number(packet, STATUS)) {
                    case 1 -> Kind.START;
                    case 2 -> Kind.STOP;
                    case 3 -> Kind.INTERIM;
                    case 7, 8 -> Kind.DEVICE;
                    default -> null;
                };
        if (kind == null || kind != Kind.DEVICE && packet.text(SESSION_ID).isEmpty()) {
            return Optional.empty();
        }
        Instant at = at(packet, record.arrived());
        Optional<String> stated = packet.statedAddress();
        String device = stated.orElseGet(() -> record.from().getHostAddress());
        String identity = packet.text(NAS_IDENTIFIER);
        String owner = identity.isEmpty() ? device : identity + '\0' + stated.orElse("");
        byte[] key =
                Proof.md5(
                        owner.getBytes(StandardCharsets.UTF_8),
                        new byte[1],
                        packet.text(SESSION_ID).getBytes(StandardCharsets.UTF_8));
        return Optional.of(
                new SessionEvent(
                        kind,
                        at,
                        at.minusSeconds(number(packet, SESSION_TIME)),
                        HexFormat.of().formatHex(key),
                        device,
                        packet,
                        record.arrived(),
                        at.getEpochSecond() == number(packet, EVENT_TIMESTAMP),
                        record.from().getHostAddress().split("%", 2)[0]));
    }

    private static Instant at(Packet packet, Instant arrived) {
        Instant reckoned = arrived.minusSeconds(number(packet, DELAY));
        long stated = number(packet, EVENT_TIMESTAMP);
        Instant said = Instant.ofEpochSecond(stated);
        boolean trusted = Duration.between(reckoned, said).abs().compareTo(TRUSTED) <= 0;
        return stated != 0 && trusted ? said : reckoned;
    }

    private static long number(Packet packet, int type) {
        return packet.first(type)
                .map(Attribute::value)
                .filter(value -> value.length == 4)
                .map(value -> ByteBuffer.wrap(value).getInt() & 0xffffffffL)
                .orElse(0L);
    }

    long seconds() {
        return number(packet, SESSION_TIME);
    }

    boolean statesSeconds() {
        return packet.first(SESSION_TIME).isPresent();
    }

    boolean statesGigawords() {
        return packet.first(52).isPresent() || packet.first(53).isPresent();
    }

    long received() {
        return octets(42, 52);
    }

    long sent() {
        return octets(43, 53);
    }

    /** Returns a counter of bytes: its upper half has an attribute of its own. */
    private long octets(int low, int high) {
        return number(packet, high) << 32 | number(packet, low);
    }

    /** Returns an attribute as people write it; null without one, which a table understands. */
    String text(int type) {
        return packet.first(type)
                .map(Attribute::value)
                .map(Dictionary.of(type)::show)
                .filter(text -> !text.isEmpty())
                .map(Tables::storable)
                .orElse(null);
    }
}
