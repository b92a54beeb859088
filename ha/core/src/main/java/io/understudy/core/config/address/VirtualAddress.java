package io.understudy.core.config.address;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@link ConfiguredAddress} resolved for one host.
 *
 * @param address the address
 * @param prefix the subnet prefix length in bits
 * @param device the network interface on that host
 */
public record VirtualAddress(IpAddress address, int prefix, String device) {

    /** An interface's name: up to 15 bytes without '/' and white space (Linux, dev_valid_name). */
    public static final String DEVICE = "[A-Za-z0-9][^\\s/:]{0,14}";

    private static final Pattern TEXT =
            Pattern.compile("([0-9A-Fa-f:.]+)/([0-9]{1,3}) +dev +(" + DEVICE + ")");

    /**
     * Reads an address.
     *
     * @return empty if {@code text} is not ADDRESS/PREFIX dev INTERFACE
     */
    public static Optional<VirtualAddress> parse(String text) {
        Matcher matcher = TEXT.matcher(text.trim());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int prefix = Integer.parseInt(matcher.group(2));
        return IpAddress.parse(matcher.group(1))
                .filter(a -> prefix >= 1 && prefix <= a.bits())
                .map(a -> new VirtualAddress(a, prefix, matcher.group(3)));
    }

    @Override
    public String toString() {
        return address + "/" + prefix + " dev " + device;
    }
}
