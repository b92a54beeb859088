package io.understudy.systemtests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A storage fault has emptied every file of the standby, except its database and its disk's ID. */
@Tag("system")
@Tag("slow")
@Order(5)
class EmptyStateFilesIT {
    @Test
    void theNodeStartsAndServesEveryRowAfterItsReadmission() throws IOException {
        try (Cluster cluster = Cluster.started();
                Load load = cluster.load()) {
            cluster.killNodes(List.of(Layout.BETA));
            Path data = cluster.layout().data(Layout.BETA);
            try (Stream<Path> all = Files.walk(data)) {
                for (Path file :
                        all.filter(one -> Files.isRegularFile(one, LinkOption.NOFOLLOW_LINKS))
                                .toList()) {
                    if (!data.relativize(file)
                            .toString()
                            .matches("member/disk.json|cache/.*|databases/[^/]+/[^/]+/data/.*")) {
                        // Not in place: a file may be a hard link into the distribution.
                        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
                        UserPrincipal owner = Files.getOwner(file);
                        Files.delete(file);
                        Files.setOwner(
                                Files.createFile(file, PosixFilePermissions.asFileAttribute(mode)),
                                owner);
                    }
                }
            }
            cluster.startAll(List.of(Layout.BETA));
            Await.until(
                    "the readmission",
                    Cluster.SETTLE,
                    cluster::describe,
                    () -> isReadmitted(cluster));
            cluster.awaitNormal();
            long killed = System.nanoTime();
            cluster.killNodes(List.of(Layout.ALPHA));
            cluster.awaitServing(Layout.BETA, Cluster.SETTLE);
            load.awaitWritesAfter(killed, Cluster.SETTLE);
            load.finish().assertGood();
        }
    }

    private static boolean isReadmitted(Cluster cluster) {
        try {
            return cluster.node(Layout.BETA)
                            .slowly(
                                    "POST",
                                    "instances/" + Layout.INSTANCE + "/readmit",
                                    Duration.ofSeconds(30))
                            .status()
                    == 200;
        } catch (IOException starting) {
            return false;
        }
    }
}
