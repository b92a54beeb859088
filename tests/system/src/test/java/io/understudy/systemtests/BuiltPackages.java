package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.testsupport.TestCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Builds packages with {@code bin/package}, which keeps those that are up to date. */
final class BuiltPackages {

    private static final long LIMIT_MINUTES = 20;

    private BuiltPackages() {}

    static Path checkout() {
        return BuiltDistribution.find().checkout();
    }

    /** Returns the .deb of a node and that of a witness, as the guides build them, once per run. */
    static List<Path> debs() throws IOException, InterruptedException {
        Path entry =
                TestCache.entry(
                        "packages",
                        directory ->
                                Files.write(
                                        directory.resolve("list"),
                                        build(BuiltDistribution.find(), Map.of(), "deb", "amd64")
                                                .stream()
                                                .map(Path::toString)
                                                .toList()));
        return Files.readAllLines(entry.resolve("list")).stream().map(Path::of).toList();
    }

    /** Returns the files for the arguments of {@code bin/package}; the witness's come last. */
    static List<Path> build(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        // That builds the parts which all packages share, in one JVM at a time.
        debs();
        return build(BuiltDistribution.find(), environment, arguments);
    }

    /** Does the same in the checkout of any distribution. */
    static List<Path> build(
            BuiltDistribution distribution, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        distribution.markBuilt();
        Path checkout = distribution.checkout();
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.add(checkout.resolve("bin/package").toString());
        command.addAll(List.of(arguments));
        return succeed(command.toArray(String[]::new))
                .lines()
                .filter(line -> line.matches("\\S+\\.(deb|rpm|tar\\.gz)"))
                .map(checkout::resolve)
                .toList();
    }

    /** Runs a tool in the checkout, and returns its output; fails unless it exits with 0. */
    static String succeed(String... command) throws IOException, InterruptedException {
        Path output = Files.createTempFile("understudy-package-", ".txt");
        Process process =
                new ProcessBuilder(command)
                        .directory(checkout().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            process.getOutputStream().close();
            assertTrue(process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES), command[0] + " hangs");
            String text = Files.readString(output);
            assertEquals(0, process.exitValue(), () -> String.join(" ", command) + "\n" + text);
            return text;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Files.delete(output);
        }
    }
}
