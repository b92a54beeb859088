package io.understudy.core.casting;

import io.understudy.core.time.Moment;
import java.util.Optional;

/**
 * What a node knows of its gateway.
 *
 * @param answers its present run of answers to any probe; empty while it is lost
 * @param pingedAt when the last answered ping was sent; empty if none ever was. Unlike the other
 *     probes, a ping passes this host's firewall, as the traffic of clients does.
 * @param device identifies it and both tokens; empty if it holds no tokens
 */
public record GatewayFacts(
        Optional<AnswerStreak> answers, Optional<Moment> pingedAt, Optional<String> device) {

    /** Returns whether it answers, also to pings if it ever did. */
    boolean isReached(Moment now) {
        return answers.isPresent() && isPingedSince(now.minus(AnswerStreak.GAP));
    }

    boolean isPingedSince(Moment since) {
        return pingedAt.filter(at -> at.isBefore(since)).isEmpty();
    }
}
