package io.understudy.cli.compare;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.policy.AttributeMask;
import io.understudy.cli.compare.Answer.Result;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How the two answers to one request differ. It holds no secret.
 *
 * @param line of the request in its file
 */
record Comparison(
        int line, String user, Result oldResult, Result newResult, List<Difference> differences) {

    private static final String HIDDEN = "\u2026";
    private static final int SESSION_TIMEOUT = 27;

    /** Differ from one answer to the next, also from the same server. */
    private static final List<Dictionary.Entry> VOLATILE =
            Stream.of("Message-Authenticator", "State", "MS-CHAP-Error")
                    .map(name -> Dictionary.named(name).orElseThrow())
                    .toList();

    /** An attribute with its values in each answer, as they may be shown. */
    record Difference(String attribute, List<String> oldValues, List<String> newValues) {}

    /**
     * Compares two answers. The order counts only among attributes of one name (RFC 2865, section
     * 5).
     *
     * @param elapsed from the first request to the second answer: by so much the time that is left
     *     for a session may have shrunk
     */
    static Comparison of(
            LoginRequest request,
            Answer oldAnswer,
            Answer newAnswer,
            List<Dictionary.Entry> ignored,
            Duration elapsed) {
        List<Difference> differences = new ArrayList<>();
        if (oldAnswer.result() != Result.NONE && newAnswer.result() != Result.NONE) {
            Map<String, List<Attribute>> before = byName(oldAnswer, ignored);
            Map<String, List<Attribute>> after = byName(newAnswer, ignored);
            Set<String> names = new TreeSet<>(before.keySet());
            names.addAll(after.keySet());
            for (String name : names) {
                List<Attribute> first = before.getOrDefault(name, List.of());
                List<Attribute> second = after.getOrDefault(name, List.of());
                if (!values(first).equals(values(second)) && !isCountdown(first, second, elapsed)) {
                    differences.add(
                            new Difference(
                                    name,
                                    shown(name, first, request),
                                    shown(name, second, request)));
                }
            }
        }
        return new Comparison(
                request.line(),
                request.user(),
                oldAnswer.result(),
                newAnswer.result(),
                List.copyOf(differences));
    }

    /** Two missing answers prove nothing, and so are not the same. */
    boolean isSame() {
        return oldResult == newResult && oldResult != Result.NONE && differences.isEmpty();
    }

    private static Map<String, List<Attribute>> byName(
            Answer answer, List<Dictionary.Entry> ignored) {
        Map<String, List<Attribute>> found = new TreeMap<>();
        for (Attribute attribute : answer.attributes()) {
            if (!isAmong(attribute, VOLATILE) && !isAmong(attribute, ignored)) {
                String name = Dictionary.shown(attribute).split(" = ", 2)[0];
                found.computeIfAbsent(name, first -> new ArrayList<>()).add(attribute);
            }
        }
        return found;
    }

    private static boolean isAmong(Attribute attribute, List<Dictionary.Entry> entries) {
        return entries.stream()
                .anyMatch(
                        entry ->
                                entry.vendor() == attribute.vendor()
                                        && entry.type() == attribute.type());
    }

    private static List<String> values(List<Attribute> attributes) {
        return attributes.stream().map(Comparison::value).toList();
    }

    /** A prefix or a tag of 0 has several encodings. What is not UTF-8 is compared by its bytes. */
    private static String value(Attribute attribute) {
        return Dictionary.find(attribute)
                .map(entry -> entry.show(attribute.value()))
                .filter(text -> text.indexOf('\ufffd') < 0)
                .orElseGet(() -> "0x" + HexFormat.of().formatHex(attribute.value()));
    }

    private static boolean isCountdown(
            List<Attribute> first, List<Attribute> second, Duration elapsed) {
        if (!isSessionTimeout(first) || !isSessionTimeout(second)) {
            return false;
        }
        long shrunk = seconds(first) - seconds(second);
        // One second for a clock tick, and one because the servers round in different directions.
        return shrunk >= 0 && shrunk <= elapsed.toSeconds() + 2;
    }

    private static boolean isSessionTimeout(List<Attribute> attributes) {
        return attributes.size() == 1
                && attributes.get(0).vendor() == 0
                && attributes.get(0).type() == SESSION_TIMEOUT
                && attributes.get(0).value().length == Integer.BYTES;
    }

    private static long seconds(List<Attribute> timeout) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(timeout.get(0).value()).getInt());
    }

    private static List<String> shown(
            String name, List<Attribute> attributes, LoginRequest request) {
        return values(attributes).stream()
                .map(
                        value ->
                                name.equals("Reply-Message") && hasPassword(value, request)
                                        ? HIDDEN
                                        : AttributeMask.value(name, value))
                .toList();
    }

    private static boolean hasPassword(String message, LoginRequest request) {
        return request.password()
                .filter(password -> !password.text().isEmpty() && message.contains(password.text()))
                .isPresent();
    }
}
