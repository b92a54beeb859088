package io.understudy.systemtests;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes the packages of later builds from the current ones, whole or with a fault. */
record LaterPackages(Path directory) {

    private static final String REPACK =
            """
            cd "$0/usr/lib/understudy"
            cut -c67- SHA256SUMS | xargs -d '\\n' sha256sum > ../sums
            mv ../sums SHA256SUMS
            echo "$1-$(sha256sum < SHA256SUMS | cut -c1-12)" > BUILD
            cd "$0"
            sed -i "s/^Version: .*/Version: $1/" DEBIAN/control
            rm DEBIAN/md5sums
            dpkg-deb --root-owner-group -Znone --build . "$2"
            """;

    /** A defect of the node's package. */
    enum Defect {
        NONE,
        /** The application cannot be deployed. */
        NO_APPLICATION,
        /** The node runs, and its RADIUS daemon does not. */
        NO_RADIUS
    }

    /** Returns the node's and the witness's package, in place of those that were made before. */
    List<Path> make(String version, Defect defect) throws IOException, InterruptedException {
        List<Path> made = new ArrayList<>();
        for (Path current : BuiltPackages.debs()) {
            String name = current.getFileName().toString().split("_", 2)[0];
            // In memory, because the hosts' disks share this machine's.
            Path tree =
                    Files.createTempDirectory(Path.of("/dev/shm"), "understudy-package-")
                            .resolve("tree");
            made.add(directory.resolve(name + "_later.deb"));
            try {
                BuiltPackages.succeed(
                        "dpkg-deb", "--raw-extract", current.toString(), tree.toString());
                damage(
                        tree.resolve("usr/lib/understudy"),
                        name.equals("understudy") ? defect : Defect.NONE);
                BuiltPackages.succeed(
                        "sh",
                        "-ec",
                        REPACK,
                        tree.toString(),
                        version,
                        made.get(made.size() - 1).toString());
            } finally {
                ClusterFiles.delete(tree.getParent());
            }
        }
        return made;
    }

    private static void damage(Path home, Defect defect) throws IOException {
        if (defect == Defect.NO_APPLICATION) {
            Files.writeString(home.resolve("understudy.war"), "no archive");
        } else if (defect == Defect.NO_RADIUS) {
            try (FileSystem jar =
                    FileSystems.newFileSystem(home.resolve("lib/cli/understudy-aaa.jar"))) {
                Files.delete(jar.getPath("io/understudy/aaa/server/RadiusHealth.class"));
            }
        }
    }
}
