package io.understudy.node.procedure;

import io.understudy.core.procedure.OutageMeter;
import io.understudy.core.procedure.Rehearsal.RehearsedService;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Repeats one probe on a thread of its own, and measures its outages. */
final class ProbeLoop {

    private static final long INTERVAL_MILLIS = 100;
    private static final long STOP_MILLIS = 15_000;

    private final String name;
    private final ClientProbe probe;
    private final LongSupplier millis;
    private final OutageMeter meter;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Thread thread;
    private OptionalLong firstOutage = OptionalLong.empty();

    ProbeLoop(String name, ClientProbe probe, LongSupplier millis) {
        this.name = name;
        this.probe = probe;
        this.millis = millis;
        meter = new OutageMeter(millis.getAsLong());
        thread = Threads.start("understudy-rehearsal-probe", this::run);
    }

    private void run() {
        try {
            do {
                long sent = millis.getAsLong();
                boolean answered = probe.send();
                synchronized (this) {
                    meter.record(sent, millis.getAsLong(), answered);
                }
            } while (!stopping.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    String name() {
        return name;
    }

    synchronized boolean answersSince(long time) {
        return meter.answersSince(time);
    }

    synchronized void beginReturn() {
        firstOutage = OptionalLong.of(meter.takeLongest());
    }

    void stop() {
        stopping.countDown();
    }

    /**
     * Waits until it has stopped, and removes what it wrote. Adds its errors to {@code problems}.
     */
    RehearsedService finish(List<Phrase> problems) throws InterruptedException {
        thread.join(STOP_MILLIS);
        Long missing = null;
        try (probe) {
            OptionalLong counted = probe.missingWrites();
            missing = counted.isPresent() ? Long.valueOf(counted.getAsLong()) : null;
        } catch (SQLException e) {
            problems.add(Phrase.of("rehearsal.not-counted", name, e));
        }
        synchronized (this) {
            long last = meter.takeLongest();
            return new RehearsedService(
                    name,
                    probe.kind(),
                    meter.answered(),
                    meter.unanswered(),
                    firstOutage.orElse(last),
                    firstOutage.isPresent() ? Long.valueOf(last) : null,
                    missing);
        }
    }
}
