package io.understudy.cluster.casting;

import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.casting.GatewayFacts;
import io.understudy.core.casting.GatewayListener;
import io.understudy.core.casting.TokenStep;
import io.understudy.text.Phrase;
import java.util.Optional;

/** Access to the configured arbiter and to the gateway. */
public interface Arbitration extends AutoCloseable {

    /** Starts reporting what the gateway sends. Call it once. */
    void listen(GatewayListener listener);

    /**
     * Returns what is known of the gateway. An arbiter that needs none has an endless run of
     * answers if there is none. Does not block.
     */
    GatewayFacts gateway();

    /** Pings the gateway without waiting for the interval. Does not block. */
    void ping();

    /** Sends a step's frames at once, unless the device has changed. Does not block. */
    void send(String device, TokenStep step);

    /** Asks the share or the fence device for the vote. Blocks within a limit; one at a time. */
    ArbiterAnswer ask(long term);

    /** Restores the arbiter's record that this node has the term's vote. Blocks within a limit. */
    void hold(long term);

    /** Returns why the arbiter is unusable, with the next step. Does not block. */
    Optional<Phrase> problem();

    @Override
    void close();
}
