package io.understudy.backup.archive;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.parse.Lookalikes;
import io.understudy.text.Phrase;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces whole addresses, interface names or paths in configuration text. All replacements are
 * made in one pass, so two addresses can be swapped.
 */
final class Replacements {

    private final Map<String, String> values = new LinkedHashMap<>();
    private final Set<String> used = new HashSet<>();
    private final Pattern pattern;

    /** Parses {@code OLD=NEW} pairs. */
    Replacements(List<String> pairs) throws BackupException {
        for (String pair : pairs) {
            String[] sides = Lookalikes.plain(pair).strip().split("\\s*=\\s*", -1);
            if (sides.length != 2
                    || !Arrays.stream(sides).allMatch(side -> side.matches("[\\p{L}\\w./:-]+"))
                    || (isAddress(sides[0]) && !isAddress(sides[1]))
                    || values.put(sides[0], sides[1]) != null) {
                throw new BackupException(
                        Phrase.of("backup.map-invalid", pair), Phrase.of("backup.map-syntax"));
            }
        }
        pattern =
                Pattern.compile(
                        values.keySet().stream()
                                .sorted(Comparator.comparingInt(String::length).reversed())
                                .map(Replacements::whole)
                                .collect(Collectors.joining("|")));
    }

    private static boolean isAddress(String text) {
        return IpAddress.parse(text.replaceFirst("/[0-9]{1,3}$", "")).isPresent();
    }

    /** A colon continues an IPv6 address, but begins the port after an IPv4 address. */
    private static String whole(String old) {
        String part = old.contains(":") ? "[\\w.:-]" : "[\\w.-]";
        return "(?<!" + part + ")" + Pattern.quote(old) + "(?!" + part + ")";
    }

    String apply(String text) {
        if (values.isEmpty()) {
            return text;
        }
        return pattern.matcher(text)
                .replaceAll(
                        found -> {
                            used.add(found.group());
                            return Matcher.quoteReplacement(values.get(found.group()));
                        });
    }

    /** Refuses a replacement that has matched nothing, which is likely a typing error. */
    void requireAllUsed() throws BackupException {
        for (String old : values.keySet()) {
            if (!used.contains(old)) {
                throw new BackupException(
                        Phrase.of("backup.map-unused", old), Phrase.of("backup.map-syntax"));
            }
        }
    }
}
