package io.understudy.cli.licences;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prints codes, licences and activations. */
record LicenceScreen(Console console) {

    /** Prints one line per object. The heading of a field is {@code licences.field.NAME}. */
    void table(JsonNode objects, String... fields) {
        if (objects.isEmpty()) {
            console.say("aaa.none");
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(Stream.of(fields).map(this::label).toList());
        for (JsonNode object : objects) {
            rows.add(Stream.of(fields).map(field -> cell(object.path(field))).toList());
        }
        Table.print(console, rows);
    }

    /** Prints a licence with the details of its request. */
    void licence(JsonNode issued, Path file) {
        console.say(
                "licences.issued",
                text(issued.path("licence")),
                text(issued.path("product")),
                text(issued.at("/main/node")),
                text(issued.at("/main/id")),
                file);
        detail("endUser", issued.path("endUser"));
        detail("applicant", issued.path("applicantContact"));
        detail("note", List.of(issued.path("applicant")));
        detail("replaces", issued.path("replaces"));
        table(issued.path("grants"), "quantity", "ends");
    }

    private void detail(String field, Iterable<JsonNode> values) {
        List<String> given = new ArrayList<>();
        values.forEach(value -> given.add(text(value)));
        given.removeIf(String::isEmpty);
        if (!given.isEmpty()) {
            console.out().println(label(field) + ": " + String.join(", ", given));
        }
    }

    private String label(String field) {
        return console.messages().text("licences.field." + field);
    }

    private static String text(JsonNode value) {
        return Columns.printable(value.asText(""));
    }

    private static String cell(JsonNode value) {
        boolean none =
                value.asText("").isEmpty()
                        || ((value.isNumber() || value.isBoolean()) && value.asLong() == 0);
        return none ? "-" : value.asText();
    }
}
