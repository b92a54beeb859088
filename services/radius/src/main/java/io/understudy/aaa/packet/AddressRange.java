package io.understudy.aaa.packet;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Addresses that begin with the same bits, or a single one.
 *
 * @param first its bytes; those behind the prefix are zero
 * @param prefix how many bits are the same
 */
public record AddressRange(byte[] first, int prefix) {

    private static final Pattern IPV4 =
            Pattern.compile("(25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}");

    private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*");

    /**
     * Reads {@code 10.0.0.0/24} or {@code 10.0.0.1}, or the same of IPv6; empty if it is neither.
     */
    public static Optional<AddressRange> read(String text) {
        String[] parts = text.strip().split("/", -1);
        byte[] address = address(parts[0]);
        int bits = address.length * 8;
        if (bits == 0 || parts.length > 2 || parts.length == 2 && !parts[1].matches("\\d{1,3}")) {
            return Optional.empty();
        }
        int prefix = parts.length == 2 ? Integer.parseInt(parts[1]) : bits;
        return prefix > bits
                ? Optional.empty()
                : Optional.of(new AddressRange(cut(address, prefix), prefix));
    }

    /**
     * Reads a setting's addresses and networks, separated by commas.
     *
     * @throws IllegalArgumentException if one is neither; the message names the setting
     */
    public static List<AddressRange> list(String key, String text) {
        List<AddressRange> ranges = new ArrayList<>();
        for (String word : text.split(",", -1)) {
            ranges.add(
                    read(word)
                            .orElseThrow(
                                    () ->
                                            new IllegalArgumentException(
                                                    "%s: '%s' is no address or network; write a list like 192.0.2.1, 10.0.8.0/24"
                                                            .formatted(key, word.strip()))));
        }
        return List.copyOf(ranges);
    }

    /** Returns whether an address is in this range. */
    public boolean contains(InetAddress address) {
        return Arrays.equals(first, cut(address.getAddress(), prefix));
    }

    /** Returns the bytes of an address; none if the text is a name, which nobody is asked for. */
    public static byte[] address(String text) {
        try {
            return IPV4.matcher(text).matches() || IPV6.matcher(text).matches()
                    ? InetAddress.getByName(text).getAddress()
                    : new byte[0];
        } catch (UnknownHostException e) {
            return new byte[0];
        }
    }

    /** Returns the address with zeros behind its first {@code prefix} bits. */
    public static byte[] cut(byte[] address, int prefix) {
        byte[] cut = address.clone();
        int whole = prefix / 8;
        if (whole < cut.length) {
            cut[whole] &= (byte) (0xff00 >> prefix % 8);
            Arrays.fill(cut, whole + 1, cut.length, (byte) 0);
        }
        return cut;
    }
}
