package io.understudy.host.address;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the kernel's answer to a request for all addresses (rtnetlink(7), RTM_GETADDR). Pure. */
final class AddressDump {

    private static final short DONE = 3;
    private static final short ERROR = 2;
    private static final short NEW_ADDRESS = 20;
    private static final short ADDRESS = 1;
    private static final short LOCAL = 2;
    private static final int HEADER = 16;
    private static final int ADDRESS_HEADER = 8;
    private static final int ATTRIBUTE_HEADER = 4;
    private static final int SECONDARY = 1;

    private final int sequence;
    private final List<Installed> found = new ArrayList<>();

    /**
     * @param sequence of the request; answers to others are passed over
     */
    AddressDump(int sequence) {
        this.sequence = sequence;
    }

    /** Returns what was read, in the kernel's order. */
    List<Installed> found() {
        return found;
    }

    /**
     * Reads what one call of recv(2) brought.
     *
     * @param in in the byte order of this host
     * @return whether that was the last of it
     */
    boolean read(ByteBuffer in, int length) {
        int at = 0;
        while (length - at >= HEADER) {
            int size = in.getInt(at);
            if (size < HEADER || size > length - at) {
                return true;
            }
            short type = in.getShort(at + 4);
            if (in.getInt(at + 8) == sequence) {
                if (type == DONE || type == ERROR) {
                    return true;
                }
                if (type == NEW_ADDRESS) {
                    address(in, at + HEADER, at + size);
                }
            }
            at += aligned(size);
        }
        return false;
    }

    private void address(ByteBuffer in, int start, int end) {
        byte[] address = new byte[0];
        byte[] local = new byte[0];
        int at = start + ADDRESS_HEADER;
        while (end - at >= ATTRIBUTE_HEADER) {
            int size = in.getShort(at) & 0xFFFF;
            if (size < ATTRIBUTE_HEADER || size > end - at) {
                break;
            }
            byte[] value = Arrays.copyOfRange(in.array(), at + ATTRIBUTE_HEADER, at + size);
            short type = in.getShort(at + 2);
            if (type == ADDRESS) {
                address = value;
            } else if (type == LOCAL) {
                local = value;
            }
            at += aligned(size);
        }
        // Of a tunnel, ADDRESS is the other end; IPv6 has no LOCAL elsewhere.
        byte[] own = local.length > 0 ? local : address;
        boolean secondary = own.length == 4 && (in.get(start + 2) & SECONDARY) != 0;
        found.add(new Installed(in.getInt(start + 4), own, in.get(start + 1) & 0xFF, secondary));
    }

    private static int aligned(int size) {
        return size + 3 & ~3;
    }
}
