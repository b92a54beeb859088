package io.understudy.systemtests;

import io.understudy.testsupport.TestCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The distribution of a release, whose data directories every later build has to open. */
final class ReleasedBuild {

    /** The commit of version 0.1. */
    static final String COMMIT = "f1b2fe9";

    /** The system property that names its target/dist, where it has been built already. */
    static final String PROPERTY = "understudy.released";

    private static final String MAVEN =
            "mvn -q -B -T 2 -P!lint -DskipTests -pl :understudy-dist -am package";

    private static final long BUILD_MINUTES = 15;

    private ReleasedBuild() {}

    /**
     * Returns the one that is named, or else makes it under target/ from the history, once.
     *
     * @return empty if none is named and the history lacks the commit
     * @throws IOException if it cannot be built
     */
    static Optional<BuiltDistribution> find() throws IOException, InterruptedException {
        return find(COMMIT, BuiltDistribution.find().onJava17().jdk());
    }

    /** Returns the build of any released commit, in the same way. */
    static Optional<BuiltDistribution> find(String commit, Jdk jdk)
            throws IOException, InterruptedException {
        String named =
                System.getProperty(commit.equals(COMMIT) ? PROPERTY : PROPERTY + "." + commit, "");

        if (!named.isEmpty()) {
            return Optional.of(new BuiltDistribution(Path.of(named).toAbsolutePath(), jdk));
        }
        Path root = BuiltDistribution.find().checkout();
        Path sources = root.resolve("tests/system/target/released-" + commit);
        BuiltDistribution released = new BuiltDistribution(sources.resolve("target/dist"), jdk);
        Path built = released.home().resolve(".built");
        if (!Files.exists(built)) {
            TestCache.entry("released-" + commit, unused -> build(commit, root, released));
        }
        return Optional.of(released).filter(one -> Files.exists(built));
    }

    private static void build(String commit, Path root, BuiltDistribution released)
            throws IOException, InterruptedException {
        Path sources = released.checkout();
        Path log = Files.createDirectories(sources).resolve("build.log");
        String archive = sources.resolve("sources.tar").toString();
        if (!succeeds(root, log, List.of("git", "archive", "-o", archive, commit))) {
            return;
        }
        List<String> maven = List.of(MAVEN.split(" "));
        if (!succeeds(sources, log, List.of("tar", "-xf", archive))
                || !succeeds(sources, log, maven)) {
            throw new IOException("commit " + commit + " cannot be built; see " + log);
        }
        released.markBuilt();
    }

    private static boolean succeeds(Path directory, Path log, List<String> command)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // The Maven that runs this test names its own project there.
        builder.environment().keySet().removeAll(List.of("MAVEN_BASEDIR", "MAVEN_PROJECTBASEDIR"));
        Process process = builder.start();
        try {
            return process.waitFor(BUILD_MINUTES, TimeUnit.MINUTES) && process.exitValue() == 0;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
