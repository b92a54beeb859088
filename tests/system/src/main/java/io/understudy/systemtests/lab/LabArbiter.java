package io.understudy.systemtests.lab;

import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;

/** The arbiter of a lab with two servers. */
public enum LabArbiter {
    /** The lab's router, which the nodes find by their default route. */
    GATEWAY,
    /** The same with IPv4 tokens. */
    GATEWAY_IPV4,
    /** A local directory that both hosts see. */
    SHARE,
    /** No automatic arbiter. */
    OPERATOR,
    /** An agent that pulls the other host's cable and kills all its processes. */
    FENCE;

    private static final String AGENT =
            """
            #!/bin/sh
            while IFS== read -r key value; do
                case $key in action) action=$value ;; plug) plug=$value ;; esac
            done
            case $plug in
                alpha) host=%s unplug='%s' ;;
                beta) host=%s unplug='%s' ;;
                *) exit 1 ;;
            esac
            pids=$(ip netns pids "$host") || exit 1
            case $action in
                status) [ -n "$pids" ] || exit 2 ;;
                off)
                    $unplug
                    while [ -n "$pids" ]; do
                        kill -KILL $pids
                        pids=$(ip netns pids "$host")
                    done ;;
                *) exit 1 ;;
            esac
            """;

    /** Returns the shared directory of a lab. */
    static Path share(Path directory) {
        return directory.resolve("share");
    }

    List<String> nodeFileLines(Path directory) {
        String kind = "cluster.casting-vote=" + name().toLowerCase(Locale.ROOT);
        return switch (this) {
            case GATEWAY, OPERATOR -> List.of(kind);
            case GATEWAY_IPV4 -> List.of("cluster.gateway-tokens=10.77.0.241,10.77.0.242");
            case SHARE -> List.of(kind, "cluster.share=" + share(directory));
            case FENCE ->
                    List.of(
                            kind,
                            "cluster.fence-agent=" + directory.resolve("fence_lab"),
                            "cluster.fence-options-file=" + directory.resolve("fence-{peer}"));
        };
    }

    /** Creates the files that the node files name. */
    void install(Path directory, Wires wires) throws IOException {
        if (this == SHARE) {
            Files.writeString(
                    Files.createDirectory(share(directory)).resolve("understudy-cluster"),
                    "theatre\n");
        }
        if (this == FENCE) {
            String agent =
                    AGENT.formatted(
                            wires.host(Layout.ALPHA).name(),
                            wires.unplugCommand(Layout.ALPHA),
                            wires.host(Layout.BETA).name(),
                            wires.unplugCommand(Layout.BETA));
            write(directory.resolve("fence_lab"), agent, "rwx------");
            for (String node : Layout.NODES) {
                write(directory.resolve("fence-" + node), "plug=" + node + "\n", "rw-------");
            }
        }
    }

    private static void write(Path file, String content, String mode) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(file, content), PosixFilePermissions.fromString(mode));
    }
}
