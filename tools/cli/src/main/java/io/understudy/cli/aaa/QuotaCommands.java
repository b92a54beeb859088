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
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius quotas}: the quotas and pools of users and groups, and usage. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class QuotaCommands extends CommandGroup {

    private static final String LIMITS = AaaCommands.API + "limits/";

    private final Console console;

    /** Whose limits are set. */
    static final class Owner {
        @Option(
                names = "--user",
                required = true,
                paramLabel = "USER",
                descriptionKey = "aaa.option.user")
        private String user;

        @Option(
                names = "--group",
                required = true,
                paramLabel = "GROUP",
                descriptionKey = "aaa.option.group")
        private String group;
    }

    QuotaCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(@Mixin NodeOptions node) {
        JsonNode groups = node.client(console).get(LIMITS + "groups");
        ArrayNode rows = NodeClient.JSON.createArrayNode();
        for (JsonNode group : groups) {
            ObjectNode row = rows.addObject().put("name", group.path("name").asText());
            ArrayNode quotas = row.putArray("quotas");
            group.path("quotas")
                    .forEach(
                            quota ->
                                    quotas.add(
                                            quota.path("attribute").asText()
                                                    + "="
                                                    + quota.path("limit").asText()));
            row.set("throttle", group.get("throttle"));
            ArrayNode pools = row.putArray("pools");
            Stream.of("pool", "framedPrefixPool", "delegatedPrefixPool")
                    .filter(group::hasNonNull)
                    .forEach(field -> pools.add(group.get(field)));
        }
        node.tell(
                console,
                groups,
                () ->
                        new JsonTable(console)
                                .printRows(rows, "name", "quotas", "throttle", "pools"));
        return ExitCode.DONE;
    }

    @Command
    int show(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = "aaa.option.user") String name) {
        JsonNode usage =
                node.client(console).get(AaaCommands.API + "usage?name=" + RestPath.encoded(name));
        node.tell(console, usage, () -> print(usage));
        return ExitCode.DONE;
    }

    @Command
    int renew(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = "aaa.option.user") String name) {
        return credit(node, "renewals", name, NodeClient.JSON.createObjectNode());
    }

    @Command(name = "top-up")
    int topUp(
            @Mixin NodeOptions node,
            @Parameters(index = "0", paramLabel = "USER", descriptionKey = "aaa.option.user")
                    String name,
            @Parameters(index = "1", paramLabel = "AMOUNT", descriptionKey = "aaa.option.top-up")
                    String amount,
            @Option(
                            names = "--quota",
                            paramLabel = "ATTRIBUTE",
                            descriptionKey = "aaa.option.top-up-quota")
                    String attribute) {
        return credit(
                node,
                "top-ups",
                name,
                NodeClient.JSON
                        .createObjectNode()
                        .put("amount", amount)
                        .put("attribute", attribute));
    }

    private int credit(NodeOptions node, String kind, String name, ObjectNode request) {
        JsonNode usage =
                node.client(console)
                        .post(
                                AaaCommands.API
                                        + "usage/"
                                        + kind
                                        + "?name="
                                        + RestPath.encoded(name),
                                request);
        node.tell(console, usage, () -> print(usage));
        return ExitCode.DONE;
    }

    private void print(JsonNode usage) {
        ArrayNode rows = NodeClient.JSON.createArrayNode();
        for (JsonNode quota : usage.path("quotas")) {
            Function<JsonNode, String> amount =
                    quota.path("measure").asText().equals("TIME")
                            ? UsageText::time
                            : UsageText::volume;
            rows.addObject()
                    .put("quota", quota.path("attribute").asText())
                    .put("quotaUsed", amount.apply(quota.path("used")))
                    .put("quotaLimit", amount.apply(quota.path("limit")))
                    .put("quotaResets", UsageText.moment(quota.path("resets")));
        }
        if (rows.isEmpty()) {
            console.say("aaa.quotas.none");
        } else {
            new JsonTable(console)
                    .printRows(rows, "quota", "quotaUsed", "quotaLimit", "quotaResets");
        }
        if (!usage.path("access").asText().equals("FULL")) {
            console.say("aaa.quotas." + usage.path("access").asText());
        }
        if (usage.hasNonNull("renewed")) {
            console.say("aaa.quotas.renewed", UsageText.moment(usage.path("renewed")));
        }
        console.say(
                "aaa.quotas.month",
                UsageText.time(usage.path("monthSeconds")),
                UsageText.volume(usage.path("monthOutput")),
                UsageText.volume(usage.path("monthInput")));
    }

    @Command
    int set(
            @Mixin NodeOptions node,
            @ArgGroup(multiplicity = "1") Owner owner,
            @Mixin LimitFields fields) {
        NodeClient client = node.client(console);
        String name = owner.user == null ? owner.group : owner.user;
        String path =
                LIMITS
                        + (owner.user == null ? "group" : "user")
                        + "?name="
                        + RestPath.encoded(name);
        ObjectNode request =
                owner.user == null
                        ? RadiusGroupCommands.find(client.get(LIMITS + "groups"), name)
                        : client.get(path).deepCopy();
        request.remove("name");
        fields.applyTo(request);
        node.tell(
                console, client.change("PUT", path, request), () -> console.say("aaa.saved", name));
        return ExitCode.DONE;
    }
}
