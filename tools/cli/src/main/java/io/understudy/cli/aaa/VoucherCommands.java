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
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius vouchers}. Only {@code export} prints codes. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class VoucherCommands extends CommandGroup {

    private static final String BATCHES = AaaCommands.API + "voucher-batches";
    private static final String BATCH = "aaa.option.batch";

    private final Console console;

    VoucherCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(@Mixin NodeOptions node) {
        JsonNode batches = node.client(console).get(BATCHES);
        ArrayNode rows = NodeClient.JSON.createArrayNode();
        for (JsonNode batch : batches) {
            ObjectNode row = batch.deepCopy();
            row.put("vouchers", batch.path("count").asInt()).set("ends", batch.get("expires"));
            rows.add(row.put("batchCreated", UsageText.moment(batch.path("created"))));
        }
        node.tell(
                console,
                batches,
                () ->
                        new JsonTable(console)
                                .printRows(
                                        rows,
                                        "id",
                                        "plan",
                                        "vouchers",
                                        "batchCreated",
                                        "ends",
                                        "title"));
        return ExitCode.DONE;
    }

    @Command
    int create(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PLAN", descriptionKey = "aaa.option.plan") String plan,
            @Option(
                            names = "--count",
                            required = true,
                            paramLabel = "N",
                            descriptionKey = "aaa.option.voucher-count")
                    int count,
            @Option(
                            names = "--title",
                            paramLabel = "TEXT",
                            descriptionKey = "aaa.option.voucher-title")
                    String title,
            @Option(names = "--expires", paramLabel = "DATE", descriptionKey = "aaa.option.expires")
                    String expires) {
        JsonNode batch =
                node.client(console)
                        .post(
                                BATCHES,
                                NodeClient.JSON
                                        .createObjectNode()
                                        .put("plan", plan)
                                        .put("count", count)
                                        .put("title", title)
                                        .put("expires", expires));
        node.tell(
                console,
                batch,
                () ->
                        console.say(
                                "aaa.vouchers.created",
                                batch.path("id").asText(),
                                batch.path("count").asText()));
        return ExitCode.DONE;
    }

    @Command
    int show(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "BATCH", descriptionKey = BATCH) long id) {
        JsonNode batch = node.client(console).get(BATCHES + "/" + id);
        ArrayNode rows = NodeClient.JSON.createArrayNode();
        for (JsonNode voucher : batch.path("vouchers")) {
            rows.addObject()
                    .put("name", voucher.path("name").asText())
                    .put(
                            "voucherState",
                            console.messages()
                                    .text("aaa.vouchers." + voucher.path("state").asText()))
                    .put("stillOnline", voucher.path("online").asBoolean())
                    .put("firstUse", UsageText.moment(voucher.path("firstUse")))
                    .put("timeOnline", UsageText.time(voucher.path("seconds")))
                    .put("volume", UsageText.volume(voucher.path("bytes")));
        }
        node.tell(
                console,
                batch,
                () ->
                        new JsonTable(console)
                                .printRows(
                                        rows,
                                        "name",
                                        "voucherState",
                                        "firstUse",
                                        "timeOnline",
                                        "volume",
                                        "stillOnline"));
        return ExitCode.DONE;
    }

    @Command
    int export(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "BATCH", descriptionKey = BATCH) long id) {
        NodeClient client = node.client(console);
        if (node.json()) {
            node.tell(
                    console,
                    client.post(
                            BATCHES + "/" + id + "/printouts", NodeClient.JSON.createObjectNode()),
                    () -> {});
        } else {
            console.out()
                    .writeBytes(
                            client.text(BATCHES + "/" + id + "/codes", "text/csv")
                                    .getBytes(StandardCharsets.UTF_8));
            console.out().flush();
        }
        return ExitCode.DONE;
    }

    @Command
    int revoke(
            @Mixin NodeOptions node,
            @Parameters(index = "0", paramLabel = "BATCH", descriptionKey = BATCH) long id,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "NAME",
                            descriptionKey = "aaa.option.voucher")
                    String name,
            @Option(names = "--all", descriptionKey = "aaa.option.all-vouchers") boolean all) {
        if (all != name.isEmpty()) {
            throw console.failure(ExitCode.USAGE, "aaa.vouchers.which");
        }
        JsonNode batch =
                node.client(console)
                        .delete(
                                BATCHES
                                        + "/"
                                        + id
                                        + "/vouchers"
                                        + (all ? "" : "/" + RestPath.encoded(name)));
        node.tell(
                console,
                batch,
                () ->
                        console.say(
                                all ? "aaa.vouchers.revoked-all" : "aaa.vouchers.revoked",
                                all ? Long.toString(id) : name));
        return ExitCode.DONE;
    }

    @Command
    int remove(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "BATCH", descriptionKey = BATCH) long id,
            @Option(names = "--yes", descriptionKey = "aaa.option.remove-batch") boolean yes) {
        if (!yes) {
            throw console.failure(ExitCode.USAGE, "aaa.vouchers.confirm", Long.toString(id));
        }
        node.tell(
                console,
                node.client(console).delete(BATCHES + "/" + id),
                () -> console.say("aaa.vouchers.removed", Long.toString(id)));
        return ExitCode.DONE;
    }
}
