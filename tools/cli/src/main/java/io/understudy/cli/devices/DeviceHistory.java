package io.understudy.cli.devices;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.text.ShellWord;

/** Prints the configuration history of one device. */
final class DeviceHistory {

    private final Console console;
    private final NodeOptions node;
    private final String device;
    private final DeviceClient client;
    private final String path;

    DeviceHistory(Console console, NodeOptions node, String device) {
        this.console = console;
        this.node = node;
        this.device = device;
        client = new DeviceClient(console, node.client(console));
        path = "/" + client.find(device).path("id").asLong() + "/configurations";
    }

    void list() {
        JsonNode versions = client.get(path);
        node.tell(console, versions, () -> screen().versions(versions));
    }

    void show(long version) {
        JsonNode found = client.get(path + "/" + version);
        node.tell(
                console, found, () -> found.path("text").asText().lines().forEach(screen()::line));
        warnIfTruncated(found.path("version"));
    }

    /**
     * @param from null for the version before {@code to}
     * @param to null for the latest version that differs from the one before it
     */
    void diff(Long from, Long to) {
        long version = to == null ? latestChange() : to;
        JsonNode diff =
                client.get(path + "/" + version + "/diff" + (from == null ? "" : "?from=" + from));
        node.tell(console, diff, () -> screen().diff(diff));
        warnIfTruncated(diff.path("from"));
        warnIfTruncated(diff.path("to"));
    }

    private long latestChange() {
        JsonNode versions = client.get(path);
        if (versions.isEmpty()) {
            throw console.failure(ExitCode.FAILED, "devices.no-history", ShellWord.of(device));
        }
        for (JsonNode version : versions) {
            if (version.path("changed").asBoolean()) {
                return version.path("id").asLong();
            }
        }
        return versions.get(0).path("id").asLong();
    }

    private void warnIfTruncated(JsonNode version) {
        if (version.path("truncated").asBoolean()) {
            console.err()
                    .println(
                            console.messages()
                                    .text("devices.truncated", version.path("id").asLong()));
        }
    }

    private DeviceScreen screen() {
        return new DeviceScreen(console, client.texts());
    }
}
