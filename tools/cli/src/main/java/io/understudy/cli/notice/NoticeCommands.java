package io.understudy.cli.notice;

import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import picocli.CommandLine;

/** The commands about notices, as they hang together. */
public final class NoticeCommands {

    /** Where REST keeps them. */
    static final String ALL = "/api/v1/notices";

    private NoticeCommands() {}

    /** Returns the command with its subcommands. */
    public static CommandLine create(Console console) {
        CommandLine notices = new CommandLine(new CommandGroup());
        notices.addSubcommand(new ShowNoticesCommand(console));
        notices.addSubcommand(new ApplyNoticesCommand(console));
        notices.addSubcommand(new TryNoticeCommand(console));
        return notices;
    }
}
