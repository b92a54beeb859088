package io.understudy.alerts.delivery;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertDestination.Channel;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import io.understudy.text.SingleLine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;

/**
 * Delivers notifications on a few shared threads. Retries have a separate thread, so that failing
 * destinations cannot delay healthy ones.
 */
final class DeliveryPool {

    private static final int THREADS = 3;

    /** Queue capacity. Each destination has at most one delivery in progress. */
    private static final int WAITING = 64;

    private final Map<Channel, NotificationSender> senders;
    private final Executor firstAttempts;
    private final Executor retries;

    /**
     * @param senders the blocking sender of each channel
     * @param firstAttempts runs first attempts
     * @param retries runs retries
     */
    DeliveryPool(
            Map<Channel, NotificationSender> senders, Executor firstAttempts, Executor retries) {
        this.senders = Map.copyOf(senders);
        this.firstAttempts = firstAttempts;
        this.retries = retries;
    }

    /**
     * The result of a delivery.
     *
     * @param problem the error; null on success
     * @param pause the retry delay that the destination requested, or zero
     */
    record Result(Phrase problem, Duration pause) {

        private static Result of(Phrase problem) {
            return new Result(problem, Duration.ZERO);
        }
    }

    /** Creates the executor for first attempts. */
    static ExecutorService firstAttempts() {
        return pool("understudy-notice", THREADS);
    }

    /** Creates the executor for retries. */
    static ExecutorService retries() {
        return pool("understudy-notice-again", 1);
    }

    private static ExecutorService pool(String name, int size) {
        ThreadPoolExecutor pool = Threads.pool(name, size, WAITING);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Starts a delivery and returns immediately.
     *
     * @param again whether the previous delivery to this destination failed
     * @param taken called on a pool thread for each delivered notification
     * @param ended called with the result
     */
    void begin(
            AlertDestination to,
            boolean again,
            List<NotificationText> notices,
            Consumer<NotificationText> taken,
            Consumer<Result> ended) {
        try {
            (again ? retries : firstAttempts)
                    .execute(() -> ended.accept(deliver(to, notices, taken)));
        } catch (RejectedExecutionException full) {
            ended.accept(Result.of(Phrase.of("heard.busy-destinations")));
        }
    }

    /** Delivers notifications on the calling thread. */
    Result deliver(
            AlertDestination to, List<NotificationText> notices, Consumer<NotificationText> taken) {
        try {
            senders.get(to.channel()).send(to, notices, taken);
            return Result.of(null);
        } catch (RetryLaterException e) {
            return new Result(Phrase.cause(e), e.pause());
        } catch (IOException | RuntimeException e) {
            return Result.of(Trouble.describe(e).mapTexts(text -> SingleLine.of(to.redact(text))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Result.of(Phrase.of("heard.node-stopped"));
        }
    }
}
