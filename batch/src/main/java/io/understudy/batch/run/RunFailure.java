package io.understudy.batch.run;

import io.understudy.batch.engine.EngineException;
import io.understudy.batch.set.SetException;
import io.understudy.batch.transfer.TransferException;
import io.understudy.text.Phrase;

/**
 * A failure, for people.
 *
 * @param what one sentence
 * @param next what to do, one sentence
 */
record RunFailure(String what, String next) {

    /** Returns it in the words by which nodes tell one another. */
    static RunFailure of(Phrase what, Phrase next) {
        return new RunFailure(what.toString(), next.toString());
    }

    /** Makes it of what was thrown. */
    static RunFailure of(Throwable thrown) {
        if (thrown instanceof EngineException engine) {
            return new RunFailure(engine.getMessage(), engine.next());
        }
        if (thrown instanceof SetException set) {
            return new RunFailure(set.getMessage(), set.next());
        }
        if (thrown instanceof TransferException transfer) {
            return new RunFailure(transfer.getMessage(), transfer.next());
        }
        if (thrown instanceof Refused refused) {
            return new RunFailure(refused.getMessage(), refused.next());
        }
        String message = thrown.getMessage();
        return new RunFailure(
                message == null ? thrown.getClass().getSimpleName() : message,
                Phrase.of("heard.do-log").toString());
    }

    /** Returns the event that tells of what was thrown in a step. */
    static String code(RunPart.Step step, Exception thrown) {
        if (step == RunPart.Step.DRILLING) {
            return "COPY_DRILL_FAILED";
        }
        return thrown instanceof Refused ? "COPY_REFUSED" : "COPY_FAILED";
    }

    /** Something that a rule forbids. */
    static final class Refused extends Exception {

        private static final long serialVersionUID = 1L;

        private final String next;

        Refused(Phrase what, Phrase next) {
            super(what.toString());
            this.next = next.toString();
        }

        String next() {
            return next;
        }
    }
}
