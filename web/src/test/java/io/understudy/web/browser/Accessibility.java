package io.understudy.web.browser;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The rules of WCAG 2.2 AA that a program can check, by axe-core. */
final class Accessibility {

    private static final String RULES = "/axe.min.js";

    private static final String CHECK =
            """
            axe.run(document, {
              runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
              resultTypes: ["violations"],
            }).then(({ violations }) => violations
              .filter(({ impact }) => impact === "serious" || impact === "critical")
              .flatMap(({ id, help, nodes }) => nodes.slice(0, 5).map((node) =>
                `${id} (${help}): ${node.html.slice(0, 200)} ${node.any[0]?.message ?? ""}`)))
            """;

    private Accessibility() {}

    /** Returns what a person with poor sight, or without a mouse, would stumble over. */
    static List<String> faults(Browser browser) throws IOException {
        if (!browser.value("'axe' in window").asBoolean()) {
            browser.value(rules() + "; undefined");
        }
        List<String> faults = new ArrayList<>();
        // A link that is scrolled half under the sticky header would count as too small.
        int scrolled = browser.value("scrollY").asInt();
        browser.value("scrollTo(0, 0)");
        for (JsonNode fault : browser.value(CHECK)) {
            faults.add(fault.asText());
        }
        browser.value("scrollTo(0, " + scrolled + ")");
        return faults;
    }

    private static String rules() throws IOException {
        try (InputStream rules = Accessibility.class.getResourceAsStream(RULES)) {
            return new String(rules.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
