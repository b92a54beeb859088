package io.understudy.host;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A host's network of a test's own: a network namespace, removed by {@link #close}. */
public final class NetworkNamespace implements AutoCloseable {

    private final String name;

    private NetworkNamespace(String name) {
        this.name = name;
    }

    /** Makes one, or skips the test where that is not possible. */
    public static NetworkNamespace make(String name) throws IOException {
        assumeTrue(
                "root".equals(System.getProperty("user.name"))
                        && Files.exists(Path.of("/usr/sbin/ip")),
                "network namespaces need root and iproute2");
        String unique = "us-" + ProcessHandle.current().pid() + "-" + name;
        run(List.of("ip", "netns", "add", unique));
        return new NetworkNamespace(unique);
    }

    /** Returns its name, as {@code ip netns} lists it. */
    public String name() {
        return name;
    }

    /** Runs {@code ip} with these words in it; returns what it says. */
    public String ip(String words) throws IOException {
        List<String> command = new ArrayList<>(List.of("ip", "-n", name));
        command.addAll(List.of(words.split(" ")));
        return run(command);
    }

    /** Returns the command that runs {@code command} in it. */
    public List<String> inside(List<String> command) {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", name));
        all.addAll(command);
        return all;
    }

    /** Runs a command; returns what it says. */
    public static String run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes());
        try {
            assertTrue(process.waitFor(10, TimeUnit.SECONDS), "hangs: " + command);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
        if (process.exitValue() != 0) {
            throw new IOException(command + ": " + text);
        }
        return text;
    }

    /** Waits until a condition holds; fails with {@code what} after 20 s. */
    public static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - end < 0, "not within 20 s: " + what);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    @Override
    public void close() throws IOException {
        run(List.of("ip", "netns", "delete", name));
    }
}
