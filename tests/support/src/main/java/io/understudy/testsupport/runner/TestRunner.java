package io.understudy.testsupport.runner;

import io.understudy.testsupport.Cost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Runs the tests of a built checkout, which is the working directory. Classes that have passed
 * according to the log directory are not run again. {@code report.awk} gives the verdict.
 */
public final class TestRunner {

    private static final long POLL_MILLIS = 100;
    private static final Duration RETRY_TIME = Duration.ofMinutes(20);

    private final Map<String, String> options;
    private final Path logs;
    private final Areas areas = new Areas(Files.readAllLines(Path.of("tests/support/areas.txt")));
    private final Durations durations = new Durations(Path.of("tests/support/durations.txt"));
    private final List<BatchProcess> running = new CopyOnWriteArrayList<>();
    private final long startNanos = System.nanoTime();

    private TestRunner(Map<String, String> options) throws IOException {
        this.options = options;
        this.logs = Path.of(option("logs")).toAbsolutePath();
    }

    /**
     * Takes {@code KEY=VALUE} arguments from {@code bin/verify}: {@code logs} and {@code tags}, and
     * optionally {@code area}, {@code class}, {@code jobs}, {@code payara} and {@code record}. For
     * CI, {@code changes} names a file of changed paths, with {@code seconds}.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Map<String, String> options = new HashMap<>();
        for (String argument : arguments) {
            String[] pair = argument.split("=", 2);
            options.put(pair[0], pair[1]);
        }
        try {
            new TestRunner(options).run();
        } catch (IllegalArgumentException e) {
            System.err.println("verify: " + e.getMessage());
            System.exit(2);
        }
    }

    private String option(String key) {
        return options.getOrDefault(key, "");
    }

    private int number(String key, int otherwise) {
        return option(key).isEmpty() ? otherwise : Integer.parseInt(option(key));
    }

    private void run() throws IOException, InterruptedException {
        List<TestClass> classes = resume(select());
        List<Batch> batches =
                option("changes").isEmpty()
                        ? Selection.longestFirst(classes)
                        : Selection.forCi(
                                classes, areas, Files.readAllLines(Path.of(option("changes"))));
        batches.stream()
                .flatMap(batch -> batch.classes().stream())
                .forEach(one -> results(one.tier()).append("planned", one.name()));
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
        int cores = Runtime.getRuntime().availableProcessors();
        Scheduler scheduler = new Scheduler(batches, cores, number("jobs", Math.min(8, 2 * cores)));
        Duration limit = Duration.ofSeconds(number("seconds", Integer.MAX_VALUE));
        execute(scheduler, limit, false);
        for (Batch batch : scheduler.queued()) {
            batch.classes().forEach(one -> results(one.tier()).append("omitted", one.name()));
        }
        execute(new Scheduler(Batch.of(timedOut(classes)), cores, 1), limit.plus(RETRY_TIME), true);
        if (option("record").equals("true")) {
            for (Tier tier : Tier.values()) {
                passed(tier).forEach((name, cost) -> durations.put(name, tier, cost));
            }
            durations.save();
        }
    }

    private List<TestClass> select() throws IOException {
        List<String> named =
                option("class").isEmpty() ? List.of() : List.of(option("class").split(","));
        List<TestClass> classes = new ArrayList<>();
        for (TestModule module : TestModule.all()) {
            classes.addAll(
                    module.discover(name -> isWanted(name, named), option("tags"), durations));
        }
        for (String name : named) {
            if (classes.stream().noneMatch(one -> isWanted(one.name(), List.of(name)))) {
                throw new IllegalArgumentException(
                        "no test class is named " + name + "; a campaign also needs --slow");
            }
        }
        return classes;
    }

    private boolean isWanted(String name, List<String> named) {
        return (option("area").isEmpty() || areas.of(name).contains(option("area")))
                && (named.isEmpty()
                        || named.stream().anyMatch(one -> ("." + name).endsWith("." + one)));
    }

    /** Returns the classes that still have to run, and drops their earlier records. */
    private List<TestClass> resume(List<TestClass> selected) throws IOException {
        List<TestClass> open = new ArrayList<>(selected);
        for (Tier tier : Tier.values()) {
            Set<String> done = new HashSet<>(passed(tier).keySet());
            done.addAll(results(tier).classesWith("omitted"));
            results(tier).retain(done);
            Results.of(logs, tier, true).retain(done);
            open.removeIf(one -> one.tier() == tier && done.contains(one.name()));
        }
        System.out.printf("verify: %d of %d classes to run%n", open.size(), selected.size());
        return open;
    }

    private Results results(Tier tier) {
        return Results.of(logs, tier, false);
    }

    private Map<String, Cost> passed(Tier tier) throws IOException {
        Map<String, Cost> passed = results(tier).passed();
        passed.putAll(Results.of(logs, tier, true).passed());
        return passed;
    }

    /** Returns the classes in which nothing but timeouts failed. */
    private List<TestClass> timedOut(List<TestClass> classes) throws IOException {
        List<TestClass> again = new ArrayList<>();
        for (Tier tier : Tier.values()) {
            Set<String> names = new HashSet<>(results(tier).classesWith("timeout"));
            names.removeAll(results(tier).classesWith("failed"));
            classes.stream()
                    .filter(one -> one.tier() == tier && names.contains(one.name()))
                    .forEach(again::add);
        }
        return again;
    }

    private void execute(Scheduler scheduler, Duration limit, boolean retry)
            throws IOException, InterruptedException {
        while (advance(scheduler, limit.minus(elapsed()), retry)) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Collects the batches that have ended, starts the next, and returns whether any runs. */
    private synchronized boolean advance(Scheduler scheduler, Duration left, boolean retry)
            throws IOException {
        boolean hasRoom = running.isEmpty();
        for (BatchProcess one : running) {
            if (!one.process().isAlive()) {
                hasRoom = running.remove(one);
                scheduler.finished(one.batch(), one.checkExit());
                printProgress(one, scheduler.queued().size() + running.size());
            } else if (one.isOverdue()) {
                one.stop();
            }
        }
        while (hasRoom) {
            Optional<Batch> next = scheduler.next(left.toMillis());
            hasRoom = next.isPresent();
            if (hasRoom) {
                Results results = Results.of(logs, next.get().first().tier(), retry);
                running.add(
                        BatchProcess.start(
                                next.get(),
                                option("tags"),
                                option("payara").equals("true"),
                                results));
            }
        }
        return !running.isEmpty();
    }

    private void printProgress(BatchProcess ended, int left) throws IOException {
        List<TestClass> classes = ended.batch().classes();
        Set<String> passed = ended.results().passed().keySet();
        List<String> others =
                classes.stream()
                        .filter(one -> !passed.contains(one.name()))
                        .map(TestClass::simpleName)
                        .toList();
        System.out.printf(
                "%4d min, %3d batches left: %s%s took %d s%s%n",
                elapsed().toMinutes(),
                left,
                classes.get(0).simpleName(),
                classes.size() == 1 ? "" : " and " + (classes.size() - 1) + " more",
                ended.millis() / 1000,
                others.isEmpty() ? "" : "; NOT PASSED: " + String.join(" ", others));
    }

    /** Halts while it holds the lock, so that no further batch starts. */
    private synchronized void stop() {
        if (!running.isEmpty()) {
            running.forEach(BatchProcess::stop);
            Runtime.getRuntime().halt(1);
        }
    }
}
