package io.understudy.web.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bundled manual, and the console's links into it. */
class ManualTest {

    private static final Path WEBAPP = Path.of("src/main/webapp");
    private static final Pattern HELP = Pattern.compile("\"([\\w/-]+)\": \"(.+#.+)\",");
    private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\"]*)\"");

    /** As behind a reverse proxy, so that an absolute path is a broken link. */
    private static final URI CONSOLE = URI.create("/prefix/");

    private static final URI MANUAL = CONSOLE.resolve("manual/");

    private final Map<String, Optional<String>> pages = new HashMap<>();

    @Test
    void everyConsolePageLinksToAnExistingSection() throws IOException {
        Map<String, String> help =
                HELP.matcher(Files.readString(WEBAPP.resolve("page/help.js")))
                        .results()
                        .collect(
                                Collectors.toMap(entry -> entry.group(1), entry -> entry.group(2)));
        // The self-service page is for RADIUS users, who have no access to the manual.
        assertEquals(
                names(WEBAPP, ".html").stream()
                        .filter(name -> !name.startsWith("self-service/"))
                        .toList(),
                help.keySet().stream().sorted().toList(),
                "List every page in page/help.js");
        assertEquals(
                List.of(),
                help.values().stream().filter(link -> !exists(MANUAL.resolve(link))).toList(),
                "These headings of page/help.js are not in docs/");
    }

    @Test
    void sectionsThatTheAlarmsPageLinksToExist() throws IOException {
        List<String> links =
                Pattern.compile("[\\w/-]+\\.html#[\\w-]+")
                        .matcher(Files.readString(WEBAPP.resolve("alarms/page.js")))
                        .results()
                        .map(link -> link.group())
                        .toList();
        assertFalse(links.isEmpty());
        links.forEach(link -> assertTrue(exists(MANUAL.resolve(link)), link));
    }

    @Test
    void everyLinkAnchorAndImageResolves() throws IOException {
        List<String> all = new ArrayList<>(names(Path.of("../docs"), ".md"));
        all.addAll(List.of("index", "changelog"));
        List<String> broken = new ArrayList<>();
        for (String name : all) {
            LINK.matcher(page(name + ".html").orElseThrow())
                    .results()
                    .map(link -> MANUAL.resolve(name + ".html").resolve(link.group(1)))
                    .filter(target -> !target.isAbsolute() && !exists(target))
                    .forEach(target -> broken.add(name + " -> " + target));
        }
        assertEquals(List.of(), broken);
    }

    @Test
    void headingsGetGitHubsAnchors() {
        String html =
                ManualPage.render(
                        "a.html", "# A host's PKCS#12 (2:1)\n## `DISK_FULL`\n## Set-up\n## Set-up");
        for (String id : List.of("a-hosts-pkcs12-21", "disk_full", "set-up", "set-up-1")) {
            assertTrue(html.contains("id=\"" + id + "\""), html);
        }
    }

    @Test
    void markupStaysTextAndSourceLinksBecomePaths() {
        String html =
                ManualPage.render(
                        "a.html",
                        "# <b>A\n<!-- computed -->\n\nSee the [role](../config/ansible).");
        assertFalse(html.contains("<b>") || html.contains("computed"), html);
        assertTrue(html.contains("See the role (<code>config/ansible</code>)."), html);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"missing.html", "../README.html", "/radius.html", "radius.md", "images"})
    void otherPathsAreNotServed(String path) {
        assertTrue(page(path).isEmpty());
    }

    private boolean exists(URI target) {
        if (!target.getPath().startsWith(MANUAL.getPath())) {
            return Files.isRegularFile(WEBAPP.resolve(CONSOLE.relativize(target).getPath()));
        }
        String anchor = target.getFragment();
        return page(MANUAL.relativize(target).getPath())
                .filter(html -> anchor == null || html.contains(" id=\"" + anchor + "\""))
                .isPresent();
    }

    private Optional<String> page(String path) {
        return pages.computeIfAbsent(
                path,
                key ->
                        ManualServlet.load(key)
                                .map(bytes -> new String(bytes, StandardCharsets.UTF_8)));
    }

    private static List<String> names(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.map(file -> directory.relativize(file).toString())
                    .filter(name -> name.endsWith(suffix))
                    .map(name -> name.substring(0, name.length() - suffix.length()))
                    .sorted()
                    .toList();
        }
    }
}
