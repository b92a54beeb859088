package io.understudy.cli.node;

import io.understudy.cli.archive.ClassArchive;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.host.process.JavaRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command lines of the processes that a launcher starts, without any secret. */
record ServerCommand(NodeSetup setup, Distribution distribution) {

    /**
     * The app server reads no other Java objects than these, wherever they come from. Payara copies
     * what it binds to JNDI by serialising it, hence java.naming and its own packages.
     */
    private static final String SERIAL_FILTER =
            "maxdepth=64;maxrefs=100000;maxbytes=16777216;java.base/*;java.naming/*;java.sql/*;"
                    + "java.logging/*;java.management/*;com.hazelcast.**;fish.payara.**;"
                    + "org.glassfish.**;com.sun.enterprise.**;com.sun.ejb.**;jakarta.**;"
                    + "io.understudy.**;!*";

    /** For a quick start and little memory. */
    static final List<String> SMALL =
            List.of(
                    "-XX:TieredStopAtLevel=1",
                    // Else the whole heap is collected each time that classes take more room.
                    "-XX:MetaspaceSize=256m",
                    // Counters for jstat, brought up to date 20 times a second in a file of /tmp:
                    // a disk that hangs would hold up the collector with it.
                    "-XX:-UsePerfData",
                    "-Xshare:auto",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-Djava.awt.headless=true");

    /**
     * A lease is lost while the app server stands still. This collector cleans up old objects
     * beside the work, where the serial one stops everything for it.
     */
    static final List<String> COLLECTOR =
            List.of("-XX:+UseG1GC", "-XX:MaxGCPauseMillis=50", "-XX:+ExplicitGCInvokesConcurrent");

    /** The JDK warns of native libraries unless it is told, and will refuse them one day. */
    private static final List<String> NATIVE =
            Runtime.version().feature() < 24
                    ? List.of()
                    : List.of("--enable-native-access=ALL-UNNAMED");

    /**
     * The launcher has these from {@code bin/understudy} where it may use them: threads that keep
     * leases and the collector's go before other work of the host. Nothing else does, so that no
     * service inherits it.
     */
    private static final List<String> URGENT =
            Boolean.getBoolean("understudy.urgent")
                    ? List.of("-XX:ThreadPriorityPolicy=1", "-XX:CompilerThreadPriority=0")
                    : List.of();

    /** Raises those threads further. Java 17 does not start with these values. */
    private static final List<String> MORE_URGENT =
            URGENT.isEmpty() || Runtime.version().feature() < 25
                    ? List.of()
                    : List.of(
                            "-XX:JavaPriority10_To_OSPriority=-15",
                            "-XX:JavaPriority9_To_OSPriority=-10");

    /**
     * Once a second all threads would stand still to look whether there is something to tidy up,
     * and four times one looks for locks that nobody needs any more. A JVM that does not know such
     * an option does not start, so they are for those that are known to have them.
     */
    private static final List<String> CALM =
            Runtime.version().feature() > 21
                    ? List.of()
                    : List.of(
                            "-XX:+UnlockDiagnosticVMOptions",
                            "-XX:GuaranteedSafepointInterval=30000",
                            "-XX:AsyncDeflationInterval=5000");

    /**
     * The JDK hands answers on in its common pool; on hosts with one or two processors it takes
     * that for too small and begins a thread for each answer, dozens a second, each of which waits
     * for a processor first.
     */
    private static final List<String> COMMON_POOL =
            Runtime.getRuntime().availableProcessors() > 2
                    ? List.of()
                    : List.of("-Djava.util.concurrent.ForkJoinPool.common.parallelism=4");

    /** What the batch runtime keeps of its jobs, and reads again at their next step. */
    private static final String JOBS_FILTER = "com.ibm.jbatch.container.**;";

    /**
     * Returns what every virtual machine of a node is started with, whatever app server it is.
     *
     * @param alsoReads patterns of {@link #SERIAL_FILTER} before its own, each with a semicolon
     * @param payara the app server's major version
     */
    List<String> nodeOptions(Path run, String alsoReads, int payara) throws IOException {
        List<String> options = memberOptions(run);
        options.add("-Djdk.serialFilter=" + alsoReads + JOBS_FILTER + SERIAL_FILTER);
        options.addAll(NATIVE);
        options.addAll(grid(payara));
        return options;
    }

    /** Returns the witness's command: a small JVM. */
    List<String> witness(Path run, ClassArchive archive) throws IOException {
        List<String> command = new ArrayList<>(Distribution.ownSession());
        command.add(Distribution.java());
        command.addAll(SMALL);
        // All of so small a heap is collected in a moment.
        command.addAll(List.of("-XX:+UseSerialGC", "-Xmx64m", "-Djdk.serialFilter=!*"));
        command.addAll(memberOptions(run));
        command.addAll(archive.options(Archives.classes(run)));
        command.addAll(List.of("-cp", distribution.witnessClassPath()));
        command.add("io.understudy.cluster.witness.WitnessMain");
        command.addAll(List.of("--config", setup.file().toString()));
        command.addAll(List.of("--data", setup.data().toString()));
        return command;
    }

    private List<String> memberOptions(Path run) throws IOException {
        List<String> options = new ArrayList<>(COMMON_POOL);
        options.addAll(CALM);
        options.addAll(URGENT);
        options.addAll(MORE_URGENT);
        options.add(JavaRuntime.launchOption());
        options.addAll(
                List.of(
                        "-Djava.io.tmpdir=" + Files.createDirectories(run.resolve("tmp")),
                        "-D" + Distribution.PROPERTY + "=" + distribution.home(),
                        "-Dunderstudy.node.file=" + setup.file(),
                        "-Dunderstudy.data.directory=" + setup.data(),
                        "-Dunderstudy.secret.file=" + setup.secret()));
        return options;
    }

    /** Returns Hazelcast's file and cluster name. */
    private List<String> grid(int payara) {
        NodeConfiguration node = setup.node();
        return List.of(
                "-Dunderstudy.grid.file=" + distribution.config("hazelcast.xml"),
                // Two versions of Hazelcast refuse each other: each has a grid of its own.
                "-Dunderstudy.grid.name=" + node.clusterName() + "-" + payara,
                // The file is the distribution's own, and its schema is large.
                "-Dhazelcast.config.schema.validation.enabled=false");
    }
}
