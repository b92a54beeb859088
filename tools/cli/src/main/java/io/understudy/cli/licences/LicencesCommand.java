package io.understudy.cli.licences;

import io.understudy.cli.Console;
import io.understudy.cli.Foreground;
import io.understudy.licences.product.ProductPorts;
import io.understudy.licences.server.LicenceService;
import io.understudy.licences.server.LicenceSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy licences}: runs the licence server in the foreground. */
@Command(name = "licences")
public final class LicencesCommand implements Callable<Integer> {

    private final Console console;

    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            descriptionKey = "licences.config")
    private Path config;

    public LicencesCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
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
