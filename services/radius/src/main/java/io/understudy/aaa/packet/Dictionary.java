package io.understudy.aaa.packet;

import io.understudy.aaa.settings.RadiusKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The attribute definitions of this process. The site's dictionaries take precedence over the
 * built-in one, and that over the host's FreeRADIUS. The host's 200 files are read only when
 * something is not found without them, so that most servers restart without that delay.
 */
public final class Dictionary {

    private static final System.Logger LOG = System.getLogger(Dictionary.class.getName());
    private static final DictionaryTable BUILT_IN = BuiltInDictionary.read();

    /** Where Debian, Red Hat and a build from source keep FreeRADIUS's dictionaries. */
    private static final List<String> HOST_FILES =
            List.of(
                    "/usr/share/freeradius/dictionary", "/usr/local/share/freeradius/dictionary",
                    "/etc/freeradius/3.0/dictionary", "/etc/raddb/dictionary");

    private static final Pattern NUMERIC_NAME =
            Pattern.compile(
                    "(?i)(?:Attr-26\\.(\\d{1,7})\\.|Vendor-(\\d{1,7})-Attr-|Attr-)(\\d{1,3})");

    private static final Pattern TAG = Pattern.compile("[012]?\\d|3[01]");
    private static final int MAX_SIZE = 255;

    private static volatile DictionaryTable current = BUILT_IN;

    private Dictionary() {}

    /**
     * Replaces the site's dictionaries.
     *
     * @return warnings about the host's files, if they were read
     * @throws IllegalArgumentException if a file of the site is unreadable or invalid; the previous
     *     definitions then stay
     */
    public static synchronized List<String> load(Optional<Path> directory) {
        List<String> warnings = new ArrayList<>();
        DictionaryTable table = BUILT_IN;
        if (directory.isPresent()) {
            table = readHost(warnings);
            List<String> errors = new DictionaryReader(table).readDirectory(directory.get());
            if (!errors.isEmpty()) {
                throw new IllegalArgumentException(RadiusKeys.DICTIONARIES + ": " + errors.get(0));
            }
        }
        current = table;
        return warnings;
    }

    /** Reads the host's files now, so that {@link #find} knows their attributes too. */
    public static void includeHost() {
        complete();
    }

    private static DictionaryTable readHost(List<String> warnings) {
        DictionaryTable table = new DictionaryTable();
        for (String file : HOST_FILES) {
            if (Files.isReadable(Path.of(file))) {
                warnings.addAll(new DictionaryReader(table).readFile(Path.of(file)));
            }
        }
        table.overrideWith(BUILT_IN);
        return table;
    }

    private static synchronized DictionaryTable complete() {
        if (current == BUILT_IN) {
            List<String> warnings = new ArrayList<>();
            current = readHost(warnings);
            warnings.forEach(line -> LOG.log(System.Logger.Level.WARNING, "{0}", line));
        }
        return current;
    }

    /** Finds an attribute by its name in any case, or by its number, as in Attr-26.4881.1. */
    public static Optional<Entry> named(String name) {
        return current.named(name).or(() -> numeric(name)).or(() -> complete().named(name));
    }

    /** Returns the attributes of all dictionaries. */
    public static List<Entry> all() {
        return complete().entries();
    }

    /** Returns whether every installation knows this name. */
    public static boolean isBuiltIn(String name) {
        return BUILT_IN.named(name).isPresent();
    }

    private static Optional<Entry> numeric(String name) {
        Matcher parts = NUMERIC_NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String vendor = parts.group(1) == null ? parts.group(2) : parts.group(1);
        int type = Integer.parseInt(parts.group(3));
        return Optional.of(
                        new Entry(
                                name,
                                vendor == null ? 0 : Integer.parseInt(vendor),
                                type,
                                Kind.RAW,
                                Map.of(),
                                Encryption.NONE,
                                HeaderFormat.STANDARD))
                .filter(entry -> type > 0 && entry.format().holds(type));
    }

    /** Returns a standard attribute, which must be built in. */
    public static Entry of(int type) {
        return BUILT_IN.find(0, type).orElseThrow();
    }

    /** Returns the definition of an attribute. */
    public static Optional<Entry> find(Attribute attribute) {
        return current.find(attribute.vendor(), attribute.type());
    }

    /**
     * Encodes an attribute as rules write it.
     *
     * @param name may end in a tag, as in {@code Tunnel-Type:1}
     * @throws IllegalArgumentException with the cause, which never quotes the value
     */
    public static Attribute parse(String name, String value) {
        String[] parts = name.strip().split(":", 2);
        Optional<Entry> entry = named(parts[0]);
        if (entry.isEmpty()) {
            throw new IllegalArgumentException(
                    "'"
                            + parts[0]
                            + "' is not known here: correct the name, or add its dictionary to "
                            + RadiusKeys.DICTIONARIES);
        }
        if (parts.length == 2 && !TAG.matcher(parts[1]).matches()) {
            throw new IllegalArgumentException(parts[0] + " takes a tag from 0 to 31");
        }
        return entry.get().with(value, parts.length == 2 ? Integer.parseInt(parts[1]) : 0);
    }

    /** Returns the tag of an attribute (RFC 2868); 0 if it has none. */
    public static int tag(Attribute attribute) {
        boolean tagged =
                AttributeValues.startsWithTag(attribute.value())
                        && find(attribute).filter(entry -> entry.kind().isTagged()).isPresent();
        return tagged ? attribute.value()[0] : 0;
    }

    /** Returns an attribute as rules write it; an unknown one by its number alone. */
    public static String shown(Attribute attribute) {
        int tag = tag(attribute);
        String vendor = attribute.vendor() == 0 ? "" : "26." + attribute.vendor() + ".";
        return find(attribute)
                .map(
                        entry ->
                                entry.name()
                                        + (tag == 0 ? "" : ":" + tag)
                                        + " = "
                                        + entry.show(attribute.value()))
                .orElse("Attr-" + vendor + attribute.type());
    }

    /** Resolves the name of a value, which may be one that only the host defines. */
    static Optional<Integer> valueNamed(Entry entry, String word) {
        return entry.number(word)
                .or(() -> complete().named(entry.name()).flatMap(all -> all.number(word)));
    }

    /** The data type of a value. */
    public enum Kind {
        TEXT,
        BYTES,
        NUMBER,
        NUMBER8,
        NUMBER16,
        NUMBER64,
        SIGNED,
        DATE,
        IPV4,
        IPV6,
        IP,
        IPV4_PREFIX,
        IPV6_PREFIX,
        INTERFACE_ID,
        MAC,
        TAGGED_TEXT,
        TAGGED_NUMBER,
        /** Has a structure that is not known here, so it is written in hexadecimal. */
        RAW,
        /** Part of another attribute (a TLV), which cannot be sent by itself. */
        NESTED;

        boolean isTagged() {
            return this == TAGGED_TEXT || this == TAGGED_NUMBER;
        }
    }

    /**
     * The definition of an attribute.
     *
     * @param numbers the named values, the preferred name of each first; not to be changed
     */
    public record Entry(
            String name,
            int vendor,
            int type,
            Kind kind,
            Map<String, Integer> numbers,
            Encryption encryption,
            HeaderFormat format) {

        /**
         * Returns the attribute with a value as people write it.
         *
         * @param tag 0 to 31; ignored if the attribute has none
         * @throws IllegalArgumentException if the value is invalid; the message says what is valid
         */
        public Attribute with(String value, int tag) {
            byte[] bytes = new AttributeValues(this).parse(value, tag);
            if (!fits(bytes.length)) {
                int longest = MAX_SIZE;
                while (!fits(longest)) {
                    longest--;
                }
                throw new IllegalArgumentException(name + " takes up to " + longest + " bytes");
            }
            return new Attribute(vendor, type, bytes, encryption, format);
        }

        private boolean fits(int length) {
            return encryption == Encryption.ASCEND
                    ? length <= Encryption.BLOCK
                    : Attribute.headerSize(vendor, format) + encryption.length(length) <= MAX_SIZE;
        }

        /** Returns a value as people write it; what does not fit the kind shows as hexadecimal. */
        public String show(byte[] value) {
            return new AttributeValues(this).format(value);
        }

        private Optional<Integer> number(String word) {
            return numbers.entrySet().stream()
                    .filter(named -> named.getKey().equalsIgnoreCase(word))
                    .map(Map.Entry::getValue)
                    .findFirst();
        }
    }
}
