package io.understudy.cli.node;

import io.understudy.cli.Console;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy node run-witness}: runs a witness in the foreground. */
@Command
public final class WitnessCommand implements Callable<Integer> {

    private final Console console;

    @Option(names = "--config", required = true, paramLabel = "FILE")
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
        return new Launcher(console, Distribution.findAny(console))
                .runWitness(config, data, new Launcher.Manner(false, ofDemo, recover));
    }
}
