package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.show.LocalTimes;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Prints JSON objects in aligned columns. The label of a field is the text {@code aaa.field.NAME}.
 */
final class JsonTable {

    private static final Set<String> TIMES =
            Set.of("at", "ends", "since", "ended", "lastSuccess", "lastFailure");

    private final Console console;

    JsonTable(Console console) {
        this.console = console;
    }

    /** Prints one line per object. */
    void printRows(JsonNode objects, String... fields) {
        if (objects.isEmpty()) {
            console.say("aaa.none");
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(Stream.of(fields).map(this::label).toList());
        for (JsonNode object : objects) {
            rows.add(Stream.of(fields).map(field -> cell(field, object.path(field))).toList());
        }
        Table.print(console, rows);
    }

    /** Prints one line per value of an object, leaving out fields that are not set. */
    void printFields(JsonNode object, String... fields) {
        List<List<String>> rows = new ArrayList<>();
        for (String field : fields) {
            JsonNode value = object.path(field);
            Iterable<JsonNode> values = value.isArray() ? value : List.of(value);
            String label = label(field);
            for (JsonNode one : values) {
                if (!one.asText("").isEmpty()) {
                    rows.add(List.of(label, cell(field, one)));
                    label = "";
                }
            }
        }
        Table.print(console, rows);
    }

    private String label(String field) {
        return console.messages().text("aaa.field." + field);
    }

    private String cell(String field, JsonNode value) {
        if (value.isBoolean()) {
            return console.messages().text(value.asBoolean() ? "aaa.yes" : "aaa.no");
        }
        List<String> elements = new ArrayList<>();
        value.forEach(element -> elements.add(element.asText()));
        String text =
                Columns.printable(value.isArray() ? String.join(",", elements) : value.asText(""));
        if (text.isEmpty()) {
            return "-";
        }
        return TIMES.contains(field) ? LocalTimes.show(text) : text;
    }
}
