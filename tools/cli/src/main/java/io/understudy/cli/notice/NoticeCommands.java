package io.understudy.cli.notice;

import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import picocli.CommandLine;

/** The commands about notices, as they hang together. */
public final class NoticeCommands {

    /** Where REST keeps them. */
    static final String ALL = "/api/v1/notices";

    private NoticeCommands() {}

    /** Adds them to the command itself. */
    public static void add(CommandLine line, Console console) {
        CommandLine notices = new CommandLine(new CommandGroup());
        notices.addSubcommand(new ShowNoticesCommand(console));
        notices.addSubcommand(new ApplyNoticesCommand(console));
        notices.addSubcommand(new TryNoticeCommand(console));
        line.addSubcommand("notices", notices);
    }
}
