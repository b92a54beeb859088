package io.understudy.node.recovery;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Step;
import io.understudy.core.recovery.StepOutcome;
import io.understudy.node.access.LastCopy;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.util.Optional;

/** Carries out the last-copy steps of planned moves through the module that makes copies. */
final class LastCopySteps {

    private final Operations operations;
    private volatile Optional<LastCopy> copier = Optional.empty();

    LastCopySteps(Operations operations) {
        this.operations = operations;
    }

    static boolean covers(Step step) {
        return step == Step.LAST_COPY_CHECK || step == Step.LAST_COPY;
    }

    void use(LastCopy lastCopy) {
        copier = Optional.of(lastCopy);
    }

    Event.StepEnded carryOut(InstanceName instance, Effect.Execute step)
            throws InterruptedException {
        try {
            LastCopy copy =
                    copier.orElseThrow(() -> new PhrasedIOException("heard.last-copy-early"));
            if (step.step() == Step.LAST_COPY_CHECK) {
                copy.check(instance);
            } else {
                copy.make(instance, progress -> operations.progress(instance.value(), progress));
            }
            return new Event.StepEnded(step.ticket(), StepOutcome.DONE, Optional.empty());
        } catch (IOException e) {
            return new Event.StepEnded(
                    step.ticket(), StepOutcome.FAILED, Optional.of(Phrase.cause(e)));
        } finally {
            operations.progress(instance.value(), null);
        }
    }
}
