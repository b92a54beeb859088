package io.understudy.aaa.policy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises the generated names and codes of vouchers, as guests type them. */
public final class VoucherNames {
    private static final String NAME = "v\\d{1,9}-\\d{4}";
    private static final String CODE = "[a-hjkmnp-z][a-hjkmnp-z2-9]{11}";
    private static final Pattern NAME_ALONE = Pattern.compile("(?i)" + NAME);
    private static final Pattern CODE_WITHIN =
            Pattern.compile("(?i)(?<!\\p{Alpha})" + CODE + "(?!\\p{Alnum})");
    private static final Pattern COMBINED =
            Pattern.compile("(?i)(" + NAME + ")[- ]?(" + CODE + ")(@.*)? ?");

    /** The vendor and type of the code from a combined name. No packet can carry them. */
    private static final int INTERNAL = -3;

    private VoucherNames() {}

    /** Returns whether a user name is a voucher's, in any letter case and realm. */
    public static boolean isName(String user) {
        return NAME_ALONE.matcher(Policy.withoutDomain(user)).matches();
    }

    /** Returns the text to enter at a portal with one field. */
    public static String combined(String name, String code) {
        return name + "-" + code;
    }

    /** Takes the code out of a {@link #combined} User-Name, so that no log or session shows it. */
    public static Packet separate(Packet packet) {
        Matcher name = COMBINED.matcher(packet.text(Attribute.USER_NAME));
        if (!name.matches()) {
            return packet;
        }
        List<Attribute> attributes = new ArrayList<>(packet.attributes());
        attributes.removeIf(one -> one.vendor() == 0 && one.type() == Attribute.USER_NAME);
        attributes.add(
                RadiusRequests.text(
                        Attribute.USER_NAME,
                        name.group(1).toLowerCase(Locale.ROOT)
                                + Objects.toString(name.group(3), "")));
        attributes.add(new Attribute(INTERNAL, INTERNAL, name.group(2).getBytes(UTF_8)));
        return new Packet(packet.code(), packet.identifier(), packet.bytes(), attributes);
    }

    /** Returns the code that {@link #separate} has found. */
    public static Optional<byte[]> codeOf(Packet packet) {
        return packet.first(INTERNAL, INTERNAL).map(Attribute::value);
    }

    /** Returns whether a text has the form of a code. */
    public static boolean isCode(String text) {
        return CODE_WITHIN.matcher(text).matches();
    }

    /** Returns an unknown user's name without anything that may be a code. */
    public static String masked(String user) {
        String bare = Policy.withoutDomain(user);
        return MacAddress.read(bare).isPresent()
                ? user
                : user.replace(
                        bare,
                        CODE_WITHIN.matcher(bare).replaceAll(code -> code.group().charAt(0) + "…"));
    }
}
