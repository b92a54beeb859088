package io.understudy.cli.radius;

import io.understudy.aaa.server.RadiusServer;
import io.understudy.aaa.server.RadiusSettings;
import io.understudy.cli.Console;
import io.understudy.cli.Foreground;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy radius}: runs the RADIUS server in the foreground. */
@Command(name = "radius")
public final class RadiusCommand implements Callable<Integer> {

    private final Console console;

    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            descriptionKey = "radius.config")
    private Path config;

    public RadiusCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        return Foreground.run(
                console,
                "radius",
                config,
                host ->
                        new RadiusServer(
                                RadiusSettings.read(config, console.environment(), host),
                                Clock.systemDefaultZone()));
    }
}
