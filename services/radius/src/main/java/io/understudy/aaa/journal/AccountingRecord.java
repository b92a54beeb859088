package io.understudy.aaa.journal;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/**
 * An accounting packet as it came, with what is not in it.
 *
 * @param arrived when
 * @param from the address of the device
 */
public record AccountingRecord(Instant arrived, InetAddress from, byte[] packet) {

    /** The first byte of such a record. */
    private static final byte KIND = 1;

    private static final int HEADER = 10;

    /** Reads a record of the journal; empty if it is of another kind. */
    public static Optional<AccountingRecord> read(byte[] bytes) {
        if (bytes.length < HEADER || bytes[0] != KIND) {
            return Optional.empty();
        }
        ByteBuffer record = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
        Instant arrived = Instant.ofEpochMilli(record.getLong());
        byte[] address = new byte[record.get()];
        record.get(address);
        byte[] packet = new byte[record.remaining()];
        record.get(packet);
        try {
            return Optional.of(
                    new AccountingRecord(arrived, InetAddress.getByAddress(address), packet));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("only whole addresses are written", e);
        }
    }

    /** Returns the record as the journal keeps it. */
    public byte[] bytes() {
        byte[] address = from.getAddress();
        return ByteBuffer.allocate(HEADER + address.length + packet.length)
                .put(KIND)
                .putLong(arrived.toEpochMilli())
                .put((byte) address.length)
                .put(address)
                .put(packet)
                .array();
    }
}
