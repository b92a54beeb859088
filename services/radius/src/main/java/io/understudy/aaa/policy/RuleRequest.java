package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import java.net.InetAddress;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A login as the rules see it.
 *
 * @param groups the user's own groups, in order
 * @param deviceGroup the value of {@code Huntgroup-Name}
 */
public record RuleRequest(
        Packet packet,
        Realms realms,
        List<String> groups,
        ZonedDateTime time,
        Optional<String> deviceGroup,
        RuleTrace trace) {
    /** A vendor and type that no packet can carry. */
    private static final int INTERNAL = -1;

    private static final int WITHIN_EAP = -2;

    /** Returns the packet with the address that it came from, for rules on Client-IP-Address. */
    public static Packet withSource(Packet packet, InetAddress source) {
        return with(packet, new Attribute(INTERNAL, INTERNAL, source.getAddress()));
    }

    /** Marks a packet whose credentials were taken from an EAP conversation. */
    public static Packet withinEap(Packet packet) {
        return with(packet, new Attribute(INTERNAL, WITHIN_EAP, new byte[0]));
    }

    private static Packet with(Packet packet, Attribute internal) {
        List<Attribute> all = new ArrayList<>(packet.attributes().size() + 1);
        all.addAll(packet.attributes());
        all.add(internal);
        return new Packet(packet.code(), packet.identifier(), packet.bytes(), all);
    }

    /** Returns whether a packet has the mark of {@link #withinEap}. */
    public static boolean isWithinEap(Packet packet) {
        return packet.first(INTERNAL, WITHIN_EAP).isPresent();
    }

    boolean isWithinEap() {
        return isWithinEap(packet);
    }

    RuleRequest atDeviceGroup(String name) {
        return new RuleRequest(packet, realms, groups, time, Optional.of(name), trace);
    }

    /** Returns the source address if it is known. */
    List<byte[]> source() {
        return values(INTERNAL, INTERNAL);
    }

    /** Returns the source address if it is known and has this many bytes. */
    List<byte[]> source(int length) {
        return source().stream().filter(bytes -> bytes.length == length).toList();
    }

    List<byte[]> values(int vendor, int type) {
        return packet.attributes().stream()
                .filter(one -> one.vendor() == vendor && one.type() == type)
                .map(Attribute::value)
                .toList();
    }

    Optional<String> localRealm() {
        String user = packet.text(Attribute.USER_NAME);
        return realms.isForeign(user) ? Optional.empty() : Realms.of(user).stream().findFirst();
    }

    Optional<String> strippedName() {
        return localRealm().map(realm -> Policy.withoutDomain(packet.text(Attribute.USER_NAME)));
    }
}
