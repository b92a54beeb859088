package io.understudy.host.address;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A filter in the kernel (classic BPF) that chooses the frames which a packet socket receives. */
final class FrameFilter {

    private static final int SO_ATTACH_FILTER = 26;

    private static final int LOAD_WORD = 0x20;
    private static final int LOAD_HALF = 0x28;
    private static final int LOAD_BYTE = 0x30;
    private static final int IF_EQUAL = 0x15;
    private static final int RETURN = 0x06;

    /** The kernel's own offset for the type of a packet; 4 is outgoing (linux/filter.h). */
    private static final int PACKET_TYPE = 0xFFFFF000 + 4;

    private static final int OUTGOING = 4;

    private static final int[][] CLAIMS = {
        {LOAD_HALF, 0, 0, PACKET_TYPE},
        {IF_EQUAL, 8, 0, OUTGOING},
        {LOAD_HALF, 0, 0, 12},
        {IF_EQUAL, 5, 0, 0x0806},
        {IF_EQUAL, 0, 5, 0x86DD},
        {LOAD_BYTE, 0, 0, 20},
        {IF_EQUAL, 0, 3, 58},
        {LOAD_BYTE, 0, 0, 54},
        {IF_EQUAL, 0, 1, 136},
        {RETURN, 0, 0, 0x40000},
        {RETURN, 0, 0, 0},
    };

    /** Each step is an operation, a jump if true, a jump if not, and an operand. */
    private final int[][] steps;

    private FrameFilter(int[][] steps) {
        this.steps = steps;
    }

    /** Passes other hosts' ARP frames and neighbour advertisements, which may claim an address. */
    static FrameFilter claims() {
        return new FrameFilter(CLAIMS);
    }

    /** Passes the ARP, ICMP and ICMPv6 frames of one sender. */
    static FrameFilter controlFramesOf(byte[] mac) {
        ByteBuffer sender = ByteBuffer.wrap(mac);
        return new FrameFilter(
                new int[][] {
                    {LOAD_WORD, 0, 0, 6},
                    {IF_EQUAL, 0, 11, sender.getInt(0)},
                    {LOAD_HALF, 0, 0, 10},
                    {IF_EQUAL, 0, 9, sender.getShort(4) & 0xFFFF},
                    {LOAD_HALF, 0, 0, 12},
                    {IF_EQUAL, 6, 0, Frames.ETHERTYPE_ARP},
                    {IF_EQUAL, 0, 2, Frames.ETHERTYPE_IPV4},
                    {LOAD_BYTE, 0, 0, 23},
                    {IF_EQUAL, 3, 4, 1},
                    {IF_EQUAL, 0, 3, Frames.ETHERTYPE_IPV6},
                    {LOAD_BYTE, 0, 0, 20},
                    {IF_EQUAL, 0, 1, Frames.ICMPV6},
                    {RETURN, 0, 0, 0x40000},
                    {RETURN, 0, 0, 0},
                });
    }

    /** Attaches the filter to a packet socket. */
    void attach(Sockets sockets, int socket) throws LastErrorException {
        int bytes = steps.length * 8;
        // The kernel copies the program during the call; the memory may go after it.
        try (Memory program = new Memory(bytes)) {
            ByteBuffer code = program.getByteBuffer(0, bytes).order(ByteOrder.nativeOrder());
            for (int[] step : steps) {
                code.putShort((short) step[0]).put((byte) step[1]).put((byte) step[2]);
                code.putInt(step[3]);
            }
            ByteBuffer description = ByteBuffer.allocate(16).order(ByteOrder.nativeOrder());
            description.putShort((short) steps.length).position(8);
            description.putLong(com.sun.jna.Pointer.nativeValue(program));
            sockets.setsockopt(
                    socket, Sockets.SOL_SOCKET, SO_ATTACH_FILTER, description.array(), 16);
        }
    }
}
