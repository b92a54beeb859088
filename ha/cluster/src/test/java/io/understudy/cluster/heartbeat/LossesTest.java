package io.understudy.cluster.heartbeat;

import static io.understudy.cluster.testing.TestNodes.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.peer.Loss;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LossesTest {

    private long now = 5_000_000_000L;
    private final Losses losses = new Losses(() -> now);

    private void later(int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
    }

    private void is(Loss loss) {
        assertEquals(Optional.of(loss), losses.of(BETA));
    }

    @Test
    void aHostThatGoesOffWhileItsServerIsStartedAgainIsSilent() {
        losses.guarded(BETA, false);
        is(Loss.RESTARTING);
        later(1);
        losses.silent(BETA);
        is(Loss.RESTARTING);
        later(2);
        losses.silent(BETA);
        is(Loss.SILENT);
    }

    @Test
    void aServerIsStartedAgainUntilItIsHeardOrLate() {
        losses.guarded(BETA, true);
        later(4);
        losses.accepted(BETA);
        is(Loss.HUNG);
        later(30);
        losses.guarded(BETA, false);
        is(Loss.HUNG);
        later(90);
        losses.accepted(BETA);
        is(Loss.LATE);
        losses.forget(BETA);
        assertEquals(Optional.empty(), losses.of(BETA));
    }

    @Test
    void whatWasLostBeforeItWasHeardAgainSaysNothingOfTheNextLoss() {
        losses.guarded(BETA, false);
        losses.forget(BETA);
        losses.accepted(BETA);
        is(Loss.HANGING);
    }

    @Test
    void aServerThatSomebodyStartsIsOnItsWay() {
        losses.ended(BETA);
        later(600);
        losses.accepted(BETA);
        is(Loss.RESTARTING);
        later(20);
        losses.ended(BETA);
        is(Loss.ENDED);
    }

    @Test
    void aHostThatNeverAnsweredIsSilentAtOnce() {
        losses.silent(BETA);
        is(Loss.SILENT);
    }
}
