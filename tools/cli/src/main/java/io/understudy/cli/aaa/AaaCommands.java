package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.compare.CompareCommand;
import io.understudy.cli.daemon.Daemon;
import io.understudy.cli.daemon.DaemonGroup;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.text.TypedPassword;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius}: the parent of the RADIUS management commands, and the test login. */
@Command(synopsisSubcommandLabel = "COMMAND")
public final class AaaCommands extends DaemonGroup {

    static final String API = "/api/v1/aaa/";

    private AaaCommands(Console console) {
        super(console, Daemon.RADIUS);
    }

    /** Returns the command with its subcommands. */
    public static CommandLine create(Console console) {
        CommandLine aaa = new CommandLine(new AaaCommands(console));
        aaa.addSubcommand("compare", new CompareCommand(console));
        aaa.addSubcommand(
                "users",
                CommandGroup.of(
                        new RadiusUserCommands(console),
                        "list",
                        "show",
                        "add",
                        "set",
                        "password",
                        "remove"));
        aaa.addSubcommand(
                "groups", CommandGroup.of(new RadiusGroupCommands(console), "list", "show", "set"));
        aaa.addSubcommand(
                "quotas",
                CommandGroup.of(
                        new QuotaCommands(console), "list", "show", "set", "renew", "top-up"));
        aaa.addSubcommand(
                "pools",
                CommandGroup.of(new PoolCommands(console), "list", "leases", "add", "remove"));
        aaa.addSubcommand(
                "vouchers",
                CommandGroup.of(
                        new VoucherCommands(console),
                        "list",
                        "create",
                        "show",
                        "export",
                        "revoke",
                        "remove"));
        aaa.addSubcommand(
                "totp", CommandGroup.of(new RadiusTotpCommands(console), "show", "enrol", "reset"));
        aaa.addSubcommand(
                "attributes",
                CommandGroup.of(
                        new AttributeCommands(console), "list", "add", "set", "remove", "search"));
        aaa.addSubcommand(
                "device-groups",
                CommandGroup.of(
                        new DeviceGroupCommands(console), "list", "show", "add", "set", "remove"));
        aaa.addSubcommand(
                "logins", CommandGroup.of(new LoginLogCommands(console), "list", "explain"));
        aaa.addSubcommand(
                "clients",
                CommandGroup.of(
                        new RadiusClientCommands(console),
                        "list",
                        "add",
                        "set",
                        "secret",
                        "remove"));
        aaa.addSubcommand(
                "sessions",
                CommandGroup.of(
                        new RadiusSessionCommands(console), "list", "disconnect", "change"));
        return aaa;
    }

    /** Tests a PAP login. A rejection ends with exit code 1. */
    @Command(name = "test-login")
    int testLogin(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = "aaa.option.user") String user,
            @Option(names = "--mac", paramLabel = "ADDRESS") String mac) {
        NodeClient client = node.client(console);
        JsonNode outcome =
                client.post(
                        API + "trial",
                        NodeClient.JSON
                                .createObjectNode()
                                .put("user", user)
                                .put("password", TypedPassword.readOnce(console, "aaa.password"))
                                .put("station", mac));
        boolean accepted = outcome.path("accepted").asBoolean();
        node.tell(
                console,
                outcome,
                () -> {
                    console.say(
                            accepted ? "aaa.accepted" : "aaa.rejected",
                            user,
                            outcome.path("node").asText());
                    ObjectNode details = outcome.deepCopy();
                    details.set("reason", outcome.at("/reason/text"));
                    new JsonTable(console).printFields(details, "reason", "rule", "told");
                });
        return accepted ? ExitCode.DONE : ExitCode.FAILED;
    }
}
