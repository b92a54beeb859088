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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius pools}. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class PoolCommands extends CommandGroup {

    private static final String POOLS = AaaCommands.API + "pools";
    private static final String POOL = "aaa.option.pool";
    private static final String RANGE = "aaa.option.range";

    private final Console console;

    PoolCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(@Mixin NodeOptions node) {
        JsonNode pools = node.client(console).get(POOLS);
        node.tell(
                console,
                pools,
                () ->
                        new JsonTable(console)
                                .printRows(pools, "name", "size", "inUse", "reserved", "ranges"));
        return ExitCode.DONE;
    }

    @Command
    int leases(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "POOL", descriptionKey = POOL) String name) {
        JsonNode leases =
                node.client(console).get(POOLS + "/leases?name=" + RestPath.encoded(name));
        ArrayNode rows = NodeClient.JSON.createArrayNode();
        for (JsonNode lease : leases) {
            ObjectNode row = lease.deepCopy();
            rows.add(row.put("inUse", lease.path("state").asText().equals("IN_USE")));
        }
        node.tell(
                console,
                leases,
                () -> new JsonTable(console).printRows(rows, "address", "user", "inUse"));
        return ExitCode.DONE;
    }

    @Command
    int add(
            @Mixin NodeOptions node,
            @Parameters(index = "0", paramLabel = "POOL", descriptionKey = POOL) String name,
            @Parameters(index = "1", paramLabel = "RANGE", descriptionKey = RANGE) String range,
            @Option(
                            names = "--prefix-length",
                            paramLabel = "N",
                            descriptionKey = "aaa.option.prefix-length")
                    Integer prefixLength) {
        ObjectNode request =
                NodeClient.JSON
                        .createObjectNode()
                        .put("name", name)
                        .put("range", range)
                        .put("prefixLength", prefixLength);
        return tellSize(node, node.client(console).post(POOLS, request));
    }

    @Command
    int remove(
            @Mixin NodeOptions node,
            @Parameters(index = "0", paramLabel = "POOL", descriptionKey = POOL) String name,
            @Parameters(index = "1", arity = "0..1", paramLabel = "RANGE", descriptionKey = RANGE)
                    String range) {
        String query =
                "?name="
                        + RestPath.encoded(name)
                        + (range == null ? "" : "&range=" + RestPath.encoded(range));
        return tellSize(node, node.client(console).delete(POOLS + query));
    }

    private int tellSize(NodeOptions node, JsonNode pool) {
        String name = pool.path("name").asText();
        node.tell(
                console,
                pool,
                () ->
                        console.say(
                                pool.path("size").asLong() == 0 ? "aaa.removed" : "aaa.pools.size",
                                name,
                                pool.path("size").asText()));
        return ExitCode.DONE;
    }
}
