package io.understudy.cluster.casting;

import io.understudy.core.casting.AnswerStreak;
import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.casting.GatewayFacts;
import io.understudy.core.casting.GatewayListener;
import io.understudy.core.casting.TokenStep;
import io.understudy.core.time.Moment;
import io.understudy.text.Phrase;
import java.util.Optional;

/** An arbiter that grants nothing, with a gateway that always answers and holds no tokens. */
public record NoArbiter(Moment opened, Optional<Phrase> problem) implements Arbitration {

    @Override
    public void listen(GatewayListener listener) {}

    @Override
    public GatewayFacts gateway() {
        return new GatewayFacts(
                Optional.of(new AnswerStreak(opened, new Moment(System.nanoTime()))),
                Optional.empty(),
                Optional.empty());
    }

    @Override
    public void ping() {}

    @Override
    public void send(String device, TokenStep step) {}

    @Override
    public ArbiterAnswer ask(long term) {
        return ArbiterAnswer.UNAVAILABLE;
    }

    @Override
    public void hold(long term) {}

    @Override
    public void close() {}
}
