package io.understudy.aaa.packet;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A RADIUS packet (RFC 2865, section 3) as it came.
 *
 * @param code what it is: one of the constants here, or a number that nobody here knows
 * @param identifier 0 to 255, with which the answer comes back
 * @param bytes the whole packet without padding, not to be changed
 * @param attributes in their order; those of vendors one by one
 */
public record Packet(int code, int identifier, byte[] bytes, List<Attribute> attributes) {

    public static final int ACCESS_REQUEST = 1;
    public static final int ACCESS_ACCEPT = 2;
    public static final int ACCESS_REJECT = 3;
    public static final int ACCOUNTING_REQUEST = 4;
    public static final int ACCOUNTING_RESPONSE = 5;
    public static final int ACCESS_CHALLENGE = 11;
    public static final int STATUS_SERVER = 12;
    public static final int DISCONNECT_REQUEST = 40;
    public static final int DISCONNECT_ACK = 41;
    public static final int CHANGE_REQUEST = 43;
    public static final int CHANGE_ACK = 44;

    /** The longest packet that may be sent. */
    public static final int LONGEST = 4096;

    static final int HEADER = 20;
    static final int AUTHENTICATOR = 4;
    static final int AUTHENTICATOR_LENGTH = 16;
    private static final int VENDOR_HEADER = 4;

    /**
     * Reads a datagram. Bytes behind the length that the packet states are padding.
     *
     * @throws MalformedPacketException if it is too short or too long, or its attributes do not
     *     fill it exactly
     */
    public static Packet read(ByteBuffer datagram) throws MalformedPacketException {
        int received = datagram.remaining();
        if (received < HEADER) {
            throw new MalformedPacketException(received + " bytes are no packet");
        }
        int start = datagram.position();
        int length = datagram.getShort(start + 2) & 0xffff;
        if (length < HEADER || length > LONGEST || length > received) {
            throw new MalformedPacketException(
                    "it states " + length + " bytes and has " + received);
        }
        byte[] bytes = new byte[length];
        datagram.get(start, bytes);
        return new Packet(bytes[0] & 0xff, bytes[1] & 0xff, bytes, attributes(bytes));
    }

    private static List<Attribute> attributes(byte[] bytes) throws MalformedPacketException {
        List<Attribute> attributes = new ArrayList<>();
        int at = HEADER;
        while (at < bytes.length) {
            int length = at + 1 < bytes.length ? bytes[at + 1] & 0xff : 0;
            if (length < 2 || at + length > bytes.length) {
                throw new MalformedPacketException("the attribute at byte " + at + " is cut off");
            }
            int type = bytes[at] & 0xff;
            byte[] value = Arrays.copyOfRange(bytes, at + 2, at + length);
            if (type != Attribute.VENDOR_SPECIFIC || !addVendors(value, attributes)) {
                attributes.add(Attribute.of(type, value));
            }
            at += length;
        }
        return List.copyOf(attributes);
    }

    /** Vendors are free to write theirs otherwise than the RFC advises: then it stays whole. */
    private static boolean addVendors(byte[] value, List<Attribute> attributes) {
        int before = attributes.size();
        int at = VENDOR_HEADER;
        while (at + 2 <= value.length) {
            int length = value[at + 1] & 0xff;
            if (length < 2 || at + length > value.length) {
                break;
            }
            attributes.add(
                    new Attribute(
                            ByteBuffer.wrap(value).getInt() & 0xffffff,
                            value[at] & 0xff,
                            Arrays.copyOfRange(value, at + 2, at + length)));
            at += length;
        }
        if (at == value.length && attributes.size() > before) {
            return true;
        }
        attributes.subList(before, attributes.size()).clear();
        return false;
    }

    /** Returns the 16 bytes that differ from request to request. */
    public byte[] authenticator() {
        return Arrays.copyOfRange(bytes, AUTHENTICATOR, AUTHENTICATOR + AUTHENTICATOR_LENGTH);
    }

    /** Returns the first attribute of a type of the RFCs. */
    public Optional<Attribute> first(int type) {
        return first(0, type);
    }

    /** Returns the first attribute of a vendor's type. */
    public Optional<Attribute> first(int vendor, int type) {
        for (Attribute attribute : attributes) {
            if (attribute.is(vendor, type)) {
                return Optional.of(attribute);
            }
        }
        return Optional.empty();
    }

    /** Returns the text of the first attribute of a type of the RFCs; empty without one. */
    public String text(int type) {
        return first(type).map(Attribute::text).orElse("");
    }

    /** Returns the address that the sender says it has; empty if it says none. */
    public Optional<String> statedAddress() {
        for (int type : new int[] {Attribute.NAS_IP_ADDRESS, Attribute.NAS_IPV6_ADDRESS}) {
            Optional<Attribute> stated = first(type);
            if (stated.isPresent()) {
                String address = Dictionary.of(type).show(stated.get().value());
                if (!address.startsWith("0x") && !address.equals("0.0.0.0")) {
                    return Optional.of(address);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the values of all attributes of a type, put together: a long one comes in pieces. */
    public byte[] joined(int type) {
        ByteBuffer all = ByteBuffer.allocate(bytes.length);
        attributes.stream().filter(a -> a.is(0, type)).forEach(a -> all.put(a.value()));
        return Arrays.copyOf(all.array(), all.position());
    }
}
