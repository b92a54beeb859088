package io.understudy.aaa.packet;

import io.understudy.aaa.packet.Dictionary.Kind;
import io.understudy.aaa.packet.DictionaryTable.Vendor;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads dictionaries in the format of FreeRADIUS 3 into a table. An instance is used once. */
final class DictionaryReader {

    private static final int MAX_FILE_BYTES = 4 << 20;
    private static final int MAX_FILES = 1_000;
    private static final int MAX_ERRORS = 20;

    private static final System.Logger LOG = System.getLogger(DictionaryReader.class.getName());
    private static final Pattern FORMAT = Pattern.compile("format=([124]),([012])(,c)?");
    private static final Pattern EXTENDED = Pattern.compile("(24[1-4])\\.(\\d{1,3})");
    private static final Pattern IGNORED_FILE =
            Pattern.compile("\\..*|README.*|.*(~|\\.(bak|orig|old|dpkg-\\w+|rpm\\w+))");

    private final DictionaryTable table;
    private final List<String> errors = new ArrayList<>();
    private final Set<Path> visited = new HashSet<>();

    /** A value may precede its attribute, so values are added last. */
    private final List<Line> values = new ArrayList<>();

    /** Attributes that exist only inside FreeRADIUS, in lower case. */
    private final Set<String> internal = new HashSet<>();

    private record Line(Path file, int number, List<String> words) {
        String word(int index) {
            if (index >= words.size()) {
                throw new IllegalArgumentException(words.get(0) + " lacks a field");
            }
            return words.get(index);
        }

        String optional(int index) {
            return index < words.size() ? words.get(index) : "";
        }

        int integer(int index) {
            String word = word(index).toLowerCase(Locale.ROOT);
            try {
                return word.startsWith("0x")
                        ? Integer.parseUnsignedInt(word.substring(2), 16)
                        : word.startsWith("-")
                                ? Integer.parseInt(word)
                                : Integer.parseUnsignedInt(word);
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("'" + word + "' is not a 32-bit number", e);
            }
        }
    }

    /** The blocks that are open in one file. */
    private static final class Scope {
        private Vendor vendor = Vendor.NONE;
        private int nesting;
    }

    DictionaryReader(DictionaryTable table) {
        this.table = table;
    }

    /** Reads a file and those it includes; returns the first errors. */
    List<String> readFile(Path file) {
        include(file);
        values.forEach(line -> attempt(line, () -> addValue(line)));
        return errors;
    }

    /** Reads a directory's files in the order of their names; returns the first errors. */
    List<String> readDirectory(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> !Files.isDirectory(file))
                    .filter(file -> !IGNORED_FILE.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .forEach(this::include);
        } catch (IOException e) {
            error(directory + " is not a readable directory: create it, or correct the setting");
        }
        values.forEach(line -> attempt(line, () -> addValue(line)));
        return errors;
    }

    private void include(Path file) {
        try {
            if (!visited.add(file.toRealPath())) {
                return;
            }
            if (visited.size() > MAX_FILES
                    || !Files.isRegularFile(file)
                    || Files.size(file) > MAX_FILE_BYTES) {
                error(
                        file
                                + " is not read: use at most "
                                + MAX_FILES
                                + " regular files of up to 4 MB");
                return;
            }
            // Definitions are ASCII, so the legacy encoding of comments does not matter.
            parse(file, TextDecoder.lenient(Files.readAllBytes(file)));
        } catch (IOException e) {
            error(file + " cannot be read: check that it exists, and its permissions");
        }
    }

    private void parse(Path file, String text) {
        Scope scope = new Scope();
        int number = 0;
        for (String content : text.lines().toList()) {
            Line line = new Line(file, ++number, words(content));
            if (line.words().stream().anyMatch(word -> word.contains("\uFFFD"))) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0}, line {1}: a name is not UTF-8; save the file as UTF-8",
                        file,
                        number);
            }
            if (!line.words().isEmpty()) {
                attempt(line, () -> apply(line, scope));
            }
        }
    }

    private static List<String> words(String line) {
        int comment = line.indexOf('#');
        StringTokenizer tokens =
                new StringTokenizer(
                        comment < 0 ? line : line.substring(0, comment), " \t\f\u00a0\u3000\ufeff");
        List<String> words = new ArrayList<>();
        while (tokens.hasMoreTokens()) {
            words.add(tokens.nextToken());
        }
        return words;
    }

    private void attempt(Line line, Runnable step) {
        try {
            step.run();
        } catch (IllegalArgumentException e) {
            error(
                    line.file()
                            + ", line "
                            + line.number()
                            + ": "
                            + e.getMessage()
                            + "; correct or remove the line");
        }
    }

    private void error(String message) {
        if (errors.size() < MAX_ERRORS) {
            errors.add(message);
        }
    }

    private void apply(Line line, Scope scope) {
        switch (line.word(0).toUpperCase(Locale.ROOT)) {
            case "$INCLUDE" -> include(line.file().resolveSibling(line.word(1)));
            case "$INCLUDE-" ->
                    Optional.of(line.file().resolveSibling(line.word(1)))
                            .filter(Files::exists)
                            .ifPresent(this::include);
            case "VENDOR" -> addVendor(line);
            case "BEGIN-VENDOR" -> {
                scope.vendor =
                        table.vendor(line.word(1))
                                .orElseThrow(
                                        () ->
                                                new IllegalArgumentException(
                                                        "no VENDOR line defines " + line.word(1)));
                scope.nesting = line.optional(2).isEmpty() ? 0 : 1;
            }
            case "END-VENDOR" -> {
                scope.vendor = Vendor.NONE;
                scope.nesting = 0;
            }
            case "BEGIN-TLV" -> scope.nesting++;
            case "END-TLV" -> scope.nesting--;
            case "ATTRIBUTE" -> addAttribute(line, scope);
            case "VALUE" -> values.add(line);
            case "ALIAS" ->
                    table.named(line.word(2))
                            .ifPresent(
                                    same ->
                                            table.add(
                                                    line.word(1),
                                                    new Vendor(same.vendor(), same.format()),
                                                    same.type(),
                                                    same.kind(),
                                                    same.encryption()));
            // The word is not quoted: a misplaced file may hold a secret.
            default ->
                    throw new IllegalArgumentException(
                            "expected a keyword such as VENDOR, ATTRIBUTE or VALUE");
        }
    }

    private void addVendor(Line line) {
        Matcher format = FORMAT.matcher(line.optional(3).isEmpty() ? "format=1,1" : line.word(3));
        int number = line.integer(2);
        if (!format.matches() || number < 1 || number > 0xffffff) {
            throw new IllegalArgumentException(
                    "expected an enterprise number, and optionally a format like format=2,1");
        }
        table.addVendor(
                line.word(1),
                new Vendor(
                        number,
                        new HeaderFormat(
                                Integer.parseInt(format.group(1)),
                                Integer.parseInt(format.group(2)),
                                format.group(3) == null ? 0 : 1)));
    }

    private void addAttribute(Line line, Scope scope) {
        String name = line.word(1);
        // Old dictionaries name the vendor in place of flags.
        Optional<Vendor> named = table.vendor(line.optional(4));
        Vendor vendor = named.orElse(scope.vendor);
        List<String> flags = List.of(line.optional(named.isPresent() ? 5 : 4).split(","));
        Kind kind = kind(line.word(3), flags.contains("has_tag"));
        Encryption encryption = encryption(flags, kind);
        Matcher extended = EXTENDED.matcher(line.word(2));
        if (vendor.number() == 0 && extended.matches()) {
            int type =
                    Integer.parseInt(extended.group(1))
                            + (Integer.parseInt(extended.group(2)) << 8);
            table.add(name, new Vendor(0, HeaderFormat.EXTENDED), type, kind, encryption);
        } else if (scope.nesting > 0 || line.word(2).contains(".")) {
            table.add(name, vendor, -1, Kind.NESTED, encryption);
        } else if (vendor.format().holds(line.integer(2))) {
            table.add(name, vendor, line.integer(2), kind, encryption);
        } else {
            internal.add(name.toLowerCase(Locale.ROOT));
        }
    }

    private void addValue(Line line) {
        Optional<Dictionary.Entry> attribute = table.named(line.word(1));
        if (attribute.isPresent()) {
            attribute.get().numbers().put(line.word(2), line.integer(3));
        } else if (!internal.contains(line.word(1).toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("no ATTRIBUTE line defines " + line.word(1));
        }
    }

    private static Kind kind(String type, boolean tagged) {
        return switch (type.startsWith("octets[") ? "octets" : type.toLowerCase(Locale.ROOT)) {
            case "string" -> tagged ? Kind.TAGGED_TEXT : Kind.TEXT;
            case "integer", "uint32" -> tagged ? Kind.TAGGED_NUMBER : Kind.NUMBER;
            case "octets" -> Kind.BYTES;
            case "byte", "uint8" -> Kind.NUMBER8;
            case "short", "uint16" -> Kind.NUMBER16;
            case "integer64", "uint64" -> Kind.NUMBER64;
            case "signed", "int32" -> Kind.SIGNED;
            case "date" -> Kind.DATE;
            case "ipaddr" -> Kind.IPV4;
            case "ipv6addr" -> Kind.IPV6;
            case "combo-ip" -> Kind.IP;
            case "ipv4prefix" -> Kind.IPV4_PREFIX;
            case "ipv6prefix" -> Kind.IPV6_PREFIX;
            case "ifid" -> Kind.INTERFACE_ID;
            case "ether" -> Kind.MAC;
            case "abinary", "tlv", "vsa", "evs", "extended", "long-extended" -> Kind.RAW;
            default ->
                    throw new IllegalArgumentException(
                            "'"
                                    + type
                                    + "' is not a data type such as string, integer, ipaddr or octets");
        };
    }

    private static Encryption encryption(List<String> flags, Kind kind) {
        Encryption encryption = Encryption.NONE;
        for (String flag : flags) {
            encryption =
                    switch (flag) {
                        case "encrypt=1" -> Encryption.PASSWORD;
                        case "encrypt=2" ->
                                kind == Kind.TAGGED_TEXT
                                        ? Encryption.TAGGED_SALTED
                                        : Encryption.SALTED;
                        case "encrypt=3" -> Encryption.ASCEND;
                        case "", "has_tag", "array", "concat", "secret", "virtual", "internal" ->
                                encryption;
                        default ->
                                throw new IllegalArgumentException(
                                        "'" + flag + "' is neither a flag nor a vendor");
                    };
        }
        return encryption;
    }
}
