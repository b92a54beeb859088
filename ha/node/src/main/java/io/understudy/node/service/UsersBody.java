package io.understudy.node.service;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The users of an instance. Nothing runs for them: the presence server of this node is told at each
 * look that they are its own. An orderly stop sends them ahead to the other node, in waves.
 */
final class UsersBody implements ServiceBody {

    private static final System.Logger LOG = System.getLogger(UsersBody.class.getName());

    /**
     * A presence service that was started anew hears of its homes so soon, whatever the profile.
     */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** A word holds for three looks and this. */
    private static final Duration SLACK = Duration.ofSeconds(30);

    private static final Duration ASK_AGAIN = Duration.ofMillis(50);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(1);

    private final InstanceName instance;
    private final Duration holds;
    private final PresenceCalls presence;
    private boolean started;
    private volatile Optional<Phrase> broken = Optional.empty();

    UsersBody(InstanceName instance, Optional<Duration> interval, PresenceCalls presence) {
        this.instance = instance;
        this.holds = interval.orElse(INTERVAL).multipliedBy(3).plus(SLACK);
        this.presence = presence;
    }

    @Override
    public synchronized void start(Epoch asOf) {
        started = true;
        broken = Optional.empty();
    }

    /**
     * A server that is broken counts as ended, so that a start does not wait for it until its
     * limit.
     */
    @Override
    public Optional<Phrase> ended() {
        return broken;
    }

    @Override
    public ProbeResult look(Epoch asOf, Duration limit) throws InterruptedException {
        try {
            PresenceCalls.HomeReply reply = await(say(PresenceCalls.Stage.SERVES, holds, limit));
            if (reply.done()) {
                broken = Optional.empty();
                return ProbeResult.GOOD;
            }
            if (reply.trouble().isEmpty()) {
                return ProbeResult.bad(Phrase.of("heard.presence-starts"));
            }
            broken = Optional.of(Phrase.of("heard.presence-broken", reply.trouble()));
            return ProbeResult.bad(broken.orElseThrow());
        } catch (IOException e) {
            return ProbeResult.bad(Phrase.of("heard.presence-silent"));
        }
    }

    /** It never fails: the address goes in any case, and a word that is not repeated runs out. */
    @Override
    public void stop(Epoch asOf, Duration limit) throws InterruptedException {
        if (limit.compareTo(CALL_LIMIT) <= 0) {
            kill();
            return;
        }
        long deadline = System.nanoTime() + limit.minus(CALL_LIMIT).toNanos();
        try {
            for (long left = deadline - System.nanoTime();
                    left > 0;
                    left = deadline - System.nanoTime()) {
                if (await(
                                say(
                                        PresenceCalls.Stage.LEAVES,
                                        Duration.ofNanos(left).plus(CALL_LIMIT),
                                        CALL_LIMIT))
                        .done()) {
                    break;
                }
                TimeUnit.NANOSECONDS.sleep(ASK_AGAIN.toNanos());
            }
            await(say(PresenceCalls.Stage.LEFT, Duration.ZERO, CALL_LIMIT));
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "the users of {0} are not sent ahead: {1}",
                    instance,
                    e.getMessage());
        } finally {
            kill();
        }
    }

    @Override
    public void kill() {
        CompletableFuture<PresenceCalls.HomeReply> unused =
                say(PresenceCalls.Stage.LEFT, Duration.ZERO, CALL_LIMIT);
    }

    /** After the word that they have left, no look that is still on its way claims them again. */
    private synchronized CompletableFuture<PresenceCalls.HomeReply> say(
            PresenceCalls.Stage stage, Duration time, Duration limit) {
        if (!started) {
            return CompletableFuture.completedFuture(
                    new PresenceCalls.HomeReply(stage != PresenceCalls.Stage.SERVES, ""));
        }
        started = stage != PresenceCalls.Stage.LEFT;
        return presence.say(instance, stage, time, limit);
    }

    private static PresenceCalls.HomeReply await(CompletableFuture<PresenceCalls.HomeReply> reply)
            throws IOException, InterruptedException {
        try {
            return reply.get();
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        }
    }

    @Override
    public List<Long> processes() {
        return List.of();
    }

    @Override
    public Optional<Duration> interval() {
        return Optional.of(INTERVAL);
    }
}
