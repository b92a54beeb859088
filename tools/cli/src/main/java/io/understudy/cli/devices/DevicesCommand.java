package io.understudy.cli.devices;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.daemon.Daemon;
import io.understudy.cli.daemon.DaemonGroup;
import io.understudy.cli.remote.NodeOptions;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy devices}: manages devices through a node. */
@Command(name = "devices")
public final class DevicesCommand extends DaemonGroup {

    private static final Duration USUAL_WAIT = Duration.ofMinutes(10);
    private static final String DEVICE = "devices.option.device";
    private static final String JOB = "devices.option.job";

    public DevicesCommand(Console console) {
        super(console, Daemon.DEVICES);
    }

    /** The states by which devices can be listed. */
    enum State {
        ONE_SERVER,
        DIFFERS,
        TROUBLE,
        AS_WANTED,
        UNCHECKED
    }

    @Command
    int list(
            @Mixin NodeOptions node,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            descriptionKey = "aaa.option.text")
                    String text,
            @Option(
                            names = "--group",
                            paramLabel = "GROUP",
                            defaultValue = "",
                            descriptionKey = "devices.option.group")
                    String group,
            @Option(
                            names = "--state",
                            paramLabel = "STATE",
                            descriptionKey = "devices.option.state")
                    State state,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "100",
                            descriptionKey = "aaa.option.limit")
                    int limit) {
        if (limit < 1 || limit > DeviceClient.MAX_DEVICES) {
            throw console.failure(ExitCode.USAGE, "aaa.limit", DeviceClient.MAX_DEVICES);
        }
        DeviceClient client = new DeviceClient(console, node.client(console));
        JsonNode found = client.search(text, group, state == null ? "" : state.name(), limit);
        node.tell(
                console,
                found,
                () -> {
                    new DeviceScreen(console, client.texts()).devices(found.path("devices"));
                    if (!found.path("next").asText().isEmpty()) {
                        console.say("aaa.more", limit);
                    }
                });
        return ExitCode.DONE;
    }

    @Command
    int check(@Mixin NodeOptions node, @Mixin DeviceSelection devices, @Mixin JobOptions options) {
        DeviceJobs jobs = new DeviceJobs(console, node, options.limit(console, USUAL_WAIT), true);
        return jobs.run(() -> jobs.check(devices));
    }

    @Command
    int push(
            @Mixin NodeOptions node,
            @Mixin DeviceSelection devices,
            @Mixin JobOptions options,
            @Option(names = "--dry-run") boolean dryRun,
            @Option(names = "--yes") boolean yes) {
        DeviceJobs jobs =
                new DeviceJobs(console, node, options.limit(console, USUAL_WAIT), yes || dryRun);
        return jobs.run(() -> jobs.push(devices, dryRun));
    }

    @Command
    int undo(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "JOB", descriptionKey = JOB) long push,
            @Mixin JobOptions options,
            @Option(names = "--yes") boolean yes) {
        DeviceJobs jobs = new DeviceJobs(console, node, options.limit(console, USUAL_WAIT), yes);
        return jobs.run(() -> jobs.undo(push));
    }

    @Command
    int jobs(
            @Mixin NodeOptions node,
            @Parameters(arity = "0..1", paramLabel = "JOB", descriptionKey = JOB) Long id,
            @Mixin JobOptions options) {
        if (id != null) {
            DeviceJobs jobs =
                    new DeviceJobs(console, node, options.limit(console, Duration.ZERO), true);
            return jobs.run(() -> jobs.show(id));
        }
        DeviceClient client = new DeviceClient(console, node.client(console));
        JsonNode recent = client.get("/jobs");
        node.tell(console, recent, () -> new DeviceScreen(console, client.texts()).jobs(recent));
        return ExitCode.DONE;
    }

    @Command
    int history(
            @Mixin NodeOptions node,
            @Parameters(index = "0", paramLabel = "DEVICE", descriptionKey = DEVICE) String device,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "VERSION",
                            descriptionKey = "devices.option.version")
                    Long version) {
        DeviceHistory history = new DeviceHistory(console, node, device);
        if (version == null) {
            history.list();
        } else {
            history.show(version);
        }
        return ExitCode.DONE;
    }

    @Command
    int diff(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "DEVICE", descriptionKey = DEVICE) String device,
            @Option(names = "--from", paramLabel = "VERSION") Long from,
            @Option(names = "--to", paramLabel = "VERSION") Long to) {
        new DeviceHistory(console, node, device).diff(from, to);
        return ExitCode.DONE;
    }
}
