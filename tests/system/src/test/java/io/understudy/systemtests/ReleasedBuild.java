package io.understudy.systemtests;

import io.understudy.testsupport.TestCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The previous release, built once from the history, under {@code target/}. */
final class ReleasedBuild {

    static final String VERSION = "1.1.0";

    private static final String COMMIT = "892288191";

    /** The Maven that runs a test names its own project in these variables. */
    private static final String BUILD =
            """
            unset MAVEN_BASEDIR MAVEN_PROJECTBASEDIR
            mkdir -p "$1"
            git archive -o "$1/sources.tar" "$0"
            cd "$1"
            tar -xf sources.tar
            mvn -q -B -T 2 '-P!lint' -DskipTests -pl :understudy-dist -am package
            """;

    private ReleasedBuild() {}

    static Path checkout() {
        return BuiltPackages.checkout().resolve("tests/system/target/released-" + COMMIT);
    }

    /** Returns the .deb of a node and that of a witness. */
    static List<Path> debs() throws IOException {
        Path entry =
                TestCache.entry(
                        "released-packages",
                        directory ->
                                Files.write(
                                        directory.resolve("list"),
                                        build().stream().map(Path::toString).toList()));
        return Files.readAllLines(entry.resolve("list")).stream().map(Path::of).toList();
    }

    private static List<Path> build() throws IOException, InterruptedException {
        Path home = checkout().resolve("target/dist");
        if (!Files.exists(home.resolve(".built"))) {
            BuiltPackages.succeed("sh", "-ec", BUILD, COMMIT, checkout().toString());
        }
        String time = BuiltPackages.succeed("git", "log", "-1", "--format=%ct", COMMIT).strip();
        return BuiltPackages.build(
                new BuiltDistribution(home, BuiltDistribution.find().jdk()),
                Map.of("SOURCE_DATE_EPOCH", time),
                "deb",
                "amd64");
    }
}
