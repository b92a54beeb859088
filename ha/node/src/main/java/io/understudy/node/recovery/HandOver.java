package io.understudy.node.recovery;

import io.understudy.core.recovery.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The first phase of a stop with hand-over: instances with data move while the node is still fully
 * running, so that the stop can be cancelled if the standby cannot take them.
 */
final class HandOver {

    private HandOver() {}

    /** Returns, once all moves have ended, whether the node may stop. */
    static CompletableFuture<Boolean> mayStopAfter(
            List<CompletableFuture<Optional<Refusal>>> moves) {
        return CompletableFuture.allOf(moves.toArray(CompletableFuture[]::new))
                .thenApply(
                        ended ->
                                moves.stream()
                                        .flatMap(move -> move.join().stream())
                                        .noneMatch(HandOver::cancelsStop));
    }

    /** A move that could not begin leaves its instance to be parked, like any other instance. */
    private static boolean cancelsStop(Refusal refusal) {
        return refusal == Refusal.LAST_COPY_FAILED
                || refusal == Refusal.STANDBY_BEHIND
                || refusal == Refusal.SERVICE_KILLED
                || refusal == Refusal.DID_NOT_SUCCEED;
    }
}
