package io.understudy.host.arbiter;

import io.understudy.core.casting.AnswerStreak;
import io.understudy.core.time.Moment;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Probes the gateway five times a second on its own thread. No method blocks. */
public final class GatewayMonitor implements AutoCloseable {
    /** After so many misses in a row, route and interface are looked up again. */
    private static final int MISSES_BEFORE_LOOKUP = 10;

    private final Optional<String> configured;
    private final String ownAddress;
    private final List<String> members;
    private final Thread thread;
    private volatile Optional<AnswerStreak> streak = Optional.empty();
    private volatile Optional<Phrase> failure = Optional.empty();
    private volatile Optional<Moment> pingedAt = Optional.empty();
    private volatile Optional<Sighting> sighting = Optional.empty();
    private volatile Optional<Runnable> waiter = Optional.empty();
    private volatile boolean closed;

    /** The gateway that has answered, with its last known MAC address. */
    private record Sighting(Gateway gateway, Optional<String> mac) {}

    /** Starts probing; the arguments are those of {@link Gateway#find}. */
    public GatewayMonitor(Optional<String> configured, String ownAddress, List<String> members) {
        this.configured = configured;
        this.ownAddress = ownAddress;
        this.members = List.copyOf(members);
        thread = Threads.createUrgent("gateway-monitor", this::run);
        thread.start();
    }

    /** Returns the gateway's present run of answers; empty while it is lost. */
    public Optional<AnswerStreak> answers() {
        return streak.filter(one -> one.lastsUntil(new Moment(System.nanoTime())));
    }

    /** Returns whether a gateway has ever answered this monitor. */
    public boolean hasAnswered() {
        return streak.isPresent();
    }

    /** Returns when the last answered ping was sent; empty if none ever was. */
    public Optional<Moment> pingedAt() {
        return pingedAt;
    }

    /** Sends the next ping at once, and runs the action when one has been answered. */
    public void ping(Runnable answered) {
        boolean first = waiter.isEmpty();
        waiter = Optional.of(answered);
        if (first) {
            LockSupport.unpark(thread);
        }
    }

    /** Returns the gateway, once it {@link #hasAnswered}; fails unless it is a neighbour. */
    Gateway.Neighbour neighbour() throws PhrasedIOException {
        Sighting last = sighting.orElseThrow();
        return last.gateway().at(last.mac());
    }

    /** Returns why the gateway is lost. */
    public Optional<Phrase> problem() {
        return answers().isPresent() ? Optional.empty() : failure;
    }

    private void run() {
        while (!closed) {
            try {
                watch(lookUp());
            } catch (PhrasedIOException e) {
                failure = Optional.of(Phrase.cause(e));
                LockSupport.parkNanos(GatewayProbe.INTERVAL.toNanos() * MISSES_BEFORE_LOOKUP);
            }
        }
    }

    /** A backup route on another interface must not hide the loss of the watched one. */
    private Gateway lookUp() throws PhrasedIOException {
        Optional<Gateway> answered = sighting.map(Sighting::gateway);
        try {
            Gateway found = Gateway.find(configured, ownAddress, members);
            return answered.filter(known -> !device(known).equals(device(found))).orElse(found);
        } catch (PhrasedIOException e) {
            return answered.orElseThrow(() -> e);
        }
    }

    private static Optional<String> device(Gateway gateway) {
        return gateway.link().map(Gateway.Link::device);
    }

    private void watch(Gateway gateway) {
        try (GatewayProbe probe = new GatewayProbe(gateway)) {
            int misses = 0;
            while (!closed && misses < MISSES_BEFORE_LOOKUP) {
                // An answer counts from its request, so a pause of this process is a gap.
                Moment asked = new Moment(System.nanoTime());
                if (probe.answers(() -> pinged(asked))) {
                    misses = 0;
                    if (probe.mac().isPresent() || sighting.isEmpty()) {
                        sighting = Optional.of(new Sighting(gateway, probe.mac()));
                    }
                    failure = Optional.empty();
                    streak =
                            Optional.of(
                                    streak.orElse(new AnswerStreak(asked, asked)).answered(asked));
                } else {
                    misses++;
                    failure = Optional.of(probe.silence());
                }
                LockSupport.parkNanos(
                        asked.plus(GatewayProbe.INTERVAL).nanos() - System.nanoTime());
            }
        }
    }

    private void pinged(Moment asked) {
        pingedAt = Optional.of(asked);
        Optional<Runnable> waiting = waiter;
        waiter = Optional.empty();
        waiting.ifPresent(Runnable::run);
    }

    @Override
    public void close() {
        closed = true;
    }
}
