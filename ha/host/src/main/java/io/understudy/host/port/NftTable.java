package io.understudy.host.port;

import com.sun.jna.LastErrorException;
import io.understudy.host.address.Sockets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * The words for one table of nf_tables, and the line to the kernel: netlink, no process, and no
 * command nft. For one thread at a time.
 */
final class NftTable implements AutoCloseable {

    /** Families of tables and of packets (NFPROTO_*). */
    static final byte INET = 1;

    static final byte IPV4 = 2;
    static final byte ARP = 3;
    static final byte IPV6 = 10;

    /** Ranks of a chain in the way of a packet (NF_INET_*, NF_ARP_*). */
    static final int PREROUTING = 0;

    static final int INPUT = 1;
    static final int OUTPUT = 3;
    static final int POSTROUTING = 4;
    static final int ARP_OUTPUT = 1;

    static final int META_IIF = 4;
    static final int META_OIF = 5;
    static final int META_NFPROTO = 15;
    static final int META_L4PROTO = 16;
    static final int NETWORK_HEADER = 1;
    static final int TRANSPORT_HEADER = 2;
    static final int DROP = 0;
    static final int ACCEPT = 1;
    static final byte TCP = 6;
    static final byte UDP = 17;

    static final int LOOPBACK = 1;
    static final byte SYN = 0x02;
    static final byte RST = 0x04;
    static final byte ACK = 0x10;

    private static final int NETFILTER = 12;
    private static final int NEW_TABLE = 0;
    private static final int DELETE_TABLE = 2;
    private static final int NEW_CHAIN = 3;
    private static final int NEW_RULE = 6;
    private static final int DELETE_RULE = 8;
    private static final int NEW_SET = 9;
    private static final int NEW_ELEMENT = 12;
    private static final int DELETE_ELEMENT = 14;
    private static final int CREATE = 0x400;
    private static final int APPEND = 0x800;
    private static final int ERROR = 2;
    private static final int LIST_ELEMENT = 1;
    private static final int TIMEOUT_FLAG = 0x10;
    private static final int DYNAMIC_FLAG = 0x20;

    /** The first of the 32-bit registers, from which a key of several fields is read. */
    static final int KEY_REGISTER = 8;

    private static final int CAPACITY = 1 << 18;
    private static final int PIECE = 500;
    private static final long ANSWER_LIMIT_MILLIS = 1_000;

    /** The kernel rounds a time down to its ticks, of up to 10 ms, and takes none for "never". */
    private static final long LONGEST_TICK_MILLIS = 10;

    private final Sockets sockets;
    private final int socket;
    private final byte family;
    private final String name;
    private final byte[] room = new byte[CAPACITY];
    private final byte[] answer = new byte[8192];
    private int sequence = 1;

    /**
     * A kind of element.
     *
     * @param type as the command nft knows it, which shows them by it
     * @param bytes of each
     */
    record Kind(int type, int bytes) {
        static final Kind SERVICE = new Kind(13, 2);
        static final Kind IPV4 = new Kind(7, 4);
        static final Kind IPV6 = new Kind(8, 16);
    }

    /**
     * A member of a set.
     *
     * @param key as in packets
     * @param millis until the kernel takes it out; 0: never
     */
    record Element(byte[] key, long millis) {}

    /**
     * Opens the line.
     *
     * @param family {@link #INET} or {@link #ARP}
     * @param name of letters, digits, dashes and underscores
     * @throws IOException if the kernel refuses it
     */
    NftTable(Sockets sockets, byte family, String name) throws IOException {
        this.family = family;
        this.sockets = sockets;
        this.name = name;
        try {
            socket =
                    sockets.socket(
                            Sockets.AF_NETLINK, Sockets.SOCK_RAW | Sockets.CLOEXEC, NETFILTER);
            sockets.receiveLimit(socket, ANSWER_LIMIT_MILLIS);
        } catch (LastErrorException e) {
            throw sockets.failure("no netfilter socket", e);
        }
    }

    /** Begins a transaction, to which other tables may add; the one before is over. */
    NetlinkBatch begin() {
        return new NetlinkBatch(room, sequence);
    }

    /** Takes the table away, whether it is there or not. */
    void remove(NetlinkBatch batch) {
        // Added so that it can be deleted.
        batch.message(family, NEW_TABLE, CREATE).text(1, name);
        batch.message(family, DELETE_TABLE, 0).text(1, name);
    }

    /** Does that in a transaction of its own. */
    void remove() throws IOException {
        NetlinkBatch batch = begin();
        remove(batch);
        carryOut(batch);
    }

    /** Makes the table, unless it is there. */
    void create(NetlinkBatch batch) {
        batch.message(family, NEW_TABLE, CREATE).text(1, name);
    }

    /**
     * Makes a set, unless it is there.
     *
     * @param ends whether its elements end by themselves
     * @param id another number for each set of a transaction
     */
    void set(NetlinkBatch batch, String set, Kind kind, boolean ends, int id) {
        batch.message(family, NEW_SET, CREATE).text(1, name).text(2, set);
        batch.number(3, ends ? TIMEOUT_FLAG : 0);
        batch.number(4, kind.type()).number(5, kind.bytes()).number(10, id);
    }

    /** Makes a set that rules fill, unless it is there. Its elements end by themselves. */
    void dynamicSet(NetlinkBatch batch, String set, Kind kind, int size, int id) {
        batch.message(family, NEW_SET, CREATE).text(1, name).text(2, set);
        batch.number(3, TIMEOUT_FLAG | DYNAMIC_FLAG);
        batch.number(4, kind.type()).number(5, kind.bytes()).number(10, id);
        batch.nest(9).number(1, size).end();
    }

    /** Takes all elements out of a set. */
    void empty(NetlinkBatch batch, String set) {
        batch.message(family, DELETE_ELEMENT, 0).text(1, name).text(2, set);
    }

    /** Takes elements out of a set whose elements end, whether they are in it or not. */
    void takeOut(NetlinkBatch batch, String set, List<byte[]> keys) {
        // Added so that they can be deleted, for longer than a transaction takes.
        fill(batch, set, keys.stream().map(key -> new Element(key, ANSWER_LIMIT_MILLIS)).toList());
        list(batch, DELETE_ELEMENT, 0, set, keys.stream().map(key -> new Element(key, 0)).toList());
    }

    /** Adds elements, but those that would end within a tick of the kernel. */
    void fill(NetlinkBatch batch, String set, List<Element> elements) {
        List<Element> lasting =
                elements.stream()
                        .filter(e -> e.millis() == 0 || e.millis() >= LONGEST_TICK_MILLIS)
                        .toList();
        list(batch, NEW_ELEMENT, CREATE, set, lasting);
    }

    /** A list's length is of 16 bits, so a long one is given in pieces. */
    private void list(NetlinkBatch batch, int type, int flags, String set, List<Element> elements) {
        for (int from = 0; from < elements.size(); from += PIECE) {
            batch.message(family, type, flags).text(1, name).text(2, set).nest(3);
            for (Element e : elements.subList(from, Math.min(from + PIECE, elements.size()))) {
                batch.nest(LIST_ELEMENT).nest(1).raw(1, e.key()).end();
                if (e.millis() > 0) {
                    batch.number64(4, e.millis());
                }
                batch.end();
            }
            batch.end();
        }
    }

    /**
     * Makes a chain, or takes all rules out of the one that is there. It lets through what no rule
     * decides.
     *
     * @param priority among the chains of the hook, the lowest first
     */
    void chain(NetlinkBatch batch, String chain, int hook, int priority) {
        batch.message(family, NEW_CHAIN, CREATE).text(1, name).text(3, chain);
        batch.nest(4).number(1, hook).number(2, priority).end();
        batch.number(5, ACCEPT).text(7, "filter");
        batch.message(family, DELETE_RULE, 0).text(1, name).text(2, chain);
    }

    /** Begins a rule at a chain's end; {@link NetlinkBatch#end} ends it. */
    void rule(NetlinkBatch batch, String chain) {
        batch.message(family, NEW_RULE, CREATE | APPEND).text(1, name).text(2, chain).nest(4);
    }

    private static NetlinkBatch expression(NetlinkBatch batch, String name) {
        return batch.nest(LIST_ELEMENT).text(1, name).nest(2);
    }

    /** Goes on where that of the packet has this value. */
    static void matches(NetlinkBatch batch, int meta, byte... value) {
        readMeta(batch, meta);
        equalTo(batch, value);
    }

    /** Reads a property of the packet. */
    static void readMeta(NetlinkBatch batch, int meta) {
        expression(batch, "meta").number(1, 1).number(2, meta).end().end();
    }

    /** Keeps only these bits of what was read. */
    static void mask(NetlinkBatch batch, byte... bits) {
        expression(batch, "bitwise").number(1, 1).number(2, 1).number(3, bits.length);
        batch.nest(4).raw(1, bits).end().nest(5).raw(1, new byte[bits.length]).end().end().end();
    }

    /** Goes on for a TCP segment that has exactly these of the flags SYN, RST and ACK. */
    static void tcpFlags(NetlinkBatch batch, int flags) {
        matches(batch, META_L4PROTO, TCP);
        read(batch, TRANSPORT_HEADER, 13, 1);
        mask(batch, (byte) (SYN | RST | ACK));
        equalTo(batch, (byte) flags);
    }

    /** Goes on if the bytes that were read have this value. */
    static void equalTo(NetlinkBatch batch, byte... value) {
        compare(batch, true, value);
    }

    /** Goes on if the bytes that were read have this value, or another one. */
    static void compare(NetlinkBatch batch, boolean equal, byte... value) {
        expression(batch, "cmp")
                .number(1, 1)
                .number(2, equal ? 0 : 1)
                .nest(3)
                .raw(1, value)
                .end()
                .end()
                .end();
    }

    /** Reads a part of the packet for {@link #lookup}. */
    static void read(NetlinkBatch batch, int header, int offset, int bytes) {
        read(batch, header, offset, bytes, 1);
    }

    /** Reads a part of the packet into a register. */
    static void read(NetlinkBatch batch, int header, int offset, int bytes, int register) {
        expression(batch, "payload").number(1, register).number(2, header).number(3, offset);
        batch.number(4, bytes).end().end();
    }

    /** Adds what was read to a dynamic set, or renews it there. */
    static void remember(NetlinkBatch batch, String set, int id, long millis) {
        expression(batch, "dynset").text(1, set).number(2, id).number(3, 1).number(4, 1);
        batch.number64(6, millis).end().end();
    }

    /** Takes what was read out of a dynamic set. */
    static void forget(NetlinkBatch batch, String set, int id) {
        expression(batch, "dynset")
                .text(1, set)
                .number(2, id)
                .number(3, 2)
                .number(4, 1)
                .end()
                .end();
    }

    /** Overwrites an address in the network header, and corrects the checksums. */
    static void writeAddress(NetlinkBatch batch, int offset, byte[] address) {
        expression(batch, "immediate").number(1, 1).nest(2).raw(1, address).end().end().end();
        expression(batch, "payload")
                .number(5, 1)
                .number(2, NETWORK_HEADER)
                .number(3, offset)
                .number(4, address.length);
        boolean headerChecksum = address.length == Kind.IPV4.bytes();
        batch.number(6, headerChecksum ? 1 : 0)
                .number(7, headerChecksum ? 10 : 0)
                .number(8, 1)
                .end()
                .end();
    }

    /** Goes on where a set of this transaction has what was read, or has it not. */
    static void lookup(NetlinkBatch batch, String set, int id, boolean has) {
        expression(batch, "lookup").text(1, set).number(2, 1).number(4, id);
        batch.number(5, has ? 0 : 1).end().end();
    }

    /** Decides: {@link #DROP} or {@link #ACCEPT}. */
    static void verdict(NetlinkBatch batch, int code) {
        expression(batch, "immediate").number(1, 0);
        batch.nest(2).nest(2).number(1, code).end().end().end().end();
    }

    /** Answers with a reset; for TCP only. */
    static void reset(NetlinkBatch batch) {
        expression(batch, "reject").number(1, 1).raw(2, (byte) 0).end().end();
    }

    static byte[] native32(int value) {
        return ByteBuffer.allocate(4).order(ByteOrder.nativeOrder()).putInt(value).array();
    }

    /** Sends the transaction and waits for its answers: as a whole or not at all. */
    void carryOut(NetlinkBatch batch) throws IOException {
        byte[] all = batch.finish();
        sequence = batch.nextSequence();
        try {
            sockets.send(socket, all, all.length, 0);
            int waiting = batch.answers();
            while (waiting > 0) {
                int length = sockets.recv(socket, answer, answer.length, 0);
                waiting -= good(batch, length);
            }
        } catch (LastErrorException e) {
            throw sockets.failure("nf_tables does not answer", e);
        }
    }

    private int good(NetlinkBatch batch, int length) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(answer, 0, length).order(ByteOrder.nativeOrder());
        int count = 0;
        for (int at = 0; at + 20 <= length; at += Math.max(in.getInt(at) + 3 & ~3, 16)) {
            if (in.getShort(at + 4) != ERROR || !batch.isOurs(in.getInt(at + 8))) {
                continue;
            }
            int error = -in.getInt(at + 16);
            if (error != 0) {
                throw new IOException("nf_tables refuses it: " + sockets.strerror(error));
            }
            count++;
        }
        return count;
    }

    @Override
    public void close() {
        sockets.close(socket);
    }
}
