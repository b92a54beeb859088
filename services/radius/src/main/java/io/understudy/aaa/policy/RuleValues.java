package io.understudy.aaa.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses the value column: surrounding quotes are removed, and backquotes expand references. */
public final class RuleValues {
    /** An escaped percent sign, a reference, a reference with a default, or something else. */
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "%%|%\\{([\\w.-]+)}|%\\{%\\{([\\w.-]+)}:-((?:[^{}]|\\{[\\w.-]+})*+)}|%");

    private static final Pattern ESCAPE = Pattern.compile("\\\\[nrt\"\\\\]");

    private RuleValues() {}

    /** Removes one pair of single or double quotes. */
    public static String unquote(String value) {
        return isQuoted(value, '"') || isQuoted(value, '\'') ? inner(value) : value;
    }

    /** Removes the quotes, and resolves the escapes between double quotes. */
    static String unescape(String value) {
        return isQuoted(value, '"')
                ? ESCAPE.matcher(inner(value))
                        .replaceAll(
                                found -> Matcher.quoteReplacement(found.group().translateEscapes()))
                : unquote(value);
    }

    /** Returns whether a value is in backquotes. */
    public static boolean isTemplate(String value) {
        return isQuoted(value, '`');
    }

    /** Compiles a value in backquotes; throws IllegalArgumentException if it is not supported. */
    static Function<RuleRequest, String> template(String value) {
        return compile(inner(value));
    }

    private static boolean isQuoted(String value, char quote) {
        return value.length() >= 2
                && value.charAt(0) == quote
                && value.charAt(value.length() - 1) == quote;
    }

    private static String inner(String value) {
        return value.substring(1, value.length() - 1);
    }

    private static Function<RuleRequest, String> compile(String text) {
        List<Function<RuleRequest, String>> parts = new ArrayList<>();
        Matcher found = REFERENCE.matcher(text);
        int end = 0;
        while (found.find()) {
            String literal = text.substring(end, found.start());
            parts.add(request -> literal);
            parts.add(reference(found));
            end = found.end();
        }
        String rest = text.substring(end);
        return request ->
                parts.stream().map(part -> part.apply(request)).collect(Collectors.joining())
                        + rest;
    }

    private static Function<RuleRequest, String> reference(Matcher found) {
        if (found.group().equals("%%")) {
            return request -> "%";
        }
        if (found.group(1) != null) {
            return RequestField.named(found.group(1))::firstText;
        }
        if (found.group(2) == null) {
            throw new IllegalArgumentException(
                    "only attributes of the request can be expanded; store the result instead");
        }
        RequestField field = RequestField.named(found.group(2));
        Function<RuleRequest, String> fallback = compile(found.group(3));
        return request -> {
            String text = field.firstText(request);
            return text.isEmpty() ? fallback.apply(request) : text;
        };
    }
}
