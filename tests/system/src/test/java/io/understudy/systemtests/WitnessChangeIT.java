package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The witness is removed and a new one joins, by the commands and under a writer. */
@Tag("system")
@Tag("slow")
class WitnessChangeIT {
    @Test
    void serversAndDatabaseKeepRunning(@TempDir Path host) throws IOException {
        try (Cluster cluster = Cluster.started();
                Load load = cluster.load()) {
            Layout layout = cluster.layout();
            List<Long> before = processes(cluster);
            String remote =
                    " --url "
                            + layout.url(Layout.BETA)
                            + " --token-file "
                            + layout.token(Layout.BETA);
            cluster.killNodes(List.of(Layout.WITNESS));
            run(
                    cluster,
                    "cluster witness remove witness --share "
                            + Files.createDirectory(host.resolve("share"))
                            + remote);
            cluster.awaitNormal();
            assertEquals(2, cluster.status(Layout.ALPHA).orElseThrow().members().size());
            run(cluster, "cluster arbiter check --config " + layout.nodeFile(Layout.ALPHA));

            String add = "cluster witness add witness@" + layout.address(Layout.WITNESS) + remote;
            String join =
                    run(cluster, add + " --no-wait")
                            .lines()
                            .filter(line -> line.contains(" join "))
                            .findFirst()
                            .orElseThrow();
            run(
                    cluster,
                    join.substring(join.indexOf("join "))
                            + " --name witness --no-start --directory "
                            + host);
            Files.move(layout.data(Layout.WITNESS), host.resolve("old"));
            Files.writeString(
                    layout.nodeFile(Layout.WITNESS),
                    Files.readString(host.resolve("witness.properties"))
                            .replace("directory=beta", "directory=witness"));
            cluster.member(Layout.WITNESS).start();
            run(cluster, add);
            cluster.awaitNormal();
            assertEquals(before, processes(cluster));

            cluster.killNodes(List.of(Layout.ALPHA));
            load.awaitWritesAfter(System.nanoTime(), Cluster.SETTLE);
            load.finish().assertGood();
        }
    }

    private static List<Long> processes(Cluster cluster) {
        return List.of(
                cluster.server(Layout.ALPHA),
                cluster.server(Layout.BETA),
                cluster.postgres(Layout.ALPHA));
    }

    private static String run(Cluster cluster, String line) throws IOException {
        Command command =
                Command.run(cluster.distribution(), Cluster.SETTLE, List.of(line.split(" +")));
        assertEquals(0, command.status(), command::output);
        return command.output();
    }
}
