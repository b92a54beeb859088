package io.understudy.node.instance;

import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.host.process.JavaRuntime;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Checks that this node can start processes, and that its Java is still the installed one. */
public final class HostHealth {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** While all is well, only every fifth check starts a process. */
    private static final int CHECKS_PER_PROBE = 5;

    private static final int FAILURES_TO_REPORT = 2;

    private static final List<String> JAVA_FILES =
            List.of("bin/java", "lib/modules", "lib/jspawnhelper", "release");

    /** Starts a process that does nothing. */
    interface Probe {
        void run() throws IOException, InterruptedException;
    }

    private final Path javaHome;
    private final List<String> javaAtStart;
    private final Probe probe;
    private volatile boolean javaUpdated;
    private volatile Optional<Phrase> problem = Optional.empty();

    // Used by the checking thread only.
    private long checks;
    private int failures;

    HostHealth(Path javaHome, Probe probe) {
        this.javaHome = javaHome;
        this.javaAtStart = javaFiles();
        this.probe = probe;
    }

    /**
     * Starts checking.
     *
     * @param thread a check may block it
     */
    public static HostHealth start(Spawner spawner, ScheduledExecutorService thread) {
        Launch nothing =
                new Launch(
                        "true",
                        List.of("/bin/true"),
                        Map.of(),
                        false,
                        Path.of("/"),
                        Path.of("/dev/null"),
                        Optional.empty());
        HostHealth health = new HostHealth(JavaRuntime.home(), () -> spawner.help(nothing).close());
        long millis = INTERVAL.toMillis();
        thread.scheduleWithFixedDelay(health::check, millis, millis, TimeUnit.MILLISECONDS);
        return health;
    }

    void check() {
        javaUpdated |= !javaFiles().equals(javaAtStart);
        if (checks++ % CHECKS_PER_PROBE != 0 && failures == 0) {
            return;
        }
        try {
            probe.run();
            failures = 0;
            problem = Optional.empty();
        } catch (IOException e) {
            if (++failures == FAILURES_TO_REPORT) {
                problem = Optional.of(Phrase.of("heard.no-processes", e));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns what is wrong, as checks of an instance. A node that cannot start a process must not
     * take over, but services that already run there need not move.
     *
     * @param serving whether the instance's services were started here
     */
    List<ServiceFacts> facts(boolean serving) {
        List<ServiceFacts> facts = new ArrayList<>();
        problem.ifPresent(
                why ->
                        facts.add(
                                fact(
                                        ServiceFacts.PROCESSES,
                                        !serving,
                                        ServiceCondition.FAILED,
                                        why)));
        if (javaUpdated) {
            Phrase why = Phrase.of("heard.java-updated", javaHome);
            facts.add(fact(ServiceFacts.JAVA, false, ServiceCondition.RUNNING, why));
        }
        return facts;
    }

    private static ServiceFacts fact(
            String name, boolean critical, ServiceCondition condition, Phrase why) {
        return new ServiceFacts(name, critical, condition, 0, Optional.empty(), Optional.of(why));
    }

    private List<String> javaFiles() {
        return JAVA_FILES.stream().map(javaHome::resolve).map(HostHealth::identity).toList();
    }

    private static String identity(Path file) {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            // Not the inode: an overlay file system may renumber it.
            return found.size() + " " + found.lastModifiedTime();
        } catch (IOException missing) {
            return "";
        }
    }
}
