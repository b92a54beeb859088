package io.understudy.cli.people;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.parse.Checked;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The settings of a directory or a provider, as people write and read them: YAML. */
final class SourceFile {

    private static final YAMLMapper YAML =
            new YAMLMapper(
                    YAMLFactory.builder()
                            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                            .build());

    private SourceFile() {}

    static ObjectNode read(Path file, Console console) {
        try {
            Checked<String> text = SavedFile.text(file);
            Optional<JsonNode> tree =
                    text.value()
                            .flatMap(yaml -> YamlDocument.parse(yaml).value())
                            .map(document -> YAML.valueToTree(document.tree()));
            if (tree.orElse(null) instanceof ObjectNode settings) {
                return settings;
            }
        } catch (IOException notYaml) {
            // Said below.
        }
        throw console.failure(ExitCode.USAGE, "people.source.unreadable", file);
    }

    static String write(JsonNode settings) {
        try {
            return YAML.writeValueAsString(settings);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the settings cannot be written as YAML", e);
        }
    }
}
