package io.understudy.cli.licences;

import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.Foreground;
import io.understudy.licences.product.ProductPorts;
import io.understudy.licences.server.LicenceService;
import io.understudy.licences.server.LicenceSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code understudy licences}: runs the licence server, or manages licences through a node. */
@Command(name = "licences")
public final class LicencesCommand implements Callable<Integer> {

    private final Console console;

    @Spec private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE", descriptionKey = "licences.config")
    private Path config;

    private LicencesCommand(Console console) {
        this.console = console;
    }

    /** Returns the command with its subcommands. */
    public static CommandLine create(Console console) {
        return new CommandLine(new LicencesCommand(console))
                .addSubcommand("request", new RequestCommand(console))
                .addSubcommand("activate", new ActivateCommand(console))
                .addSubcommand(
                        "codes",
                        CommandGroup.of(
                                new CodeCommands(console),
                                "create",
                                "list",
                                "export",
                                "revoke",
                                "redeem",
                                "download"));
    }

    @Override
    public Integer call() {
        if (config == null) {
            throw new Failure(
                    ExitCode.USAGE,
                    console.messages().text("usage.missing", "--config / COMMAND"),
                    console.messages().text("usage.next", spec.qualifiedName()));
        }
        ProductPorts.applyLimits();
        return Foreground.run(
                console,
                "licences",
                config,
                host ->
                        new LicenceService(
                                LicenceSettings.read(config, console.environment(), host),
                                Clock.systemDefaultZone()));
    }
}
