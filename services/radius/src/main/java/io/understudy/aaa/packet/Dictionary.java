package io.understudy.aaa.packet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The names of attributes, and how people write their values. */
public final class Dictionary {

    private static final Map<String, Entry> BY_NAME = new HashMap<>();
    private static final Map<Long, Entry> BY_TYPE = new HashMap<>();

    /** A longer value does not fit into one attribute of a vendor, nor of the RFCs with a tag. */
    private static final int LONGEST_OF_VENDOR = 247;

    private static final int LONGEST = 253;

    static {
        try (BufferedReader lines =
                new BufferedReader(
                        new InputStreamReader(
                                Dictionary.class.getResourceAsStream("dictionary.txt"),
                                StandardCharsets.UTF_8))) {
            lines.lines()
                    .filter(l -> !l.startsWith("#"))
                    .map(Dictionary::entry)
                    .forEach(Entry::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Dictionary() {}

    private static Entry entry(String line) {
        String[] words = line.split(" ");
        Map<String, Integer> numbers = new HashMap<>();
        for (int i = 4; i < words.length; i++) {
            String[] pair = words[i].split("=");
            numbers.put(pair[0], Integer.valueOf(pair[1]));
        }
        return new Entry(
                words[0],
                Integer.parseInt(words[1]),
                Integer.parseInt(words[2]),
                Kind.valueOf(words[3].toUpperCase(Locale.ROOT).replace('-', '_')),
                numbers);
    }

    /** Returns the attribute of a name, in whatever case it is written. */
    public static Optional<Entry> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name.toLowerCase(Locale.ROOT)));
    }

    /** Returns the attribute of a type of the RFCs, which must be in the list. */
    public static Entry of(int type) {
        return BY_TYPE.get((long) type);
    }

    /** Returns an attribute as rules write it; one that is not in the list by its number. */
    public static String shown(Attribute attribute) {
        Entry entry = BY_TYPE.get((long) attribute.vendor() << 32 | attribute.type());
        return entry == null
                ? "Attr-26." + attribute.vendor() + "." + attribute.type()
                : entry.name() + " = " + entry.show(attribute.value());
    }

    /** How a value is on the wire. */
    public enum Kind {
        TEXT,
        BYTES,
        NUMBER,
        IPV4,
        IPV6,
        IPV6_PREFIX,
        TAGGED_TEXT,
        TAGGED_NUMBER
    }

    /**
     * An attribute that has a name.
     *
     * @param numbers the words for single values
     */
    public record Entry(
            String name, int vendor, int type, Kind kind, Map<String, Integer> numbers) {

        private void add() {
            BY_NAME.put(name.toLowerCase(Locale.ROOT), this);
            BY_TYPE.put((long) vendor << 32 | type, this);
        }

        /**
         * Returns the attribute with a value as people write it.
         *
         * @param tag 0 to 31: which of several tunnels it speaks of; only for attributes that have
         *     one
         * @throws IllegalArgumentException if that is no value of this attribute; the message says
         *     what would be one
         */
        public Attribute with(String value, int tag) {
            byte[] bytes =
                    switch (kind) {
                        case TEXT -> value.getBytes(StandardCharsets.UTF_8);
                        case BYTES ->
                                value.startsWith("0x")
                                        ? HexFormat.of().parseHex(value.substring(2))
                                        : value.getBytes(StandardCharsets.UTF_8);
                        case NUMBER -> ByteBuffer.allocate(4).putInt(number(value)).array();
                        case IPV4 -> address(value, 4);
                        case IPV6 -> address(value, 16);
                        case IPV6_PREFIX -> prefix(value);
                        case TAGGED_TEXT -> tagged(value.getBytes(StandardCharsets.UTF_8), tag);
                        case TAGGED_NUMBER ->
                                ByteBuffer.allocate(4)
                                        .putInt(tag << 24 | number(value) & 0xffffff)
                                        .array();
                    };
            int longest = vendor == 0 ? LONGEST : LONGEST_OF_VENDOR;
            if (bytes.length > longest) {
                throw new IllegalArgumentException(name + " takes up to " + longest + " bytes");
            }
            return new Attribute(vendor, type, bytes);
        }

        private static byte[] tagged(byte[] text, int tag) {
            if (tag == 0) {
                return text;
            }
            return ByteBuffer.allocate(text.length + 1).put((byte) tag).put(text).array();
        }

        private int number(String value) {
            Integer known = numbers.get(value);
            if (known != null) {
                return known;
            }
            try {
                return Integer.parseUnsignedInt(value);
            } catch (NumberFormatException e) {
                String words = numbers.isEmpty() ? "" : " or one of " + numbers.keySet();
                throw new IllegalArgumentException(name + " takes a number" + words, e);
            }
        }

        private byte[] prefix(String value) {
            String[] parts = value.split("/");
            int length =
                    parts.length == 2 && parts[1].matches("\\d{1,3}")
                            ? Integer.parseInt(parts[1])
                            : 129;
            if (length > 128) {
                throw new IllegalArgumentException(name + " takes a prefix like 2001:db8::/64");
            }
            return ByteBuffer.allocate(18)
                    .put((byte) 0)
                    .put((byte) length)
                    .put(address(parts[0], 16))
                    .array();
        }

        private byte[] address(String value, int length) {
            byte[] address = AddressRange.address(value);
            if (address.length == length) {
                return address;
            }
            throw new IllegalArgumentException(
                    name + " takes an IPv" + (length == 4 ? 4 : 6) + " address");
        }

        /** Returns a value as people write it; what does not fit the kind shows as hexadecimal. */
        public String show(byte[] value) {
            return switch (kind) {
                case TEXT -> new String(value, StandardCharsets.UTF_8);
                case NUMBER ->
                        value.length == 4 ? word(ByteBuffer.wrap(value).getInt()) : hex(value);
                case TAGGED_NUMBER ->
                        value.length == 4
                                ? word(ByteBuffer.wrap(value).getInt() & 0xffffff)
                                : hex(value);
                case TAGGED_TEXT ->
                        value.length > 0 && value[0] >= 0 && value[0] < 32
                                ? new String(value, 1, value.length - 1, StandardCharsets.UTF_8)
                                : new String(value, StandardCharsets.UTF_8);
                case IPV4 -> value.length == 4 ? address(value) : hex(value);
                case IPV6 -> value.length == 16 ? address(value) : hex(value);
                case IPV6_PREFIX ->
                        value.length >= 2 && value.length <= 18
                                ? address(Arrays.copyOfRange(value, 2, 18))
                                        + "/"
                                        + (value[1] & 0xff)
                                : hex(value);
                case BYTES -> hex(value);
            };
        }

        private String word(int number) {
            return numbers.entrySet().stream()
                    .filter(e -> e.getValue() == number)
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElseGet(() -> Integer.toUnsignedString(number));
        }

        private static String hex(byte[] value) {
            return "0x" + HexFormat.of().formatHex(value);
        }

        private static String address(byte[] value) {
            try {
                return InetAddress.getByAddress(value).getHostAddress();
            } catch (UnknownHostException e) {
                throw new IllegalStateException("an address has 4 or 16 bytes", e);
            }
        }
    }
}
