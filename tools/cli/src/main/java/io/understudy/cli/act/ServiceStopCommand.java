package io.understudy.cli.act;

import io.understudy.cli.Console;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy service stop}: stops one service by hand where its instance is served. */
@Command(name = "stop")
public final class ServiceStopCommand extends ServiceActCommand {

    @Option(names = "--yes")
    private boolean yes;

    public ServiceStopCommand(Console console) {
        super(console, "stop", "STOPPED");
    }

    @Override
    String query() {
        return "?confirm=" + yes;
    }
}
