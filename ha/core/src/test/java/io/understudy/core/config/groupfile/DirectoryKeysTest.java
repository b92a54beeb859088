package io.understudy.core.config.groupfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.files.ExcludePattern;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.parse.Checked;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryKeysTest {

    private static Checked<List<GroupConfiguration>> read(String instance) throws IOException {
        String yaml = "{group: campus, nodes: [alpha, beta], instances: [{name: a, %s}]}";
        return GroupFile.read(
                new YAMLMapper().readValue(yaml.formatted(instance), Object.class),
                ValidationContext.unknown());
    }

    private static void assertRefused(String instance, String words) throws IOException {
        String problems =
                read(instance).problems().stream().map(p -> p.sentence()).toList().toString();
        assertTrue(problems.contains(words), problems);
    }

    @Test
    void pathsAreNormalisedAndWrittenBack() throws IOException {
        List<GroupConfiguration> groups =
                read("files: [{path: /srv//www/}, {path: /srv/www2}, {path: ./uploads, max-lag: 2m, exclude: ['*.log']}]")
                        .orThrow();
        assertEquals(
                List.of(
                        new DirectoryConfiguration("/srv/www", Duration.ofSeconds(30), List.of()),
                        new DirectoryConfiguration("/srv/www2", Duration.ofSeconds(30), List.of()),
                        new DirectoryConfiguration(
                                "uploads",
                                Duration.ofMinutes(2),
                                List.of(ExcludePattern.parse("*.log").orElseThrow()))),
                groups.get(0).instances().get(0).files());
        assertEquals(
                groups,
                GroupFile.read(GroupFile.toTree(groups.get(0)), ValidationContext.unknown())
                        .orThrow());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    files: [{path: /}]                                       | must differ between the nodes
                    files: [{path: /etc/}]                                   | must differ between the nodes
                    files: [{path: .}]                                       | must differ between the nodes
                    files: [{path: databases/a}]                             | must differ between the nodes
                    files: [{path: ../a}]                                    | without ..
                    files: [{path: /a, max-lag: 1s}]                         | 5s
                    files: [{path: /a, exclude: [ok, ../b]}]                 | exclude[1]
                    files: [{path: /a, exclude: ["!keep"]}]                  | not a valid pattern
                    files: [{path: /a, exclude: ["*.{a,b}"]}]                | not a valid pattern
                    files: [{path: /a, exclude: ["[a"]}]                     | not a valid pattern
                    files: [{path: /a, exclude: [""]}]                       | not a valid pattern
                    files: [{path: /a, exclude: [/]}]                        | not a valid pattern
                    files: [{path: /a, exclude: [/a/logs]}]                  | rite /logs
                    files: [{path: /a/b}, {path: /a}]                        | overlaps the replicated directory /a/b
                    files: [{path: /a}]}, {name: b, files: [{path: /a/}]     | overlaps the replicated directory /a
                    files: [{path: /a}], databases: [{name: a, engine: postgresql, withoutStandby: wait}] | cannot be combined
                    """)
    void anUnsafeDirectoryIsRefused(String instance, String words) throws IOException {
        assertRefused(instance, words);
    }

    @Test
    void moreThan128DirectoriesAreRefused() throws IOException {
        assertRefused(
                IntStream.range(0, 129)
                        .mapToObj(i -> "{path: /d" + i + "}")
                        .collect(Collectors.joining(", ", "files: [", "]")),
                "at most 128");
    }
}
