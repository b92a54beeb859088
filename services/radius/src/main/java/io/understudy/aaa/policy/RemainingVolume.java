package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells a device in a reply attribute how many bytes a session may use. */
public final class RemainingVolume {
    private static final long MAX_32_BITS = 0xffff_ffffL;

    private RemainingVolume() {}

    /** Returns the dictionary's spelling of an attribute, or throws if it cannot hold a volume. */
    static String attribute(String name) {
        return Dictionary.named(name)
                .filter(
                        entry ->
                                entry.kind() == Dictionary.Kind.NUMBER
                                        || entry.kind() == Dictionary.Kind.NUMBER64)
                .map(Dictionary.Entry::name)
                .orElseThrow(
                        () ->
                                new IllegalArgumentException(
                                        "'"
                                                + name
                                                + "' is no numeric attribute of the dictionaries; write one like Mikrotik-Total-Limit"));
    }

    /**
     * Returns the reply with at most this volume in an attribute. The upper 32 bits go into its
     * Gigawords attribute; if it has none, the largest value that fits is sent.
     */
    public static List<Attribute> limit(List<Attribute> reply, String name, long bytes) {
        if (name.equals("Session-Timeout")) {
            // The default of FreeRADIUS's counters, whatever they count.
            return SessionTimeout.limit(reply, Duration.ofSeconds(bytes));
        }
        Dictionary.Entry low = Dictionary.named(name).orElseThrow();
        Optional<Dictionary.Entry> high =
                Dictionary.named(name.replaceFirst("-Octets$", "") + "-Gigawords");
        long given = value(reply, low) + (high.map(entry -> value(reply, entry)).orElse(0L) << 32);
        long volume = given > 0 ? Math.min(given, bytes) : bytes;
        List<Attribute> limited = new ArrayList<>(reply);
        limited.removeIf(one -> is(one, low) || high.filter(entry -> is(one, entry)).isPresent());
        if (volume <= MAX_32_BITS || low.kind() == Dictionary.Kind.NUMBER64) {
            limited.add(low.with(Long.toString(volume), 0));
        } else if (high.isPresent()) {
            limited.add(low.with(Long.toString(volume & MAX_32_BITS), 0));
            limited.add(high.get().with(Long.toString(volume >>> 32), 0));
        } else {
            limited.add(low.with(Long.toString(MAX_32_BITS), 0));
        }
        return limited;
    }

    private static long value(List<Attribute> reply, Dictionary.Entry entry) {
        return reply.stream()
                .filter(one -> is(one, entry))
                .map(one -> new BigInteger(1, one.value()).longValue())
                .findFirst()
                .orElse(0L);
    }

    private static boolean is(Attribute attribute, Dictionary.Entry entry) {
        return attribute.vendor() == entry.vendor() && attribute.type() == entry.type();
    }
}
