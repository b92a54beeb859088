package io.understudy.cli;

import io.understudy.cli.help.CommandList;
import io.understudy.cli.help.CompletionCommand;
import io.understudy.cli.help.HelpCommand;
import io.understudy.cli.help.ManualCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.Messages;

/**
 * Builds as much of the {@link CommandTable} as a command line needs: picocli takes long for each
 * command.
 */
final class CommandTree {
    private final List<String> arguments;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, List<String>> sections = new LinkedHashMap<>();
    private List<String> section;

    private record Entry(List<String> words, Function<Console, Object> factory, boolean hidden) {}

    private CommandTree(List<String> arguments) {
        this.arguments = arguments;
    }

    /** Returns the command that the first argument names, or else all commands. */
    static CommandLine build(Console console, String... arguments) {
        CommandTree tree = new CommandTree(List.of(arguments));
        CommandTable.declare(tree);
        return tree.root(console);
    }

    /** Begins a heading of the help. */
    void section(String key) {
        section = new ArrayList<>();
        sections.put(key, section);
    }

    /** Declares a command. The factory may return a {@link CommandLine} with subcommands. */
    void add(String path, Function<Console, Object> factory) {
        entries.add(new Entry(List.of(path.split(" ", -1)), factory, false));
        if (!path.contains(" ")) {
            section.add(path);
        }
    }

    /**
     * Declares an unlisted command that only programs run. It exists only if an argument begins
     * with {@code marker}, so any other use of its name is reported as an unknown command.
     */
    void addHidden(String path, String marker, Function<Console, Object> factory) {
        if (arguments.stream().anyMatch(word -> word.startsWith(marker))) {
            entries.add(new Entry(List.of(path.split(" ", -1)), factory, true));
        }
    }

    boolean hasInvokedCommand() {
        return entries.stream().anyMatch(this::isInvoked);
    }

    private boolean isInvoked(Entry entry) {
        return arguments.indexOf(entry.words().get(0)) == 0;
    }

    private CommandLine root(Console console) {
        CommandLine root = new CommandLine(new Understudy());
        boolean invoked = hasInvokedCommand();
        entries.stream()
                .filter(one -> !invoked || isInvoked(one))
                .sorted(Comparator.comparingInt(one -> one.words().size()))
                .forEachOrdered(one -> attach(root, one, console));
        if (!invoked) {
            root.addSubcommand(new HelpCommand());
            root.addSubcommand(new CompletionCommand(console));
            root.addSubcommand(new ManualCommand(console));
            CommandList.install(root, sections, console.messages());
        }
        describe(
                root.getCommandSpec(),
                new Messages(CommandSpec.create(), console.messages().bundle()));
        return root;
    }

    private static void attach(CommandLine root, Entry entry, Console console) {
        int last = entry.words().size() - 1;
        CommandLine parent = root;
        for (String word : entry.words().subList(0, last)) {
            parent = parent.getSubcommands().get(word);
        }
        Object made = entry.factory().apply(console);
        CommandLine command = made instanceof CommandLine line ? line : new CommandLine(made);
        command.getCommandSpec().usageMessage().hidden(entry.hidden() && last == 0);
        parent.addSubcommand(command.setCommandName(entry.words().get(last)));
    }

    /** Sets the help texts, whose keys begin with the command's path. */
    private void describe(CommandSpec command, Messages shared) {
        Messages texts = new HelpTexts(shared, command.qualifiedName());
        command.usageMessage().messages(texts);
        command.argGroups().forEach(group -> group.messages(texts));
        command.args().forEach(argument -> argument.messages(texts));
        command.subcommands().values().forEach(line -> describe(line.getCommandSpec(), shared));
    }
}
