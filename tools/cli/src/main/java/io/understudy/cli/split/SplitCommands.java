package io.understudy.cli.split;

import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.remote.RestPath;
import java.time.Duration;
import picocli.CommandLine;

/** {@code understudy instance split}: the data of the node that lost a split. */
public final class SplitCommands {

    static final String PATH = "/api/v1/splits";

    /** A comparison reads every table on both nodes. */
    static final Duration LIMIT = Duration.ofHours(1);

    private SplitCommands() {}

    /** Returns the command with its subcommands. */
    public static CommandLine create(Console console) {
        CommandLine split = new CommandLine(new CommandGroup());
        split.addSubcommand(new SplitListCommand(console));
        split.addSubcommand(new SplitShowCommand(console));
        split.addSubcommand(new SplitExportCommand(console));
        split.addSubcommand(new SplitDropCommand(console));
        return split;
    }

    static String path(String id) {
        return PATH + "/" + RestPath.encoded(id);
    }
}
