package io.understudy.node.face;

import io.understudy.core.ledger.NoQuorumException;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Waits on an operator's behalf until a majority of the members has answered. */
public final class MajorityWait {

    private MajorityWait() {}

    /**
     * Returns the answer.
     *
     * @param limit how long it may take
     * @param late what to say when that has passed
     * @param failed what to throw where it failed, from the cause
     * @throws RefusedException with {@link ErrorCode#OUTCOME_UNKNOWN} if there is no answer
     */
    public static <T> T on(
            CompletionStage<T> answer,
            Duration limit,
            Phrase late,
            Function<Throwable, RefusedException> failed)
            throws RefusedException {
        try {
            return answer.toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw failed.apply(e.getCause());
        } catch (TimeoutException e) {
            throw new RefusedException(ErrorCode.OUTCOME_UNKNOWN, late);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN, Phrase.of("waiting-was-cut-short"));
        }
    }

    /**
     * Returns what a majority of the members confirmed.
     *
     * @throws RefusedException with {@link ErrorCode#NO_MAJORITY}, or with {@link
     *     ErrorCode#OUTCOME_UNKNOWN}
     */
    public static <T> T confirmed(CompletionStage<T> answer, Duration limit)
            throws RefusedException {

        return on(
                answer,
                limit,
                Phrase.of("no-majority-within", limit.toSeconds()),
                cause ->
                        new RefusedException(
                                cause instanceof NoQuorumException
                                        ? ErrorCode.NO_MAJORITY
                                        : ErrorCode.OUTCOME_UNKNOWN,
                                Phrase.of("no-majority-because", cause)));
    }
}
