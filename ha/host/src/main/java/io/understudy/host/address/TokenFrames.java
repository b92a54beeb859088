package io.understudy.host.address;

import io.understudy.core.casting.TokenReply;
import io.understudy.core.config.address.IpAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The frames that write and read entries in a neighbour's ARP or IPv6 neighbour table. Pure. */
public final class TokenFrames {
    private static final int ECHO_REQUEST = 8;
    private static final int ECHO_REQUEST_V6 = 128;
    private static final int ECHO_REPLY_V6 = 129;
    private static final int SOLICITED = 0x40000000;
    private static final int OVERRIDE = 0x20000000;

    // Offsets in a frame.
    private static final int ETHERTYPE = 12;
    private static final int ARP_OPERATION = 21;
    private static final int ARP_SENDER_MAC = 22;
    private static final int ARP_TARGET_MAC = 32;
    private static final int ARP_TARGET = 38;
    private static final int ICMP = 34;
    private static final int IPV6_SOURCE = 22;
    private static final int ICMPV6 = 54;
    private static final int ICMP_HEADER = 8;

    private final byte[] ownMac;
    private final byte[] deviceMac;

    public TokenFrames(byte[] ownMac, byte[] deviceMac) {
        this.ownMac = ownMac.clone();
        this.deviceMac = deviceMac.clone();
    }

    /**
     * Returns a request, which creates or changes the token's entry, and a reply, which confirms
     * it. The Ethernet source is always this host, or port security might shut the port down.
     *
     * @param mac what the entry is to name
     */
    public List<byte[]> write(IpAddress device, IpAddress token, byte[] mac) {
        if (token.isV6()) {
            return List.of(
                    neighbourMessage(token, device, Frames.SOLICITATION, 0, device, option(1, mac)),
                    neighbourMessage(
                            token,
                            device,
                            Frames.ADVERTISEMENT,
                            SOLICITED | OVERRIDE,
                            token,
                            option(2, mac)));
        }
        byte[] request =
                Frames.request(ownMac, token.bytes(), device.bytes(), Optional.of(deviceMac));
        ByteBuffer.wrap(request).put(ARP_SENDER_MAC, mac);
        ByteBuffer reply = ByteBuffer.wrap(request.clone());
        return List.of(
                request, reply.put(ARP_OPERATION, (byte) 2).put(ARP_TARGET_MAC, deviceMac).array());
    }

    /**
     * Returns an advertisement without a MAC address. It keeps an IPv6 entry alive, and can neither
     * create nor change one (RFC 4861 section 7.2.5). ARP has nothing like it.
     */
    public byte[] confirm(IpAddress device, IpAddress token) {
        return neighbourMessage(token, device, Frames.ADVERTISEMENT, SOLICITED, token, new byte[0]);
    }

    /** Returns a ping from a token. The reply goes to the host that the token's entry names. */
    public byte[] read(IpAddress device, IpAddress token, long number) {
        return ping(token.bytes(), device.bytes(), number);
    }

    /** Returns frames that make the device reveal its IPv6 link-local address. */
    public List<byte[]> askLinkLocal(Optional<IpAddress> ownLinkLocal) {
        byte[] source = ownLinkLocal.map(IpAddress::bytes).orElse(usualLinkLocal(ownMac));
        return List.of(
                Frames.request(ownMac, source, usualLinkLocal(deviceMac), Optional.of(deviceMac)),
                ping(source, Frames.ALL_NODES, 0));
    }

    /** The address that most routers derive from their MAC address (RFC 4291 appendix A). */
    private static byte[] usualLinkLocal(byte[] mac) {
        ByteBuffer address = ByteBuffer.allocate(16).putLong(0xFE80L << 48);
        address.put((byte) (mac[0] ^ 2)).put(mac, 1, 2).putShort((short) 0xFFFE).put(mac, 3, 3);
        return address.array();
    }

    private static byte[] option(int type, byte[] mac) {
        return ByteBuffer.allocate(8).put((byte) type).put((byte) 1).put(mac).array();
    }

    private byte[] neighbourMessage(
            IpAddress from, IpAddress to, int type, int flags, IpAddress target, byte[] option) {
        ByteBuffer message = ByteBuffer.allocate(24 + option.length);
        message.putInt(type << 24).putInt(flags).put(target.bytes()).put(option);
        return icmpV6(from.bytes(), to.bytes(), message);
    }

    private byte[] icmpV6(byte[] from, byte[] to, ByteBuffer message) {
        message.putShort(2, Frames.checksum(from, to, message.array()));
        return Frames.icmp(deviceMac, ownMac, from, to, message.array());
    }

    private byte[] ping(byte[] from, byte[] to, long number) {
        boolean v6 = from.length > 4;
        ByteBuffer message = ByteBuffer.allocate(ICMP_HEADER + Long.BYTES);
        message.putInt((v6 ? ECHO_REQUEST_V6 : ECHO_REQUEST) << 24).putInt((int) number);
        message.putLong(number);
        if (v6) {
            return icmpV6(from, to, message);
        }
        message.putShort(2, Frames.checksum(message.array()));
        // Version and length; do not fragment; 64 hops, ICMP.
        ByteBuffer header = ByteBuffer.allocate(20).putInt(0x45000000 | (20 + message.capacity()));
        header.putInt(0x4000).putInt(0x40010000).put(from).put(to);
        header.putShort(10, Frames.checksum(header.array()));
        ByteBuffer frame = ByteBuffer.allocate(ICMP + message.capacity());
        frame.put(deviceMac).put(ownMac).putShort((short) Frames.ETHERTYPE_IPV4);
        return frame.put(header.array()).put(message.array()).array();
    }

    /** Returns the reply to a read from one of these tokens, if the frame is one. */
    public Optional<TokenReply> reply(byte[] frame, List<IpAddress> tokens) {
        boolean v6 = isIcmpV6(frame, ECHO_REPLY_V6);
        boolean v4 = is(frame, Frames.ETHERTYPE_IPV4, ICMP + 1) && frame[ICMP] == 0;
        // In both versions, the IP header ends with the destination.
        int icmp = v6 ? ICMPV6 : ICMP;
        boolean toToken =
                tokens.stream().anyMatch(one -> has(frame, icmp - one.bits() / 8, one.bytes()));
        if (!(v4 || v6) || !toToken || frame.length < icmp + ICMP_HEADER + Long.BYTES) {
            return Optional.empty();
        }
        long number = ByteBuffer.wrap(frame).getLong(icmp + ICMP_HEADER);
        return Optional.of(new TokenReply(number, has(frame, 0, ownMac)));
    }

    /** Returns whether the frame asks who has the token. */
    public static boolean asksFor(byte[] frame, IpAddress token) {
        return token.isV6()
                ? isIcmpV6(frame, Frames.SOLICITATION)
                        && has(frame, ICMPV6 + ICMP_HEADER, token.bytes())
                : is(frame, Frames.ETHERTYPE_ARP, ARP_TARGET)
                        && frame[ARP_OPERATION] == 1
                        && has(frame, ARP_TARGET, token.bytes());
    }

    /** Returns the sender's address, if the frame comes from an IPv6 link-local one. */
    public static Optional<IpAddress> linkLocalSource(byte[] frame) {
        return is(frame, Frames.ETHERTYPE_IPV6, ICMPV6)
                        && ByteBuffer.wrap(frame).getLong(IPV6_SOURCE) == 0xFE80L << 48
                ? Optional.of(linkLocal(ByteBuffer.wrap(frame).getLong(IPV6_SOURCE + 8)))
                : Optional.empty();
    }

    /** Returns the IPv6 link-local address with this interface identifier. */
    public static IpAddress linkLocal(long identifier) {
        String groups = HexFormat.of().toHexDigits(identifier).replaceAll("....", ":$0");
        return IpAddress.parse("fe80:" + groups).orElseThrow();
    }

    private static boolean isIcmpV6(byte[] frame, int type) {
        return is(frame, Frames.ETHERTYPE_IPV6, ICMPV6 + 1) && frame[ICMPV6] == (byte) type;
    }

    private static boolean is(byte[] frame, int ethertype, int leastBytes) {
        return frame.length >= leastBytes
                && ByteBuffer.wrap(frame).getShort(ETHERTYPE) == (short) ethertype;
    }

    private static boolean has(byte[] frame, int at, byte[] bytes) {
        return frame.length >= at + bytes.length
                && Arrays.equals(frame, at, at + bytes.length, bytes, 0, bytes.length);
    }
}
