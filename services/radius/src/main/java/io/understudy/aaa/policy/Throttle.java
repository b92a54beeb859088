package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import java.util.ArrayList;
import java.util.List;

/**
 * The reply attributes that slow a user down once a quota is used up.
 *
 * @param lines each like {@code Mikrotik-Rate-Limit = 256k/256k}
 * @param attributes the same, encoded
 */
public record Throttle(List<String> lines, List<Attribute> attributes) {

    /** The check attribute. */
    public static final String ATTRIBUTE = "Quota-Throttle";

    /**
     * Parses {@code NAME = VALUE; NAME = VALUE}.
     *
     * @throws IllegalArgumentException with the cause
     */
    public static Throttle parse(String value) {
        List<String> lines = new ArrayList<>();
        List<Attribute> attributes = new ArrayList<>();
        for (String pair : value.replaceFirst(";\\s*$", "").split(";", -1)) {
            String[] sides = pair.split("=", 2);
            if (sides.length < 2 || sides[1].isBlank() || pair.lines().count() > 1) {
                throw new IllegalArgumentException(
                        ATTRIBUTE + " takes attributes like Filter-Id = slow, separated by ';'");
            }
            String text = RuleValues.unquote(sides[1].strip());
            attributes.add(Dictionary.parse(sides[0], text));
            lines.add(sides[0].strip() + " = " + text);
        }
        return new Throttle(List.copyOf(lines), List.copyOf(attributes));
    }

    /** Returns a reply in which these attributes replace their usual values. */
    public List<Attribute> applyTo(List<Attribute> reply) {
        List<Attribute> throttled = new ArrayList<>(reply);
        throttled.removeIf(usual -> attributes.stream().anyMatch(one -> replaces(one, usual)));
        throttled.addAll(attributes);
        return throttled;
    }

    /**
     * A pair, as in Cisco-AVPair, replaces only the pair of its own name: another may be an ACL.
     */
    private static boolean replaces(Attribute one, Attribute usual) {
        boolean pair =
                Dictionary.find(one)
                        .filter(entry -> entry.name().matches("(?i).*AV-?Pair"))
                        .isPresent();
        return one.vendor() == usual.vendor()
                && one.type() == usual.type()
                && (!pair || one.text().split("=", 2)[0].equals(usual.text().split("=", 2)[0]));
    }
}
