package io.understudy.backup.preflight;

import io.understudy.core.copy.HostFacts;
import io.understudy.core.instance.InstanceName;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;

/**
 * On the wire: what a node wants to know of the other.
 *
 * @param what which question
 * @param instance about whose databases; only FACTS needs it
 * @param port of the one who asks; only CONNECT needs it
 */
record Question(What what, InstanceName instance, int port) {

    /** The questions. */
    enum What {
        /** Nothing but the time; answered at once. */
        TIME,
        /** The facts of the node and its engines. */
        FACTS,
        /** Whether it can connect to a port of the one who asks. */
        CONNECT,
        /** How fast it receives from the one who asks. */
        RECEIVE
    }

    /**
     * The answer; what was not asked is null.
     *
     * @param wallMillis the time by the wall clock of the one who answers
     * @param refusal why there was no connection; empty if there was one
     * @param bitsPerSecond how fast it received
     */
    record Reply(
            long wallMillis, HostFacts facts, @EnglishInJson Phrase refusal, Long bitsPerSecond) {}
}
