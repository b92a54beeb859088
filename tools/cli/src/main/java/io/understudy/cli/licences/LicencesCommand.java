package io.understudy.cli.licences;

import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.daemon.Daemon;
import io.understudy.cli.daemon.DaemonGroup;
import picocli.CommandLine;

/** {@code understudy licences}: manages licences through a node. */
public final class LicencesCommand {
    private LicencesCommand() {}

    /** Returns the command with its subcommands. */
    public static CommandLine create(Console console) {
        return new CommandLine(new DaemonGroup(console, Daemon.LICENCES))
                .addSubcommand("request", new RequestCommand(console))
                .addSubcommand("activate", new ActivateCommand(console))
                .addSubcommand(
                        "codes",
                        CommandGroup.of(
                                new CodeCommands(console),
                                "create",
                                "list",
                                "export",
                                "revoke",
                                "redeem",
                                "download",
                                "mail"));
    }
}
