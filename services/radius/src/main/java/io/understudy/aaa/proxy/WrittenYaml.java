package io.understudy.aaa.proxy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;

/** Reads YAML into a tree whose values are all text as written, so that 3.10 and NO stay intact. */
final class WrittenYaml {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private WrittenYaml() {}

    /** Returns the first document. A key that is given twice is an error. */
    static JsonNode read(String yaml) throws IOException {
        try (JsonParser parser = new YAMLFactory().createParser(yaml)) {
            parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
            return parser.nextToken() == null ? NODES.missingNode() : value(parser);
        }
    }

    private static JsonNode value(JsonParser parser) throws IOException {
        if (parser.hasToken(JsonToken.START_OBJECT)) {
            ObjectNode map = NODES.objectNode();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String key = parser.currentName();
                parser.nextToken();
                map.set(key, value(parser));
            }
            return map;
        }
        if (parser.hasToken(JsonToken.START_ARRAY)) {
            ArrayNode list = NODES.arrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                list.add(value(parser));
            }
            return list;
        }
        return parser.hasToken(JsonToken.VALUE_NULL)
                ? NODES.nullNode()
                : NODES.textNode(parser.getText());
    }

    /** Accepts the words of YAML 1.1 in any case. */
    static Optional<Boolean> flag(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Returns a whole number of up to five digits as YAML writes it; 0 for any other text. */
    static int number(String text) {
        String digits = text.replace("_", "");
        if (digits.matches("0x\\p{XDigit}{1,5}")) {
            return Integer.decode(digits);
        }
        return digits.matches("\\+?[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
    }
}
