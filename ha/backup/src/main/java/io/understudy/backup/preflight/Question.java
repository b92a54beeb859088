package io.understudy.backup.preflight;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;

/**
 * On the wire: what a node wants to know of the other.
 *
 * @param what which question
 * @param port of the one who asks; only CONNECT needs it
 */
record Question(What what, int port) {

    /** The questions. */
    enum What {
        /** Nothing but the time; answered at once. */
        TIME,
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
    record Reply(long wallMillis, @EnglishInJson Phrase refusal, Long bitsPerSecond) {}
}
