package io.understudy.cli.help;

import io.understudy.cli.text.Columns;
import io.understudy.cli.text.CommandTexts;
import io.understudy.cli.text.Wrapping;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Renders the commands of the top-level help under headings. Hidden commands are left out. */
public final class CommandList {

    private static final String INDENT = "  ";

    private CommandList() {}

    /** Replaces the flat command list of {@code root}; its subcommands keep theirs. */
    public static void install(
            CommandLine root, Map<String, List<String>> byHeading, CommandTexts messages) {
        Map<String, CommandLine.IHelpSectionRenderer> sections = root.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                help -> render(help, byHeading, messages));
    }

    private static String render(
            Help help, Map<String, List<String>> byHeading, CommandTexts messages) {
        Map<String, Help> commands = help.subcommands();
        int column = commands.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
        int room = help.commandSpec().usageMessage().width() - INDENT.length() - column;
        StringBuilder text = new StringBuilder();
        byHeading.forEach(
                (key, names) -> {
                    text.append(heading(key, messages));
                    names.forEach(name -> text.append(row(name, commands.get(name), column, room)));
                });
        return text.append('\n')
                .append(messages.text("help.also"))
                .append('\n')
                .append(messages.text("help.more"))
                .append('\n')
                .toString();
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
