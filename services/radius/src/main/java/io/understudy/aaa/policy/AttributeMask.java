package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Encryption;
import io.understudy.part.secret.CommandMask;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides attribute values from the console, the audit log and refusal reasons. Vendors put keys into
 * attributes of any name, so a value is shown only if its attribute is known to hold no secret.
 */
public final class AttributeMask {

    private static final String HIDDEN = "\u2026";

    /** Values that the server derives from a request; the dictionary does not have them. */
    private static final Set<String> DERIVED =
            Set.of(
                    "client-ip-address",
                    "current-time",
                    "huntgroup-name",
                    "packet-src-ip-address",
                    "packet-src-ipv6-address",
                    "realm",
                    "sql-group",
                    "stripped-user-name",
                    "time-of-day");

    private static final Pattern SENSITIVE_NAME =
            Pattern.compile("pass|secret|psk|key|token|url|command-string|cisco-.*-info");

    /** A dictionary does not say what a text holds. These names say that it refers to something. */
    private static final Pattern REFERENCE_NAME =
            Pattern.compile(
                    "(?i)(role|group|vlan|acl|profile|policy|pool|ssid|level|zone)s?(-?name|-?id)?$");

    private static final Pattern WORDS = Pattern.compile("[\\p{L}\\w .,-]{1,64}");

    /** The name of a pair must be lower case, so that a bare Base64 key is not taken for one. */
    private static final Pattern PAIR =
            Pattern.compile("([a-z][a-z:#-]{1,40}\\d{0,3}[=*])([^=].*)", Pattern.DOTALL);

    private static final Pattern PUBLIC_PAIR =
            Pattern.compile(
                    "(shell:(priv-lvl|roles|idletime|timeout)|device-traffic-class|psk-mode"
                            + "|url-redirect-acl|ip:(addr-pool|(in|out)acl(#\\d+)?))[=*]");

    private AttributeMask() {}

    /** Returns the value as it may be shown. */
    public static String value(String attribute, String value) {
        String name = attribute.toLowerCase(Locale.ROOT).replaceFirst(":\\d+$", "");
        if (name.endsWith("avpair") || name.endsWith("av-pair")) {
            return pair(value);
        }
        if (name.equals("shell-command")) {
            return CommandMask.apply(value);
        }
        return !SENSITIVE_NAME.matcher(name).find()
                        && (RuleCompiler.isControl(name)
                                || DERIVED.contains(name)
                                || Dictionary.named(name)
                                        .filter(entry -> isPublic(entry, value))
                                        .isPresent())
                ? value
                : HIDDEN;
    }

    private static boolean isPublic(Dictionary.Entry entry, String value) {
        return entry.encryption() == Encryption.NONE
                && switch (entry.kind()) {
                    case TEXT, TAGGED_TEXT, BYTES ->
                            Dictionary.isBuiltIn(entry.name())
                                    || (REFERENCE_NAME.matcher(entry.name()).find()
                                            && WORDS.matcher(value).matches());
                    case RAW, NESTED -> false;
                    default -> true;
                };
    }

    private static String pair(String value) {
        Matcher pair = PAIR.matcher(value);
        if (!pair.matches()) {
            return HIDDEN;
        }
        // Some vendors put several pairs into one attribute.
        boolean shown =
                PUBLIC_PAIR.matcher(pair.group(1)).matches() && !pair.group(2).contains("=");
        return shown ? value : pair.group(1) + HIDDEN;
    }

    /** Returns an attribute as {@code name = value}, with a secret masked. */
    public static String shown(Attribute attribute) {
        String[] sides = Dictionary.shown(attribute).split(" = ", 2);
        return sides.length == 1 ? sides[0] : sides[0] + " = " + value(sides[0], sides[1]);
    }
}
