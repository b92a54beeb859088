package io.understudy.cli.node;

import io.understudy.cli.Console;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code understudy node run-witness}: runs a witness in the foreground. */
@Command(name = "witness", synopsisSubcommandLabel = "[COMMAND]")
public final class WitnessCommand implements Callable<Integer> {

    private final Console console;

    @Spec private CommandSpec spec;

    // Not marked as required, or the subcommands would need it too.
    @Option(names = "--config", paramLabel = "FILE")
    private Path config;

    @Option(names = "--data", paramLabel = "DIR")
    private Path data;

    @Option(names = "--recover")
    private boolean recover;

    @Option(names = "--of-demo", hidden = true)
    private boolean ofDemo;

    public WitnessCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (config == null) {
            throw new CommandLine.MissingParameterException(
                    spec.commandLine(), spec.findOption("--config"), "--config");
        }
        return new Launcher(console, Distribution.findAny(console))
                .runWitness(config, data, new Launcher.Manner(false, ofDemo, recover));
    }
}
