package io.understudy.node.instance;

import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.Step;
import io.understudy.core.recovery.StepOutcome;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Timers;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Why a step did not succeed, in one sentence for operators: every such step has a reason. */
public final class StepProblem {

    private StepProblem() {}

    /**
     * Says what an exception means, without the wrapping of other threads and without its class.
     */
    public static Phrase of(Throwable thrown) {
        Throwable cause = thrown;
        while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = cause.getMessage();
        return message == null || message.isBlank()
                ? Phrase.of("heard.unexpected")
                : Phrase.cause(cause);
    }

    /** Says why a step ended without success and without an exception. */
    static Phrase of(
            Effect.Execute step, StepOutcome outcome, List<ServiceFacts> services, Timers timers) {
        if (step.step() == Step.SERVICES_START) {
            String limit = DurationText.format(timers.startLimit());
            return waiting(services)
                    .map(waiting -> Phrase.of("heard.not-come-within", waiting, limit))
                    .orElse(Phrase.of("heard.start-limit", limit));
        }
        if (outcome == StepOutcome.FILES_NOT_COPIED) {
            return Phrase.of("heard.files-not-copied");
        }
        if (outcome == StepOutcome.FAILED && step.step() == Step.DATABASE_STOP) {
            return Phrase.of("heard.standby-incomplete");
        }
        boolean primary = step.step() == Step.DATABASE_PRIMARY;
        if (outcome == StepOutcome.FAILED && (primary || step.step() == Step.DATABASE_CREATE)) {
            return Phrase.of("heard.later-tenure", step.epoch());
        }
        return outcome == StepOutcome.UNKNOWN
                ? Phrase.of("heard.step-late", step.step())
                : Phrase.of("host.step-refused", step.step());
    }

    private static Optional<Phrase> waiting(List<ServiceFacts> services) {
        return Phrase.list(
                services.stream()
                        .filter(s -> s.critical() && !s.byHand())
                        .filter(s -> s.condition() != ServiceCondition.RUNNING)
                        .map(StepProblem::of)
                        .toList());
    }

    private static Phrase of(ServiceFacts service) {
        String how = service.condition().name().toLowerCase(Locale.ROOT);
        return service.problem()
                .map(problem -> Phrase.of("heard.not-come-as", service.name(), how, problem))
                .orElse(Phrase.of("heard.not-come", service.name(), how));
    }
}
