package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Why something here does not work, for people: an event without a reason helps no operator. */
final class Problems {
    private Problems() {}

    /** Says why a step did not succeed: by its own word, by what is observed, or by its outcome. */
    static Phrase of(Turn t, Step step, StepOutcome outcome, Optional<Phrase> told) {
        return told.filter(why -> !why.toString().isBlank())
                .or(() -> observed(t))
                .orElseGet(
                        () ->
                                outcome == StepOutcome.UNKNOWN
                                        ? Phrase.of("host.step-late", step)
                                        : Phrase.of("host.step-refused", step));
    }

    /** Says that the peer can no longer take the instance. */
    static Phrase peerNotReady(Turn t) {
        return Phrase.of("heard.last-copy-peer-lost", t.peer());
    }

    /**
     * Says what is observed to be wrong with databases and services; an empty text if nothing is.
     */
    static Phrase seen(Turn t) {
        return observed(t).orElse(Phrase.plain(""));
    }

    private static Optional<Phrase> observed(Turn t) {
        List<Phrase> all = new ArrayList<>();
        t.s.facts.databases().forEach(d -> of(d).ifPresent(all::add));
        t.s.facts.present().forEach(f -> of(f).ifPresent(all::add));
        return Phrase.join(all);
    }

    private static Optional<Phrase> of(DatabaseFacts d) {
        boolean down = d.role() == DatabaseRole.STOPPED || d.role() == DatabaseRole.FAILED;
        return d.problem().isPresent() || !down
                ? d.problem()
                : Optional.of(
                        Phrase.of("host.database-is", d.name(), Phrase.of("down." + d.role())));
    }

    private static Optional<Phrase> of(ServiceFacts f) {
        boolean down =
                f.condition() == ServiceCondition.DOWN || f.condition() == ServiceCondition.FAILED;
        return f.problem().isPresent() || !down
                ? f.problem()
                : Optional.of(
                        Phrase.of("host.service-is", f.name(), Phrase.of("down." + f.condition())));
    }
}
