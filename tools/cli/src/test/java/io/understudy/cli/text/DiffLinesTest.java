package io.understudy.cli.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiffLinesTest {

    private static final String LONG = "/opt/application/with/a/long/path/bin/start-in-foreground";

    @Test
    void addedGroupBecomesAnIndentedBlock() {
        String change =
                "+ campus: {description: Library, east wing, nodes: [alpha, beta], instances:"
                        + " [{name: nms, addresses: [fd00::1/64], services: [{name: web, command:"
                        + " [sh, -c, echo ${A}, b: c], probe: {tcp: [::1]:80}}]}, {name: dns}]}";
        assertEquals(
                """
                  + campus:
                  +   description: Library, east wing
                  +   nodes: [alpha, beta]
                  +   instances:
                  +     - name: nms
                  +       addresses: [fd00::1/64]
                  +       services:
                  +         - name: web
                  +           command: [sh, -c, echo ${A}, b: c]
                  +           probe: {tcp: [::1]:80}
                  +     - name: dns
                """,
                String.join("\n", DiffLines.of(change)) + "\n");
    }

    @Test
    void longChangeShowsBothValues() {
        assertEquals(
                List.of("  - c.command: [" + LONG + "]", "  + c.command: [echo, a -> b]"),
                DiffLines.of("~ c.command: [" + LONG + "] -> [echo, a -> b]"));
    }

    @Test
    void everyLineOfAMultilineValueHasTheSign() {
        assertEquals(
                List.of("  - c:", "  -   path: " + LONG, "  -   note: one", "  - two"),
                DiffLines.of("- c: {path: " + LONG + ", note: one\ntwo}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "~ campus.failover: manual -> automatic",
                "! warning: {a: " + LONG + ", b: " + LONG + "}",
                "+ c: {a: " + LONG + ", unbalanced: [" + LONG + "}",
                "+ c: {a: " + LONG + "} and {b: " + LONG + "}",
                "+ c: [{a: " + LONG + "}, text, {b: " + LONG + "}]",
                "+ c: {" + LONG + ", " + LONG + "}",
                "~ c.description: a -> b -> " + LONG + LONG
            })
    void shortOrAmbiguousLineIsUnchanged(String change) {
        assertEquals(List.of("  " + change), DiffLines.of(change));
    }

    @Test
    void deepNestingIsCutOffWithoutLosingTheValue() {
        List<String> lines = DiffLines.of("+ c: " + "{a: ".repeat(5000) + "x" + "}".repeat(5000));
        assertEquals(17, lines.size());
        assertTrue(lines.get(16).contains("{a: x}"));
    }
}
