package io.understudy.cli.daemon;

import io.understudy.aaa.server.RadiusServer;
import io.understudy.aaa.server.RadiusSettings;
import io.understudy.cli.Console;
import io.understudy.cli.Foreground;
import io.understudy.cli.node.Distribution;
import io.understudy.devices.server.DeviceService;
import io.understudy.devices.server.DeviceServiceSettings;
import io.understudy.licences.product.ProductPorts;
import io.understudy.licences.server.LicenceService;
import io.understudy.licences.server.LicenceSettings;
import io.understudy.presence.server.PresenceService;
import io.understudy.presence.settings.PresenceSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;

/** The built-in services that run as processes of their own. */
public enum Daemon {
    RADIUS,
    DEVICES,
    LICENCES,
    PRESENCE;

    /** Runs it until it is stopped, and returns the exit code. */
    int run(Console console, Path config) {
        if (this == LICENCES) {
            ProductPorts.applyLimits();
        }
        Map<String, String> environment = console.environment();
        Clock clock = Clock.systemDefaultZone();
        return Foreground.run(
                console,
                name().toLowerCase(Locale.ROOT),
                config,
                host ->
                        switch (this) {
                            case RADIUS ->
                                    new RadiusServer(
                                            RadiusSettings.read(config, environment, host), clock);
                            case DEVICES ->
                                    new DeviceService(
                                            DeviceServiceSettings.read(config, environment, host),
                                            Distribution.find(console).config("devices"),
                                            clock);
                            case LICENCES ->
                                    new LicenceService(
                                            LicenceSettings.read(config, environment, host), clock);
                            case PRESENCE ->
                                    new PresenceService(
                                            PresenceSettings.read(config, environment, host),
                                            System::nanoTime,
                                            Clock.systemUTC());
                        });
    }
}
