package io.understudy.node.alarm;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/** Runs the registered checks of one node, and keeps their latest results. Thread-safe. */
public final class CheckRunner implements AlarmChecks {

    /** Longer than a failover, during which many checks fail. */
    static final Duration FAILURE_GRACE = Duration.ofSeconds(20);

    static final int MAX_FAULTS_PER_CHECK = 50;

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final System.Logger LOG = System.getLogger(CheckRunner.class.getName());

    private final String node;
    private final LongSupplier nanos;
    private final Map<String, Check> checks = new ConcurrentSkipListMap<>();

    public CheckRunner(String node, LongSupplier nanos) {
        this.node = node;
        this.nanos = nanos;
    }

    @Override
    public void register(String name, Duration interval, Callable<List<Fault>> check) {
        checks.put(name, new Check(name, interval, check));
    }

    /** Starts the checks that are due. Does not block. */
    public void startDue(Executor threads) {
        for (Check check : checks.values()) {
            if (check.claim()) {
                try {
                    threads.execute(check::run);
                } catch (RejectedExecutionException e) {
                    check.failed(e);
                }
            }
        }
    }

    /** Returns what the checks found last, and a fault for each check that cannot run. */
    public List<Fault> faults() {
        return checks.values().stream().flatMap(check -> check.faults().stream()).toList();
    }

    private final class Check {
        private final String name;
        private final Duration interval;
        private final Callable<List<Fault>> body;
        private List<Fault> found = List.of();
        private long dueAt = nanos.getAsLong();
        private long attemptsSince;
        private boolean running;
        private Phrase error;

        Check(String name, Duration interval, Callable<List<Fault>> body) {
            this.name = name;
            this.interval = interval;
            this.body = body;
        }

        synchronized boolean claim() {
            long now = nanos.getAsLong();
            if (running || now - dueAt < 0) {
                return false;
            }
            if (error == null) {
                attemptsSince = now;
            }
            running = true;
            dueAt = now + interval.toNanos();
            return true;
        }

        void run() {
            try {
                passed(body.call());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                failed(e);
            } catch (Exception e) {
                failed(e);
            }
        }

        private synchronized void passed(List<Fault> result) {
            found = limited(result);
            running = false;
            error = null;
        }

        private List<Fault> limited(List<Fault> result) {
            if (result.size() <= MAX_FAULTS_PER_CHECK) {
                return List.copyOf(result);
            }
            List<Fault> kept = new ArrayList<>(result);
            kept.sort(Comparator.comparing(Fault::severity).reversed());
            kept.subList(MAX_FAULTS_PER_CHECK, kept.size()).clear();
            kept.add(own("CHECK_TRUNCATED", result.size() - MAX_FAULTS_PER_CHECK));
            return List.copyOf(kept);
        }

        void failed(Exception cause) {
            boolean first;
            synchronized (this) {
                first = error == null;
                running = false;
                error = Trouble.describe(cause).asClause();
                dueAt = nanos.getAsLong() + Math.min(interval.toNanos(), RETRY_INTERVAL.toNanos());
            }
            if (first) {
                LOG.log(System.Logger.Level.INFO, "The check {0} failed: {1}", name, cause);
            }
        }

        synchronized List<Fault> faults() {
            boolean overdue = nanos.getAsLong() - attemptsSince >= FAILURE_GRACE.toNanos();
            if (!overdue || !running && error == null) {
                return found;
            }
            List<Fault> all = new ArrayList<>(found);
            all.add(own("CHECK_FAILED", error == null ? Phrase.of("alarms.check-hangs") : error));
            return all;
        }

        private Fault own(String code, Object detail) {
            return Fault.of(code, Severity.WARNING, name, node, detail).onNode(node).about(name);
        }
    }
}
