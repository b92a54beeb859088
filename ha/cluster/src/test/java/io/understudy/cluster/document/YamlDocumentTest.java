package io.understudy.cluster.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlDocumentTest {

    private static final String CONTRACT =
            """
            group: campus
            description: Campus services
            nodes: [alpha, beta]              # home first
            assignment: active-standby
            timers: fast
            failover: automatic
            fallback: manual
            instances:
              - name: nms
                home: alpha
                addresses: ["10.77.0.100/24 dev eth0"]
                services:
                  - name: web
                    kind: process
                    start: ["python3", "-m", "http.server", "8000"]
                    probe: { http: "http://127.0.0.1:8000/" }
                    critical: true
                    delay: 5s
                databases:
                  - name: nms
                    engine: postgresql
                    protection: synchronous
            """;

    private static List<Problem> problemsOf(String text) {
        return YamlDocument.groups(text, ValidationContext.unknown()).problems();
    }

    @Test
    void readsTheGroupOfTheContract() {
        GroupConfiguration group =
                YamlDocument.groups(CONTRACT, ValidationContext.unknown()).orThrow().get(0);
        assertEquals("campus", group.name());
        assertEquals("nms", group.instances().get(0).databases().get(0).name());
    }

    @Test
    void writesWhatItReadsBack() {
        GroupConfiguration group =
                YamlDocument.groups(CONTRACT, ValidationContext.unknown()).orThrow().get(0);
        String text = YamlDocument.write(GroupFile.toTree(group));
        assertEquals(
                List.of(group),
                YamlDocument.groups(text, ValidationContext.unknown()).orThrow(),
                text);
    }

    @Test
    void keepsPlainTypes() {
        Object tree =
                YamlDocument.parse("a: 1\nb: 1.5\nc: true\nd: ~\ne: '1'\nf: [x, {g: h}]\n")
                        .orThrow()
                        .tree();
        Map<?, ?> map = (Map<?, ?>) tree;
        assertEquals(1, map.get("a"));
        assertEquals(1.5, ((Number) map.get("b")).doubleValue());
        assertEquals(true, map.get("c"));
        assertNull(map.get("d"));
        assertEquals("1", map.get("e"));
        assertEquals(List.of("x", Map.of("g", "h")), map.get("f"));
        assertEquals(tree, YamlDocument.parse(YamlDocument.write(tree)).orThrow().tree());
    }

    @Test
    void quotesWhatWouldChangeItsType() {
        List<Object> tree =
                new ArrayList<>(
                        Arrays.asList(
                                "1",
                                "true",
                                "null",
                                "~",
                                "",
                                "0x1f",
                                "1e3",
                                "a: b",
                                "- x",
                                "*x",
                                "&y",
                                "#z",
                                " lead",
                                "line\nbreak",
                                "é",
                                "yes",
                                null,
                                7,
                                false));
        assertEquals(tree, YamlDocument.parse(YamlDocument.write(tree)).orThrow().tree());
    }

    @Test
    void namesTheLineOfEveryProblem() {
        String text = CONTRACT.replace("critical: true", "critcal: true").replace("5s", "5");
        assertEquals(
                List.of(
                        "instances[0].services[0].delay (line 18)",
                        "instances[0].services[0].critcal (line 17)"),
                problemsOf(text).stream().map(Problem::field).toList());
    }

    @Test
    void refusesKeysGivenTwice() {
        List<Problem> problems = problemsOf("group: a\nnodes: [x, y]\ngroup: b\n");
        assertEquals(
                "line 3 has a duplicate key 'group': keep one of the two",
                problems.get(0).sentence());
    }

    @Test
    void refusesBrokenSyntax() {
        Problem problem = problemsOf("group: a\nnodes: [x\ninstances: }\n").get(0);
        assertTrue(problem.field().matches("line [23]"), problem::sentence);
        assertTrue(problem.problem().toString().startsWith("is not valid YAML"), problem::sentence);
    }

    @Test
    void refusesAnchorsAndAliases() {
        assertEquals("line 2", problemsOf("group: &a x\nb: *a\n").get(0).field());
        assertEquals("line 1", problemsOf("group: &a [x]\n").get(0).field());
        assertEquals("line 2", problemsOf("group: a\nb: *c\n").get(0).field());
    }

    @Test
    void refusesDepthsNobodyWrites() {
        Checked<YamlDocument> deep = YamlDocument.parse("[".repeat(100) + "]".repeat(100));
        assertTrue(deep.problems().get(0).problem().toString().startsWith("is not valid YAML"));
    }

    @Test
    void readsSeveralDocuments() {
        String second =
                CONTRACT.replace("campus", "lab")
                        .replace("alpha", "gamma")
                        .replace("beta", "delta")
                        .replace("nms", "lims")
                        .replace(".100/", ".101/");
        assertEquals(
                2,
                YamlDocument.groups(CONTRACT + "---\n" + second, ValidationContext.unknown())
                        .orThrow()
                        .size());
        List<Problem> problems = problemsOf(CONTRACT + "---\n" + second.replace("delta", "gamma"));
        assertEquals("[1].nodes[1] (line 26)", problems.get(0).field());
    }

    @Test
    void refusesAnEmptyText() {
        assertEquals("is empty", problemsOf("# nothing\n").get(0).problem().toString());
    }

    /** In each text, ~ stands for a line's end and _ for a tab. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a:~  b: 1~_c: 2 | line 3 begins with a tab: use spaces instead: YAML does"
                        + " not allow tabs for indentation",
                "a:~  mode: x~  schedule:03:00~ | line 3 has no plain colon and space after"
                        + " 'schedule': write schedule: 03:00",
                "a:~  schedule:03:00~  mode: x~ | line 2 has no plain colon and space after"
                        + " 'schedule': write schedule: 03:00",
                "group：campus~nodes: [x]~ | line 1 has no plain colon and space after"
                        + " 'group': write group: campus",
                "a: 1~b: \"D:\\iMC\"~ | line 2 has a backslash in double quotation marks: write"
                        + " single quotation marks, or two backslashes for one",
                "a: [\"x]~b: 1~ | line 1 has an unclosed quotation mark: add the closing"
                        + " quotation mark",
                "a: 1~b: @x~ | line 2 has a value with a special meaning in YAML: put the"
                        + " value into quotation marks",
                "a: 1~b: x: y~ | line 2 has a value with a special meaning in YAML: put the"
                        + " value into quotation marks",
            })
    void saysWhichSlipIsWhere(String text, String sentence) {
        Checked<YamlDocument> read = YamlDocument.parse(text.replace('~', '\n').replace('_', '\t'));
        assertEquals(List.of(sentence), read.problems().stream().map(Problem::sentence).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a:\r  - b: 1\r    c: x\r",
                "a:\r\n  - b: 1\r\n    c: x\r\n",
                "a:\t\n  -\tb:\t1\t# one\n    c:\tx\t\n",
                "a:\n\u3000- b: 1\n\u3000\u3000c: x\n",
                "a:\n\u00a0\u00a0- b:\u00a01\n \u00a0 \u00a0c:\u00a0x\n",
            })
    void blanksOfAllKindsCountAsPlainOnes(String text) {
        assertEquals(
                Map.of("a", List.of(Map.of("b", 1, "c", "x"))),
                YamlDocument.parse(text).orThrow().tree());
    }

    @Test
    void aWideBlankWithinATextStays() {
        assertEquals(
                Map.of("a", "校园\u3000网管"), YamlDocument.parse("a: 校园\u3000网管").orThrow().tree());
    }

    @Test
    void aNumberThatBeginsWithZeroIsNotReadAsOctal() {
        assertEquals(Map.of("a", "0300"), YamlDocument.parse("a: 0300").orThrow().tree());
        assertEquals(Map.of("a", 0), YamlDocument.parse("a: 0").orThrow().tree());
    }

    private static List<GroupConfiguration> groups(String text) {
        return YamlDocument.groups(text, ValidationContext.unknown()).orThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3.10",
                "NO",
                "on",
                "Yes",
                "TRUE",
                "1.20",
                "1e3",
                "1_000",
                "0x1F",
                "0b11",
                "+5",
                "-0",
                "007",
                "-012",
                "089",
                "1.",
                ".5",
                ".inf",
                ".NaN",
                "12:30",
                "1:30.5",
                "2027-12-31",
                "0.1234567890123456789",
                "123456789012345678901234",
                "2024",
                "true"
            })
    void unquotedTextStaysAsWrittenAndIsStoredSo(String text) {
        String file =
                CONTRACT.replace("Campus services", "VALUE")
                        .replace("\"8000\"]", "VALUE]\n        environment: { A: VALUE }");
        List<GroupConfiguration> read = groups(file.replace("VALUE", text));
        assertEquals(groups(file.replace("VALUE", "'" + text + "'")), read);
        assertEquals(text, read.get(0).instances().get(0).services().get(0).start().get(3));
        assertEquals(read, groups(YamlDocument.write(GroupFile.toTree(read.get(0)))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'52032'", "\" 52032 \"", "52_032", "+52032", "052032", "0xCB40"})
    void aNumberIsReadHoweverItIsWritten(String port) {
        String file = CONTRACT + "        port: VALUE\n    ports: [VALUE]\n";
        assertEquals(groups(file.replace("VALUE", "52032")), groups(file.replace("VALUE", port)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'65536'", "'1.5'", "'1,200'", "''", "'99999999999999999999'", "yes"})
    void whatIsNoPortIsRefused(String port) {
        assertEquals(1, problemsOf(CONTRACT + "        port: " + port + "\n").size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "Off", "FALSE", "'false'"})
    void aFlagIsReadHoweverItIsWritten(String flag) {
        assertEquals(
                groups(CONTRACT.replace("critical: true", "critical: false")),
                groups(CONTRACT.replace("critical: true", "critical: " + flag)));
    }
}
