package io.understudy.cli.help;

import io.understudy.cli.show.Wrapping;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.CommandTexts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Renders the commands of the top-level help under headings. Hidden commands are left out. */
public final class CommandList {

    private static final String INDENT = "  ";

    private static final List<Section> SECTIONS =
            List.of(
                    new Section("setup", "demo setup invite join apply config import"),
                    new Section(
                            "monitoring",
                            "status alarms check explain events moves log audit ha-info server-info"),
                    new Section(
                            "failover",
                            "switchover failover failback recover rehearse hold release"),
                    new Section("members", "node witness arbiter publish pair unpair readmit"),
                    new Section("data", "db files split backup restore preflight cluster-backup"),
                    new Section(
                            "services",
                            "services enable disable service aaa radius devices licences"
                                    + " presence users"),
                    new Section(
                            "administration",
                            "upgrade people notices certificates authority login"));

    /** A heading, and the names of its commands separated by blanks. */
    private record Section(String key, String commands) {}

    private CommandList() {}

    /** Replaces the flat command list of {@code root}; its subcommands keep theirs. */
    public static void install(CommandLine root, CommandTexts messages) {
        Map<String, CommandLine.IHelpSectionRenderer> sections = root.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> render(help, messages));
    }

    /** A command that no section names is listed last, so that none is ever missing. */
    private static String render(Help help, CommandTexts messages) {
        Map<String, Help> unlisted = new LinkedHashMap<>(help.subcommands());
        int column = unlisted.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
        int room = help.commandSpec().usageMessage().width() - INDENT.length() - column;
        StringBuilder text = new StringBuilder();
        for (Section section : SECTIONS) {
            text.append(heading(section.key(), messages));
            for (String name : section.commands().split(" ", -1)) {
                text.append(row(name, unlisted.remove(name), column, room));
            }
        }
        text.append(heading("other", messages));
        unlisted.forEach((name, command) -> text.append(row(name, command, column, room)));
        return text.append('\n').append(messages.text("help.more")).append('\n').toString();
    }

    private static String heading(String key, CommandTexts messages) {
        return "\n" + messages.text("help.group." + key) + "\n";
    }

    private static String row(String name, Help command, int column, int room) {
        String summary = String.join(" ", command.commandSpec().usageMessage().header());
        String continuation = "\n" + INDENT + " ".repeat(column);
        return INDENT
                + Columns.fit(name, column)
                + String.join(continuation, Wrapping.wrap(summary, room))
                + "\n";
    }
}
