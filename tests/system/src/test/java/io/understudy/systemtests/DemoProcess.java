package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A running {@code understudy demo}. Closing it kills what is left and keeps the logs. */
final class DemoProcess implements AutoCloseable {

    private static final Duration LIMIT = Cluster.SETTLE;

    /** Its name is short because the path of a data directory is limited to 92 characters. */
    private final Path directory = Files.createTempDirectory("demo-");

    private final Path temporary = Files.createDirectory(directory.resolve("tmp"));
    private final Path output = directory.resolve("demo.log");
    private final Process process;

    /**
     * @param command ends by executing {@code bin/understudy}
     */
    DemoProcess(List<String> command) throws IOException {
        // The databases run as another user, which must pass through.
        for (Path path : List.of(directory, temporary)) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx--x--x"));
        }
        ProcessBuilder builder = Member.foreground(command).redirectOutput(output.toFile());
        builder.environment().put("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + temporary);
        process = builder.start();
    }

    /** Waits until the output matches {@code pattern}, and returns its first group. */
    String await(String pattern) {
        Pattern sought = Pattern.compile(pattern);
        return Await.value(
                pattern,
                LIMIT,
                this::output,
                () -> {
                    assertTrue(process.isAlive(), this::output);
                    Matcher matcher = sought.matcher(output());
                    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
                });
    }

    String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what a member's launcher has printed. */
    String launcherLog(String member) throws IOException {
        try (Stream<Path> files = Files.walk(temporary, 2)) {
            return Files.readString(
                    files.filter(file -> file.endsWith(member + ".log")).findFirst().orElseThrow());
        }
    }

    /** Kills a node. Without its launcher it cannot give its vote, so the arbiter must decide. */
    void killLauncherAndServer(String node) throws IOException {
        List<String> registry = Files.readAllLines(data(node).resolve("run/processes"));
        long server = Long.parseLong(registry.get(1).split(" ")[0]);
        ProcessHandle launcher =
                ProcessHandle.of(server).flatMap(ProcessHandle::parent).orElseThrow();
        assertTrue(Host.processesOf(data(node).getParent()).containsKey(launcher.pid()));
        Host.signal("KILL", launcher.pid(), server);
    }

    /** Returns the data directory of a node. */
    Path data(String node) {
        return Path.of(await(node + "  http\\S+  (\\S+)/token"));
    }

    /** Returns the URL of a node, without the last slash. */
    String url(String node) {
        return await(node + "  (http\\S+)/ ");
    }

    /** Stops it as Ctrl-C does, and checks that no process and no file is left. */
    void stopAndCheck() throws IOException, InterruptedException {
        process.destroy();
        assertTrue(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), this::output);
        assertEquals(0, process.exitValue(), this::output);
        assertEquals("{}", Host.processesOf(directory).toString());
        try (Stream<Path> left = Files.list(temporary)) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Override
    public void close() throws IOException {
        Await.until(
                "the demo's processes are killed",
                LIMIT,
                () -> {
                    var left = Host.processesOf(directory).keySet();
                    left.forEach(pid -> Host.signal("KILL", pid));
                    return left.isEmpty();
                });
        ClusterFiles.keepLogsAndDelete(directory);
    }
}
