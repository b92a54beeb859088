package io.understudy.core.config.address;

import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A virtual address as configured, with an interface that may differ between nodes. It resolves to
 * a {@link VirtualAddress} on each host.
 *
 * @param address the address
 * @param prefix the subnet prefix length in bits
 * @param device the interface on all nodes; empty to choose it by subnet
 * @param devices the interface per node; an alternative to {@code device}
 */
public record ConfiguredAddress(
        IpAddress address, int prefix, Optional<String> device, Map<NodeName, String> devices) {

    private static final String ON_NODE = "(\\S+) +on +([A-Za-z0-9-]+)";
    private static final Pattern DEVICE = Pattern.compile(VirtualAddress.DEVICE);
    private static final Pattern PAIR = Pattern.compile(ON_NODE);
    private static final Pattern TEXT = Pattern.compile("([^\\s/]+)/([0-9]{1,3})( +dev +(.+))?");
    private static final Pattern COMMA = Pattern.compile(" *, *");

    /** Copies the map and keeps its order. */
    public ConfiguredAddress {
        devices = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(devices));
    }

    /** Parses an address; empty if {@code text} is invalid. */
    public static Optional<ConfiguredAddress> parse(String text) {
        Matcher matcher = TEXT.matcher(text.trim());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int prefix = Integer.parseInt(matcher.group(2));
        Optional<IpAddress> address =
                IpAddress.parse(matcher.group(1)).filter(a -> prefix >= 1 && prefix <= a.bits());
        if (address.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> named = Optional.ofNullable(matcher.group(4));
        if (named.isEmpty() || DEVICE.matcher(named.get()).matches()) {
            return Optional.of(new ConfiguredAddress(address.get(), prefix, named, Map.of()));
        }
        return devices(named.get())
                .map(d -> new ConfiguredAddress(address.get(), prefix, Optional.empty(), d));
    }

    private static Optional<Map<NodeName, String>> devices(String text) {
        Map<NodeName, String> devices = new LinkedHashMap<>();
        for (String part : COMMA.split(text, -1)) {
            Matcher pair = PAIR.matcher(part);
            boolean well =
                    pair.matches()
                            && DEVICE.matcher(pair.group(1)).matches()
                            && NodeName.isValid(pair.group(2));
            if (!well || devices.put(NodeName.of(pair.group(2)), pair.group(1)) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(devices);
    }

    /**
     * Returns whether {@code text} is the tail of an unquoted address that YAML split at a comma.
     */
    public static boolean isRest(String text) {
        return PAIR.matcher(text.trim()).matches();
    }

    /** Returns the interface that the group file names for a node; empty: it names none. */
    public Optional<String> deviceOn(NodeName node) {
        return device.or(() -> Optional.ofNullable(devices.get(node)));
    }

    /** Returns why the address is not a valid host address, such as multicast or broadcast. */
    public Optional<Phrase> whyNoHost() {
        if (!address.isHost()) {
            return Optional.of(Phrase.of("no-host-address", this));
        }
        boolean reserves = prefix < address.bits() - 1;
        if (reserves && address.hostBitsAre(prefix, false)) {
            return Optional.of(Phrase.of("subnet-address", this));
        }
        if (reserves && !address.isV6() && address.hostBitsAre(prefix, true)) {
            return Optional.of(Phrase.of("broadcast-address", this));
        }
        return Optional.empty();
    }

    /** Returns a copy that names interfaces for these nodes only. */
    public ConfiguredAddress on(Set<NodeName> nodes) {
        Map<NodeName, String> left = new LinkedHashMap<>(devices);
        left.keySet().retainAll(nodes);
        return new ConfiguredAddress(address, prefix, device, left);
    }

    /** Returns a copy with this interface for a node, and without a general interface. */
    public ConfiguredAddress naming(NodeName node, String card) {
        Map<NodeName, String> all = new LinkedHashMap<>(devices);
        all.put(node, card);
        return new ConfiguredAddress(address, prefix, Optional.empty(), all);
    }

    /** Returns the address on a host whose interface {@code card} carries it. */
    public VirtualAddress at(String card) {
        return new VirtualAddress(address, prefix, card);
    }

    /** Returns the text that {@link #parse} reads. */
    @Override
    public String toString() {
        String named =
                device.orElseGet(
                        () ->
                                devices.entrySet().stream()
                                        .map(e -> e.getValue() + " on " + e.getKey())
                                        .collect(Collectors.joining(", ")));
        return address + "/" + prefix + (named.isEmpty() ? "" : " dev " + named);
    }
}
