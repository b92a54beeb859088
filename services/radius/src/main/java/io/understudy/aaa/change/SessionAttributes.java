package io.understudy.aaa.change;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.settings.RadiusKeys;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The attributes by which Disconnect and CoA requests name a session, for each client. */
public final class SessionAttributes {

    static final String ADDRESS = "Framed-IP-Address";

    /** For a client without an entry, as far as they are known. */
    static final List<String> DEFAULT =
            List.of("User-Name", "Acct-Session-Id", "Calling-Station-Id", ADDRESS);

    /** Each attribute's value in the row {@code a} of radacct. */
    static final Map<String, String> COLUMNS =
            Map.of(
                    "User-Name",
                    "a.username",
                    "Acct-Session-Id",
                    "a.acctsessionid",
                    "Calling-Station-Id",
                    "a.callingstationid",
                    "Called-Station-Id",
                    "a.calledstationid",
                    ADDRESS,
                    "CASE WHEN a.framedipaddress BETWEEN '0.0.0.1' AND '255.255.255.253'"
                            + " THEN host(a.framedipaddress) END",
                    "Framed-IPv6-Address",
                    "host(a.framedipv6address)",
                    "Framed-IPv6-Prefix",
                    "text(a.framedipv6prefix)",
                    "NAS-IP-Address",
                    "CASE WHEN family(a.nasipaddress) = 4 THEN host(a.nasipaddress) END",
                    "NAS-Port",
                    "substring(a.nasportid FROM '^[0-9]+$')",
                    "NAS-Port-Id",
                    "a.nasportid");

    /** By these alone, a request would apply to every session of a device or access point. */
    private static final Set<String> OF_DEVICE = Set.of("NAS-IP-Address", "Called-Station-Id");

    private final List<Entry> entries;

    private record Entry(AddressRange clients, List<String> attributes) {}

    private SessionAttributes(List<Entry> entries) {
        this.entries = entries;
    }

    /**
     * Parses {@code ADDRESSES -> ATTRIBUTES; ...}, which may be empty.
     *
     * @throws IllegalArgumentException if it is wrong; the message says where
     */
    public static SessionAttributes parse(String setting) {
        List<Entry> entries = new ArrayList<>();
        for (String entry : Stream.of(setting.split(";")).filter(one -> !one.isBlank()).toList()) {
            String[] sides = entry.split("->", -1);
            if (sides.length != 2) {
                throw invalid(entry, "is not like 10.0.8.0/24 -> User-Name, Framed-IP-Address");
            }
            List<String> names =
                    Stream.of(sides[1].split(",", -1))
                            .map(SessionAttributes::name)
                            .distinct()
                            .toList();
            if (OF_DEVICE.containsAll(names)) {
                throw invalid(entry, "names no single session: add Acct-Session-Id or User-Name");
            }
            AddressRange.list(RadiusKeys.SESSION_ATTRIBUTES.key(), sides[0])
                    .forEach(range -> entries.add(new Entry(range, names)));
        }
        return new SessionAttributes(List.copyOf(entries));
    }

    private static String name(String text) {
        return COLUMNS.keySet().stream()
                .filter(text.strip()::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(
                        () -> invalid(text, "is not one of " + new TreeMap<>(COLUMNS).keySet()));
    }

    private static IllegalArgumentException invalid(String text, String problem) {
        return new IllegalArgumentException(
                RadiusKeys.SESSION_ATTRIBUTES + ": '" + text.strip() + "' " + problem);
    }

    /** Returns the attributes chosen for a client; the narrowest range counts. */
    Optional<List<String>> chosenFor(InetAddress client) {
        return entries.stream()
                .filter(entry -> entry.clients().contains(client))
                .max(Comparator.comparingInt(entry -> entry.clients().prefix()))
                .map(Entry::attributes);
    }
}
