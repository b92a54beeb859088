package io.understudy.cluster.casting;

import io.understudy.core.casting.AnswerStreak;
import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.text.Phrase;
import java.util.Optional;

/** Access to the configured arbiter and to the gateway. */
public interface Arbitration extends AutoCloseable {

    /**
     * Returns the gateway's present run of answers; empty while it is lost. An arbiter that needs
     * no gateway returns an endless run if there is none. Does not block.
     */
    Optional<AnswerStreak> gateway();

    /**
     * Asks for the casting vote. Blocks within a limit; one call at a time.
     *
     * @param probeAddresses whether a virtual address of the other node that answers prevents it
     */
    ArbiterAnswer ask(long term, boolean probeAddresses);

    /** Restores the arbiter's record that this node has the term's vote. Blocks within a limit. */
    void hold(long term);

    /** Returns why the arbiter is unusable, with the next step. Does not block. */
    Optional<Phrase> problem();

    @Override
    void close();
}
