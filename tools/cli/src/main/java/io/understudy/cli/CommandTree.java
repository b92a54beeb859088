package io.understudy.cli;

import io.understudy.cli.help.CommandList;
import io.understudy.cli.help.CompletionCommand;
import io.understudy.cli.help.HelpCommand;
import io.understudy.cli.help.ManualCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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
    private final List<Spelling> spellings = new ArrayList<>();
    private final Map<String, String> currentPaths = new HashMap<>();
    private final Map<String, List<String>> sections = new LinkedHashMap<>();
    private List<String> section;

    private record Spelling(
            List<String> words, Function<Console, Object> factory, boolean hidden) {}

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
    void add(String path, Function<Console, Object> factory, String... released) {
        spellings.add(new Spelling(List.of(path.split(" ", -1)), factory, false));
        if (!path.contains(" ")) {
            section.add(path);
        }
        for (String alias : released) {
            addHidden(alias, factory);
            renamed(alias, path);
        }
    }

    void addHidden(String path, Function<Console, Object> factory) {
        spellings.add(new Spelling(List.of(path.split(" ", -1)), factory, true));
    }

    /** Gives a released spelling and its subcommands the help texts of the current one. */
    void renamed(String released, String path) {
        currentPaths.put("understudy " + released, "understudy " + path);
    }

    boolean hasInvokedCommand() {
        return spellings.stream().anyMatch(this::isInvoked);
    }

    private boolean isInvoked(Spelling spelling) {
        return arguments.indexOf(spelling.words().get(0)) == 0;
    }

    /** The command may follow an option or "help", or stand in an argument file. */
    private boolean mayBeNeeded(Spelling spelling) {
        return !spelling.hidden()
                || arguments.stream()
                        .anyMatch(
                                word ->
                                        word.startsWith("@")
                                                || word.equals(spelling.words().get(0)));
    }

    private CommandLine root(Console console) {
        CommandLine root = new CommandLine(new Understudy());
        boolean invoked = hasInvokedCommand();
        spellings.stream()
                .filter(one -> invoked ? isInvoked(one) : mayBeNeeded(one))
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
                root.getCommandName(),
                new Messages(CommandSpec.create(), console.messages().bundle()));
        return root;
    }

    private static void attach(CommandLine root, Spelling spelling, Console console) {
        int last = spelling.words().size() - 1;
        CommandLine parent = root;
        for (String word : spelling.words().subList(0, last)) {
            parent = parent.getSubcommands().get(word);
        }
        Object made = spelling.factory().apply(console);
        CommandLine command = made instanceof CommandLine line ? line : new CommandLine(made);
        command.getCommandSpec().usageMessage().hidden(spelling.hidden() && last == 0);
        parent.addSubcommand(command.setCommandName(spelling.words().get(last)));
    }

    /** Sets the help texts, whose keys begin with the command's current path. */
    private void describe(CommandSpec command, String path, Messages shared) {
        Messages texts = new HelpTexts(shared, path);
        command.usageMessage().messages(texts);
        command.argGroups().forEach(group -> group.messages(texts));
        command.args().forEach(argument -> argument.messages(texts));
        for (CommandLine line : command.subcommands().values()) {
            CommandSpec child = line.getCommandSpec();
            describe(
                    child,
                    currentPaths.getOrDefault(child.qualifiedName(), path + " " + child.name()),
                    shared);
        }
    }
}
