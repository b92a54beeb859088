package io.understudy.cli;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that only holds others, and shows them. */
@Command(synopsisSubcommandLabel = "COMMAND")
public class CommandGroup implements Callable<Integer> {

    @Spec private CommandSpec spec;

    /**
     * Returns a group whose commands are methods of its own.
     *
     * @param names of the commands, as they are to be listed: Java keeps no order of methods
     */
    public static CommandLine of(CommandGroup group, String... names) {
        CommandLine line = new CommandLine(group);
        Map<String, CommandLine> methods = new HashMap<>(line.getSubcommands());
        methods.keySet().forEach(line.getCommandSpec()::removeSubcommand);
        for (String name : names) {
            line.addSubcommand(name, methods.get(name));
        }
        return line;
    }

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return ExitCode.USAGE;
    }
}
