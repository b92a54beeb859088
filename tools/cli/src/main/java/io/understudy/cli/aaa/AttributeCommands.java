package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.TypedPassword;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius attributes}: the check and reply attributes of a user or group. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class AttributeCommands extends CommandGroup {

    private static final String RULE = "aaa.option.rule";
    private static final Pattern ROW =
            Pattern.compile(
                    "\\s*([\\w./-]+?(?::\\d+)?)\\s*([:+^<>!=-]=|[=!][~*]|[=<>])(.*)",
                    Pattern.DOTALL);

    private final Console console;

    /** The options that name a user or group. */
    static final class Owner {
        @Option(names = "--user", paramLabel = "USER", descriptionKey = "aaa.option.user")
        private String user;

        @Option(names = "--group", paramLabel = "GROUP", descriptionKey = "aaa.option.group")
        private String group;

        String path(Console console) {
            if ((user == null) == (group == null)) {
                throw console.failure(ExitCode.USAGE, "aaa.attributes-owner");
            }
            return AaaCommands.API
                    + (user == null ? "group" : "user")
                    + "/attributes?name="
                    + RestPath.encoded(user == null ? group : user);
        }
    }

    /** The options that name one of the two lists. */
    static final class Table {
        @Option(names = "--check", descriptionKey = "aaa.option.check")
        private boolean check;

        @Option(names = "--reply", descriptionKey = "aaa.option.reply")
        private boolean reply;

        String field(Console console) {
            if (check == reply) {
                throw console.failure(ExitCode.USAGE, "aaa.attributes-list");
            }
            return check ? "checks" : "replies";
        }
    }

    AttributeCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(@Mixin NodeOptions node, @Mixin Owner owner) {
        String path = owner.path(console);
        return print(node, node.client(console).get(path));
    }

    /** Appends a row. */
    @Command
    int add(
            @Mixin NodeOptions node,
            @Mixin Owner owner,
            @Mixin Table table,
            @Parameters(paramLabel = "RULE", descriptionKey = RULE) String rule) {
        ObjectNode row = parse(rule);
        return update(node, owner, table, rows -> rows.add(row));
    }

    /** Puts a row in the place of all rows with its attribute. */
    @Command
    int set(
            @Mixin NodeOptions node,
            @Mixin Owner owner,
            @Mixin Table table,
            @Parameters(paramLabel = "RULE", descriptionKey = RULE) String rule) {
        ObjectNode row = parse(rule);
        return update(
                node,
                owner,
                table,
                rows -> {
                    int first = removeAll(rows, row.path("attribute").asText());
                    rows.insert(first < 0 ? rows.size() : first, row);
                });
    }

    @Command
    int remove(
            @Mixin NodeOptions node,
            @Mixin Owner owner,
            @Mixin Table table,
            @Parameters(paramLabel = "ATTRIBUTE|ID", descriptionKey = "aaa.option.row")
                    String row) {
        return update(
                node,
                owner,
                table,
                rows -> {
                    if (removeAll(rows, row) < 0) {
                        throw console.failure(ExitCode.FAILED, "aaa.no-attribute", row);
                    }
                });
    }

    @Command
    int search(
            @Mixin NodeOptions node,
            @Option(names = "--reply", descriptionKey = "aaa.option.reply") boolean reply,
            @Parameters(paramLabel = "TEXT", descriptionKey = "aaa.option.text") String text) {
        String query = "dictionary?reply=" + reply + "&text=" + RestPath.encoded(text);
        JsonNode found = node.client(console).get(AaaCommands.API + query);
        node.tell(
                console,
                found,
                () -> new JsonTable(console).printRows(found, "name", "type", "op", "values"));
        return ExitCode.DONE;
    }

    /** Other users can read a command line, so a password comes from standard input. */
    private ObjectNode parse(String rule) {
        Matcher parts = ROW.matcher(rule);
        if (!parts.matches()) {
            throw console.failure(ExitCode.USAGE, "aaa.attributes-rule");
        }
        String value = parts.group(3).strip();
        if (!value.isEmpty() && parts.group(1).toLowerCase(Locale.ROOT).contains("password")) {
            throw console.failure(ExitCode.USAGE, "aaa.attributes-password", parts.group(1));
        }
        if (value.isEmpty() && !parts.group(2).endsWith("*")) {
            value = TypedPassword.readOnce(console, "aaa.attributes-value");
        }
        return NodeClient.JSON
                .createObjectNode()
                .put("attribute", parts.group(1))
                .put("op", parts.group(2))
                .put("value", value);
    }

    /** Returns the index of the first row that was removed, or -1. */
    private static int removeAll(ArrayNode rows, String attributeOrId) {
        int first = -1;
        for (int i = rows.size() - 1; i >= 0; i--) {
            if (rows.get(i).path("attribute").asText().equalsIgnoreCase(attributeOrId)
                    || rows.get(i).path("id").asText().equals(attributeOrId)) {
                rows.remove(i);
                first = i;
            }
        }
        return first;
    }

    private int update(NodeOptions node, Owner owner, Table table, Consumer<ArrayNode> change) {
        String path = owner.path(console);
        String field = table.field(console);
        NodeClient client = node.client(console);
        ObjectNode request = client.get(path).deepCopy();
        request.remove("name");
        for (String list : List.of("checks", "replies")) {
            request.path(list).forEach(row -> ((ObjectNode) row).retain("id", "attribute", "op"));
        }
        change.accept(request.withArray(field));
        return print(node, client.change("PUT", path, request));
    }

    private int print(NodeOptions node, JsonNode lists) {
        ArrayNode rows = NodeClient.JSON.createArrayNode();
        for (String list : List.of("checks", "replies")) {
            for (JsonNode row : lists.path(list)) {
                ObjectNode copy = row.deepCopy();
                rows.add(copy.put("list", list.equals("checks") ? "check" : "reply"));
            }
        }
        node.tell(
                console,
                lists,
                () ->
                        new JsonTable(console)
                                .printRows(
                                        rows, "list", "id", "attribute", "op", "value", "problem"));
        return ExitCode.DONE;
    }
}
