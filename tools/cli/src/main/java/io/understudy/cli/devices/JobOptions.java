package io.understudy.cli.devices;

import io.understudy.cli.Console;
import io.understudy.cli.text.Durations;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The time for which a command waits for a job. */
final class JobOptions {

    @Option(names = "--wait", paramLabel = "DURATION", descriptionKey = "devices.option.wait")
    private String wait;

    /** Returns the limit that the option sets, or else the default. */
    Duration limit(Console console, Duration usual) {
        return Durations.waitLimit(console, wait, usual);
    }
}
