package io.understudy.cluster.witness;

import io.understudy.cluster.member.NodeFileAddresses;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.os.process.SessionWeight;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.nio.file.Files;

/**
 * The witness as a process: {@code --config FILE [--data DIR]}. Prints {@code READY witness NAME}
 * when it is up, runs until SIGTERM or SIGINT, and leaves in good order. Exit codes: 0 or 143
 * stopped, 1 cannot start, 2 wrong usage. Small enough for {@code -Xmx64m -XX:+UseSerialGC
 * -XX:TieredStopAtLevel=1}.
 */
public final class WitnessMain {

    private WitnessMain() {}

    /** Runs the witness. */
    public static void main(String[] args) {
        CommandLine line = CommandLine.of(args);
        NodeConfiguration node = line.node();
        if (node.role() != NodeConfiguration.Role.WITNESS) {
            throw CommandLine.fail("node.role is not witness: start " + node.name() + " as a node");
        }
        try {
            Files.createDirectories(line.data());
            Witness witness = Witness.start(node, line.data(), line.secret());
            witness.followAddresses(new NodeFileAddresses(line.file(), System.getenv()));
            run(node, witness);
        } catch (IOException | RuntimeException e) {
            throw CommandLine.fail(
                    "The witness " + node.name() + " cannot start: " + e.getMessage());
        }
    }

    private static void run(NodeConfiguration node, Witness witness) {
        // A witness needs little CPU, but at once, and usually shares its host.
        SessionWeight weight = new SessionWeight();
        weight.set(true);
        Runnable stop =
                () -> {
                    witness.close();
                    weight.set(false);
                };
        Runtime.getRuntime().addShutdownHook(Threads.create("understudy-stop", stop));
        System.out.println("READY witness " + node.name());
        try {
            witness.awaitEnd();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
