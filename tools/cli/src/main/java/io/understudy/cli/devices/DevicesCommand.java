package io.understudy.cli.devices;

import io.understudy.cli.Console;
import io.understudy.cli.Foreground;
import io.understudy.cli.node.Distribution;
import io.understudy.devices.server.DeviceService;
import io.understudy.devices.server.DeviceServiceSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy devices}: runs the service that looks after devices in the foreground. */
@Command(name = "devices")
public final class DevicesCommand implements Callable<Integer> {

    private final Console console;

    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            descriptionKey = "devices.config")
    private Path config;

    public DevicesCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        return Foreground.run(
                console,
                "devices",
                config,
                host ->
                        new DeviceService(
                                DeviceServiceSettings.read(config, console.environment(), host),
                                Distribution.find(console).config("devices"),
                                Clock.systemDefaultZone()));
    }
}
