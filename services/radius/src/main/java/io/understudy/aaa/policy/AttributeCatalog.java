package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.view.AttributeDefinition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists what a check or reply row can name: the dictionaries, and the server's own attributes. */
public final class AttributeCatalog {

    public static final List<String> CHECK_OPERATORS =
            List.of("==", ":=", "=", "+=", "!=", "<", "<=", ">", ">=", "=~", "!~", "=*", "!*");

    public static final List<String> REPLY_OPERATORS =
            List.of("=", ":=", "+=", "^=", "-=", "<=", ">=");

    private static final int MAX_VALUES = 200;
    private static final Pattern WORD_START = Pattern.compile("\\b[a-z]");

    private static final List<String> PASSWORDS =
            List.of(
                    "Cleartext-Password",
                    "NT-Password",
                    "Crypt-Password",
                    "MD5-Password",
                    "SMD5-Password",
                    "SHA-Password",
                    "SSHA-Password",
                    "SHA2-Password",
                    "SSHA2-256-Password",
                    "SSHA2-512-Password",
                    "PBKDF2-Password",
                    "Password-With-Header");

    private static final List<String> DERIVED =
            List.of(
                    "Client-IP-Address",
                    "Current-Time",
                    "Packet-Src-IP-Address",
                    "Packet-Src-IPv6-Address",
                    "Realm",
                    "SQL-Group",
                    "Stripped-User-Name",
                    "Time-Of-Day");

    private AttributeCatalog() {}

    /**
     * Returns the attributes whose name contains a text: an exact match first, then those that
     * begin with it, and among those the built-in ones.
     */
    public static List<AttributeDefinition> search(
            String text, boolean reply, Collection<String> deviceGroups, int limit) {
        String wanted = lower(text.strip());
        List<AttributeDefinition> own = (reply ? ownReplies() : ownChecks(deviceGroups)).toList();
        Set<String> seen = new HashSet<>();
        Stream<AttributeDefinition> defined =
                Dictionary.all().stream()
                        .filter(entry -> entry.kind() != Dictionary.Kind.NESTED)
                        .filter(entry -> lower(entry.name()).contains(wanted))
                        .filter(entry -> !KnownPassword.isPassword(entry.name()))
                        .map(entry -> definition(entry, reply));
        return Stream.concat(
                        own.stream().filter(one -> lower(one.name()).contains(wanted)), defined)
                .filter(one -> seen.add(lower(one.name())))
                .sorted(
                        Comparator.comparing(
                                        (AttributeDefinition one) ->
                                                !lower(one.name()).equals(wanted))
                                .thenComparing(one -> !lower(one.name()).startsWith(wanted))
                                .thenComparing(
                                        one ->
                                                !Dictionary.isBuiltIn(one.name())
                                                        && !own.contains(one))
                                .thenComparing(AttributeDefinition::name))
                .limit(limit)
                .toList();
    }

    /** Returns whether the server knows an attribute without a dictionary. */
    public static boolean isOwn(String attribute) {
        return KnownPassword.isPassword(attribute)
                || RuleSupport.isControl(attribute)
                || Stream.concat(ownChecks(List.of()), ownReplies())
                        .anyMatch(one -> one.name().equalsIgnoreCase(attribute));
    }

    private static AttributeDefinition definition(Dictionary.Entry entry, boolean reply) {
        return new AttributeDefinition(
                entry.name(),
                entry.kind().name(),
                reply ? "=" : "==",
                entry.numbers().keySet().stream().limit(MAX_VALUES).toList());
    }

    private static Stream<AttributeDefinition> ownReplies() {
        return Stream.of(
                text("Fall-Through", "=", List.of("Yes", "No")),
                text("Shell-Command", "+=", List.of()));
    }

    private static Stream<AttributeDefinition> ownChecks(Collection<String> deviceGroups) {
        List<String> types = List.of("Accept", "Reject", "PAP", "CHAP", "MS-CHAP", "EAP");
        return Stream.of(
                        Stream.of(
                                text("Auth-Type", ":=", types),
                                text(RuleSupport.EXACT_NAME, ":=", List.of("Yes")),
                                text(RuleSupport.DEVICE_GROUP, "==", List.copyOf(deviceGroups))),
                        PASSWORDS.stream()
                                .map(
                                        name ->
                                                new AttributeDefinition(
                                                        name, "PASSWORD", ":=", List.of())),
                        RuleCompiler.controls()
                                .filter(name -> !name.matches("fall-through|import-blocked"))
                                .map(name -> text(capitalize(name), ":=", List.of())),
                        DERIVED.stream().map(name -> text(name, "==", List.of())))
                .flatMap(definitions -> definitions);
    }

    private static AttributeDefinition text(String name, String op, List<String> values) {
        return new AttributeDefinition(name, Dictionary.Kind.TEXT.name(), op, values);
    }

    private static String capitalize(String name) {
        return WORD_START.matcher(name).replaceAll(one -> one.group().toUpperCase(Locale.ROOT));
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
