package io.understudy.systemtests.copy;

import io.understudy.systemtests.ClusterFiles;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.Place;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets each node find an engine of its own under the same name, though all run on one host: a node
 * has a table of host names of its own, in a mount namespace that ends with it. A group file names
 * one place for both nodes, which on two hosts would be 127.0.0.1.
 */
final class EngineHost implements AutoCloseable {

    /** The name that a group file gives. */
    static final String NAME = "own-engine";

    private static final Path TABLE = Path.of("/etc/hosts");

    private final Path directory;

    EngineHost() throws IOException {
        directory = Files.createTempDirectory("understudy-hosts-");
        for (String node : Layout.NODES) {
            List<String> lines = new ArrayList<>(Files.readAllLines(TABLE));
            lines.add(address(node) + " " + NAME);
            Files.write(directory.resolve(node), lines);
        }
    }

    /** Says why this cannot be done here; empty: it can. */
    static String obstacle() {
        return System.getProperty("user.name").equals("root")
                ? ""
                : "two nodes of one host with an engine each need mount namespaces, and those root";
    }

    /** Returns the address on which a node's engines listen. */
    static String address(String node) {
        return "127.86.0." + (1 + Layout.NODES.indexOf(node));
    }

    /** Returns where a member runs: on this host, and a node with its own table of names. */
    Place place(String member) {
        return Layout.NODES.contains(member) ? new Names(directory.resolve(member)) : Place.HERE;
    }

    private record Names(Path table) implements Place {

        @Override
        public List<String> command(List<String> command) {
            List<String> words =
                    new ArrayList<>(
                            List.of(
                                    "unshare",
                                    "--mount",
                                    "--propagation",
                                    "private",
                                    "/bin/sh",
                                    "-c",
                                    "mount --bind \"$0\" " + TABLE + " && exec \"$@\"",
                                    table.toString()));
            words.addAll(command);
            return words;
        }

        @Override
        public void run(Runnable task) {
            task.run();
        }
    }

    @Override
    public void close() {
        try {
            if (Files.exists(directory)) {
                ClusterFiles.delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
