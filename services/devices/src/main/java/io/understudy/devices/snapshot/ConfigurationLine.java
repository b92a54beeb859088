package io.understudy.devices.snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One line of a configuration. It may contain a secret; {@link #toString} does not.
 *
 * @param sections the headings above the line, outermost first
 */
public record ConfigurationLine(List<String> sections, String text) {

    private static final int MAX_HEADING_WORDS = 5;
    private static final int MAX_LINE_WORDS = 3;
    private static final Pattern ADDRESS = Pattern.compile("\\d+(?:\\.\\d+){3}(?::\\d+)?");
    private static final Pattern BEFORE_SECRET =
            Pattern.compile("(?i)key|pass|secret|communit|auth|psk|cipher|simple|string|token");

    public ConfigurationLine {
        sections = List.copyOf(sections);
    }

    /** Returns a line directly below one heading. */
    public static ConfigurationLine in(String section, String text) {
        return new ConfigurationLine(List.of(section), text);
    }

    /** Returns only the first words, since no template knows every command that has a secret. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        sections.forEach(heading -> parts.add(firstWords(heading, MAX_HEADING_WORDS)));
        parts.add(firstWords(text, MAX_LINE_WORDS));
        return String.join(" > ", parts);
    }

    private static String firstWords(String text, int limit) {
        List<String> shown = new ArrayList<>();
        boolean secretMayFollow = false;
        for (String word : text.split("\\s+")) {
            if (shown.size() == limit || (secretMayFollow && !ADDRESS.matcher(word).matches())) {
                shown.add("…");
                break;
            }
            shown.add(word);
            secretMayFollow |= BEFORE_SECRET.matcher(word).find();
        }
        return String.join(" ", shown);
    }
}
