package io.understudy.node.arbiter;

import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.Optional;

/** The rules of one kind of arbiter. A check may run at the same time as another call. */
interface ArbiterPolicy {
    /** Decides whether this node may take the casting vote of a term. */
    ArbiterAnswer ask(long term) throws IOException;

    /** Confirms that this node holds the casting vote of a term. */
    default void hold(long term) throws IOException {}

    /** Tests the arbiter; the exception tells the operator what is wrong. */
    default void check() throws IOException {}

    /** Returns what the operator should know although the arbiter works. May read local files. */
    default Optional<Phrase> warning() {
        return Optional.empty();
    }
}
