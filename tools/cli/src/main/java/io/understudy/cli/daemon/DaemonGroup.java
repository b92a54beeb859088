package io.understudy.cli.daemon;

import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/**
 * The commands of a service. Group files use the same word, with {@code --config}, to run its
 * daemon.
 */
public class DaemonGroup extends CommandGroup {
    protected final Console console;
    private final Daemon daemon;

    @Option(names = "--config", paramLabel = "FILE", hidden = true)
    private Path config;

    public DaemonGroup(Console console, Daemon daemon) {
        this.console = console;
        this.daemon = daemon;
    }

    @Override
    public final Integer call() {
        return config == null ? super.call() : daemon.run(console, config);
    }
}
