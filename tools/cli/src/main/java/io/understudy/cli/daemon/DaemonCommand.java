package io.understudy.cli.daemon;

import io.understudy.cli.Console;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy service run NAME}. */
@Command
public final class DaemonCommand implements Callable<Integer> {
    private final Console console;
    private final Daemon daemon;

    @Option(names = "--config", required = true, paramLabel = "FILE")
    private Path config;

    public DaemonCommand(Console console, Daemon daemon) {
        this.console = console;
        this.daemon = daemon;
    }

    @Override
    public Integer call() {
        return daemon.run(console, config);
    }
}
