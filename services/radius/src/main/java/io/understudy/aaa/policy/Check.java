package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.packet.Packet;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A condition on a request, from one row.
 *
 * @param rule the row, as people find it
 * @param words the condition as it is written
 */
record Check(String rule, String words, Dictionary.Entry attribute, Predicate<String> holds) {

    /** Compiles a row; throws IllegalArgumentException with what is wrong with it. */
    static Check of(String rule, Dictionary.Entry attribute, String op, String value) {
        String words =
                attribute.name() + " " + op + " " + AttributeMask.value(attribute.name(), value);
        return new Check(rule, words, attribute, comparison(attribute, op, value));
    }

    private static Predicate<String> comparison(
            Dictionary.Entry attribute, String op, String value) {
        try {
            return switch (op) {
                case "==", "=", ":=" -> has(attribute, value);
                case "!=" -> has(attribute, value).negate();
                case "=~" -> Pattern.compile(value).asPredicate();
                case "!~" -> Pattern.compile(value).asPredicate().negate();
                case "=*" -> text -> !text.isEmpty();
                case "!*" -> String::isEmpty;
                default -> throw new IllegalArgumentException("'" + op + "' compares nothing here");
            };
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("its pattern is wrong: " + e.getDescription(), e);
        }
    }

    private static Predicate<String> has(Dictionary.Entry attribute, String value) {
        String shown = attribute.show(attribute.with(value, 0).value());
        Optional<MacAddress> mac = MacAddress.read(value);
        return text -> text.equals(shown) || mac.isPresent() && mac.equals(MacAddress.read(text));
    }

    /** Returns what the request has instead, or empty if the condition holds. */
    Optional<String> broken(Packet request) {
        String text =
                request.first(attribute.vendor(), attribute.type())
                        .map(Attribute::value)
                        .map(attribute::show)
                        .orElse("");
        return holds.test(text)
                ? Optional.empty()
                : Optional.of(text.isEmpty() ? "" : AttributeMask.value(attribute.name(), text));
    }
}
