package io.understudy.cli.remote;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.membership.MembershipFile;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Checked;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * A node file, read and checked, with its paths made absolute. Relative paths count from the node
 * file's directory.
 *
 * @param file the node file
 * @param node what it says, with the witness as it was added or removed since
 * @param data the data directory
 * @param secret the file with the cluster's secret
 */
public record NodeSetup(Path file, NodeConfiguration node, Path data, Path secret) {

    /**
     * Reads a node file and lays the environment over it.
     *
     * @param file which
     * @param data the data directory in place of the file's, or null
     * @throws Failure naming every problem of the file
     */
    public static NodeSetup read(Path file, Path data, Console console) {
        Path absolute = file.toAbsolutePath().normalize();
        Checked<Map<String, String>> written = load(absolute, console);
        Checked<NodeConfiguration> checked =
                written.isGood()
                        ? NodeFile.read(NodeFile.overlay(written.orThrow(), console.environment()))
                        : Checked.failed(written.problems());
        if (!checked.isGood()) {
            throw wrong(absolute, checked, console);
        }
        NodeConfiguration node = checked.orThrow();
        Path home = absolute.getParent();
        Path directory =
                (data != null ? data.toAbsolutePath() : home.resolve(node.dataDirectory()))
                        .normalize();
        return new NodeSetup(
                absolute,
                new MembershipFile(directory).override(node).orElse(node),
                directory,
                home.resolve(node.secretFile()).normalize());
    }

    public static Failure wrong(Path file, Checked<?> checked, Console console) {
        return new Failure(
                ExitCode.FAILED,
                console.messages().text("node.file.wrong", file),
                console.messages().text("node.file.wrong.next"),
                console.told(checked.problems()));
    }

    private static Checked<Map<String, String>> load(Path file, Console console) {
        try {
            return SavedFile.properties(file);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "node.file.unreadable", file, e);
        }
    }

    /** Returns the address of the node's REST and UI. */
    public String url() {
        String host = node.address().contains(":") ? "[" + node.address() + "]" : node.address();
        return "http://" + host + ":" + node.httpPort();
    }
}
