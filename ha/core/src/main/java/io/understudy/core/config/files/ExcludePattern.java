package io.understudy.core.config.files;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A pattern of {@code exclude}, as in gitignore(5) but without negation and backslashes. The time
 * of a match is bounded by the product of the lengths, whatever a file is called.
 */
public final class ExcludePattern {

    private static final int LONGEST = 255;
    private static final String ANY_NAMES = "**";

    /** One element of a name. Braces are refused, because a shell would read alternatives. */
    private static final Pattern ELEMENT =
            Pattern.compile("\\[[!^]?+[^\\]\\[\\\\]+\\]|[^\\[\\\\{}\\p{Cntrl}]");

    private final String text;
    private final List<List<String>> names;

    private ExcludePattern(String text, List<List<String>> names) {
        this.text = text;
        this.names = names;
    }

    /** Returns empty if the text is no pattern. */
    public static Optional<ExcludePattern> parse(String text) {
        if (text.length() > LONGEST || text.startsWith("!") || !text.strip().equals(text)) {
            return Optional.empty();
        }
        String path = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        String anchored = path.contains("/") ? path.replaceFirst("^/", "") : ANY_NAMES + "/" + path;
        // A final ** is what a directory contains, and not the directory itself.
        String whole = anchored.endsWith("/" + ANY_NAMES) ? anchored + "/*" : anchored;
        List<List<String>> names = new ArrayList<>();
        for (String name : whole.split("/", -1)) {
            List<String> elements = name.equals(ANY_NAMES) ? List.of(name) : elements(name);
            if (List.of("", ".", "..").contains(name) || !String.join("", elements).equals(name)) {
                return Optional.empty();
            }
            names.add(elements);
        }
        return Optional.of(new ExcludePattern(text, names));
    }

    private static List<String> elements(String name) {
        Matcher matcher = ELEMENT.matcher(name);
        return matcher.results().map(found -> found.group()).toList();
    }

    /**
     * @param path relative to the replicated directory
     */
    public boolean matches(String path, boolean directory) {
        return (directory || !text.endsWith("/"))
                && matches(
                        names,
                        Arrays.asList(path.split("/", -1)),
                        List.of(ANY_NAMES)::equals,
                        ExcludePattern::matchesName);
    }

    private static boolean matchesName(List<String> elements, String name) {
        return matches(
                elements,
                name.codePoints().boxed().toList(),
                "*"::equals,
                ExcludePattern::matchesCharacter);
    }

    private static boolean matchesCharacter(String element, int character) {
        if (!element.startsWith("[")) {
            return element.equals("?") || element.codePointAt(0) == character;
        }
        boolean negated = element.startsWith("[!") || element.startsWith("[^");
        int[] set = element.substring(negated ? 2 : 1, element.length() - 1).codePoints().toArray();
        boolean found = false;
        int at = 0;
        while (at < set.length) {
            int last = at + 2 < set.length && set[at + 1] == '-' ? at + 2 : at;
            found |= set[at] <= character && character <= set[last];
            at = last + 1;
        }
        return found != negated;
    }

    /**
     * A star takes any number of items. After a mismatch only the latest star needs to take more.
     */
    private static <P, I> boolean matches(
            List<P> pattern, List<I> items, Predicate<P> isStar, BiPredicate<P, I> fits) {
        int at = 0;
        int item = 0;
        int star = -1;
        int afterStar = 0;
        while (item < items.size()) {
            if (at < pattern.size() && isStar.test(pattern.get(at))) {
                star = at++;
                afterStar = item;
            } else if (at < pattern.size() && fits.test(pattern.get(at), items.get(item))) {
                at++;
                item++;
            } else if (star >= 0) {
                at = star + 1;
                item = ++afterStar;
            } else {
                return false;
            }
        }
        return pattern.subList(at, pattern.size()).stream().allMatch(isStar);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ExcludePattern that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** Returns the pattern as it was written. */
    @Override
    public String toString() {
        return text;
    }
}
