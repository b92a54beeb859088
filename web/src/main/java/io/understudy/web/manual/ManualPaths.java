package io.understudy.web.manual;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Maps between paths below {@code /manual/} and their sources, relative to the repository. */
final class ManualPaths {

    static final String INDEX = "index.html";

    private static final String DOCS = "docs/";
    private static final Map<String, String> OUTSIDE_DOCS =
            Map.of(INDEX, "README.md", "changelog.html", "CHANGELOG.md");

    /** No segment starts with a dot, so a path cannot leave the manual. */
    private static final Pattern SERVED =
            Pattern.compile("([\\w-]+/){0,4}\\w[\\w.-]*\\.(html|png)");

    private ManualPaths() {}

    /** Returns the source of a page or image; empty if the path cannot be one. */
    static Optional<String> sourceOf(String path) {
        return SERVED.matcher(path).matches()
                ? Optional.of(
                        OUTSIDE_DOCS.getOrDefault(
                                path, DOCS + path.replaceFirst("\\.html$", ".md")))
                : Optional.empty();
    }

    /** Returns where a file or directory is served; empty if it is not part of the manual. */
    static Optional<String> pathOf(String source) {
        if (source.startsWith(DOCS)) {
            String file = source.endsWith("/") ? source + "README.md" : source;
            return Optional.of(file.substring(DOCS.length()).replaceFirst("\\.md$", ".html"));
        }
        return OUTSIDE_DOCS.keySet().stream()
                .filter(path -> OUTSIDE_DOCS.get(path).equals(source))
                .findFirst();
    }
}
