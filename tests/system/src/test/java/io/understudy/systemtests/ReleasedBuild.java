package io.understudy.systemtests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The distribution of version 0.1, whose data directories every later build has to open. */
final class ReleasedBuild {

    /** The commit of that version. */
    static final String COMMIT = "f1b2fe9";

    /** The system property that names its target/dist, where it has been built already. */
    static final String PROPERTY = "understudy.released";

    private static final long BUILD_MINUTES = 15;

    private ReleasedBuild() {}

    /**
     * Returns the one that is named, or else makes it under target/ from the history, once.
     *
     * @return empty if none is named and the history lacks the commit
     * @throws IOException if it cannot be built
     */
    static Optional<BuiltDistribution> find() throws IOException, InterruptedException {
        String named = System.getProperty(PROPERTY, "");
        Jdk jdk = BuiltDistribution.find().onJava17().jdk();
        if (!named.isEmpty()) {
            return Optional.of(new BuiltDistribution(Path.of(named).toAbsolutePath(), jdk));
        }
        Path root = BuiltDistribution.find().home().getParent().getParent();
        Path sources = root.resolve("tests/system/target/released-" + COMMIT);
        BuiltDistribution released = new BuiltDistribution(sources.resolve("target/dist"), jdk);
        if (Files.exists(released.home().resolve(".built"))) {
            return Optional.of(released);
        }
        Path log = Files.createDirectories(sources).resolve("build.log");
        String archive = sources.resolve("sources.tar").toString();
        if (!succeeds(root, log, List.of("git", "archive", "-o", archive, COMMIT))) {
            return Optional.empty();
        }
        List<String> maven =
                List.of("mvn", "-q", "-B", "-DskipTests", "-pl", "dist", "-am", "package");
        if (!succeeds(sources, log, List.of("tar", "-xf", archive))
                || !succeeds(sources, log, maven)) {
            throw new IOException("commit " + COMMIT + " cannot be built; see " + log);
        }
        released.markBuilt();
        return Optional.of(released);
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
