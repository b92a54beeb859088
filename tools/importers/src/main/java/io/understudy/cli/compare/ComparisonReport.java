package io.understudy.cli.compare;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.Console;
import io.understudy.cli.compare.Answer.Result;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.text.Columns;
import java.util.List;
import java.util.stream.Collectors;

/** Prints differences as they are found and the totals at the end, or all of it as JSON. */
final class ComparisonReport {

    private final Console console;
    private final boolean json;
    private final int requests;
    private final ArrayNode differences = NodeClient.JSON.createArrayNode();
    private int compared;
    private int different;
    private int acceptedByBoth;
    private int acceptedOnlyByNew;

    ComparisonReport(Console console, boolean json, int requests) {
        this.console = console;
        this.json = json;
        this.requests = requests;
    }

    void add(Comparison comparison) {
        compared++;
        if (comparison.newResult() == Result.ACCEPT) {
            if (comparison.oldResult() == Result.ACCEPT) {
                acceptedByBoth++;
            } else {
                acceptedOnlyByNew++;
            }
        }
        if (comparison.isSame()) {
            return;
        }
        different++;
        if (json) {
            addJson(comparison);
        } else {
            print(comparison);
        }
    }

    boolean hasDifferences() {
        return different > 0;
    }

    private void addJson(Comparison comparison) {
        ArrayNode attributes =
                differences
                        .addObject()
                        .put("line", comparison.line())
                        .put("user", comparison.user())
                        .put("old", comparison.oldResult().code())
                        .put("new", comparison.newResult().code())
                        .putArray("attributes");
        for (Comparison.Difference difference : comparison.differences()) {
            ObjectNode attribute = attributes.addObject().put("name", difference.attribute());
            difference.oldValues().forEach(attribute.putArray("old")::add);
            difference.newValues().forEach(attribute.putArray("new")::add);
        }
    }

    private void print(Comparison comparison) {
        console.say(
                "aaa.compare.request",
                comparison.line(),
                Columns.printable(comparison.user()),
                text("result." + comparison.oldResult().code()),
                text("result." + comparison.newResult().code()));
        for (Comparison.Difference difference : comparison.differences()) {
            console.out().print("  ");
            console.say(
                    "aaa.compare.attribute",
                    difference.attribute(),
                    values(difference.oldValues()),
                    values(difference.newValues()));
        }
    }

    private String values(List<String> values) {
        return values.isEmpty()
                ? text("absent")
                : values.stream()
                        .map(value -> '"' + Columns.printable(value) + '"')
                        .collect(Collectors.joining(", "));
    }

    private String text(String key) {
        return console.messages().text("aaa.compare." + key);
    }

    void finish() {
        if (json) {
            ObjectNode report =
                    NodeClient.JSON
                            .createObjectNode()
                            .put("requests", requests)
                            .put("compared", compared)
                            .put("different", different)
                            .put("acceptedByBoth", acceptedByBoth)
                            .put("acceptedOnlyByNew", acceptedOnlyByNew);
            report.set("differences", differences);
            console.out().println(report.toPrettyString());
            console.out().flush();
            return;
        }
        console.say(
                "aaa.compare.totals",
                compared,
                requests,
                different,
                acceptedByBoth,
                acceptedOnlyByNew);
        if (compared == requests && different == 0 && acceptedByBoth == 0) {
            console.say("aaa.compare.none-accepted");
        }
    }
}
