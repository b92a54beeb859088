package io.understudy.testsupport.runner;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A running {@link BatchMain}. */
record BatchProcess(Batch batch, Results results, Path log, Process process, long startNanos) {

    /** As in pom.xml. */
    private static final String JVM_OPTIONS =
            "-ea -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m"
                    + " -XX:+UseTransparentHugePages -Xlog:pagesize=off";

    private static final Duration LIMIT = Duration.ofMinutes(45);
    private static final Duration CAMPAIGN_LIMIT = Duration.ofHours(36);
    private static final long STOP_SECONDS = 60;

    static BatchProcess start(Batch batch, String tags, boolean payara, Results results)
            throws IOException {
        TestClass first = batch.first();
        // The kernel shares the CPU between sessions, and each member of a cluster has one.
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.add(System.getProperty("java.home") + "/bin/java");
        command.addAll(List.of(JVM_OPTIONS.split(" ")));
        command.add("-Dunderstudy.results=" + results.file());
        command.add("-Dunderstudy.payara=" + payara);
        command.addAll(List.of("-cp", new TestModule(first.module()).classPath()));
        command.addAll(List.of(BatchMain.class.getName(), first.tier().name(), tags));
        batch.classes().forEach(one -> command.add(one.name()));
        String name = first.name().replace("io.understudy.", "");
        Path log = Path.of(results.file().toString().replaceFirst("tsv$", name + ".log"));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(new File(first.module()))
                        .redirectInput(new File("/dev/null"))
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        // Tests use file names in many scripts, and compare English messages.
        builder.environment().keySet().removeIf(key -> key.matches("LANGUAGE|LC_.*"));
        builder.environment().put("LANG", "C.UTF-8");
        return new BatchProcess(batch, results, log, builder.start(), System.nanoTime());
    }

    long millis() {
        return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    }

    boolean isOverdue() {
        return millis()
                > (batch.first().tier() == Tier.CAMPAIGN ? CAMPAIGN_LIMIT : LIMIT).toMillis();
    }

    /** Lets the JVM's shutdown hooks remove mounts and namespaces, and then kills what is left. */
    void stop() {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroy();
        process.onExit().completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS).join();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /**
     * Records an early or failed exit as a failure of the class that was running.
     *
     * @return the classes that it did not reach
     */
    List<TestClass> checkExit() throws IOException {
        Set<String> ended = results.classesWith("class", "skipped");
        List<TestClass> classes = batch.classes();
        List<TestClass> left = classes.stream().filter(one -> !ended.contains(one.name())).toList();
        if (!left.isEmpty() || process.exitValue() != 0) {
            TestClass culprit = left.isEmpty() ? classes.get(classes.size() - 1) : left.get(0);
            String cause =
                    isOverdue() ? "hung at " + lastTest() : "exited with " + process.exitValue();
            results.append("failed", culprit.name(), "its JVM", cause + "; see " + log);
        }
        return left.stream().skip(1).toList();
    }

    private String lastTest() throws IOException {
        try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("[INFO] "))
                    .reduce("its start", (before, line) -> line);
        }
    }
}
