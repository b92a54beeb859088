package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Why something here does not work, for people: an event without a reason helps no operator. */
final class Problems {

    private Problems() {}

    /** Says why a step did not succeed: by its own word, by what is observed, or by its outcome. */
    static String of(Turn t, Step step, StepOutcome outcome, Optional<String> told) {
        return told.filter(why -> !why.isBlank())
                .or(() -> Optional.of(seen(t)).filter(why -> !why.isEmpty()))
                .orElseGet(
                        () ->
                                outcome == StepOutcome.UNKNOWN
                                        ? step + " did not end within its limit"
                                        : step + " was refused");
    }

    /** Says that the peer can no longer take the instance. */
    static String peerNotReady(Turn t) {
        return Phrase.of("heard.last-copy-peer-lost", t.peer()).toString();
    }

    /** Says what is observed to be wrong with databases and services; empty if nothing is. */
    static String seen(Turn t) {
        List<String> all = new ArrayList<>();
        t.s.facts.databases().forEach(d -> of(d).ifPresent(all::add));
        t.s.facts.present().forEach(f -> of(f).ifPresent(all::add));
        return String.join(" ", all);
    }

    private static Optional<String> of(DatabaseFacts d) {
        boolean down = d.role() == DatabaseRole.STOPPED || d.role() == DatabaseRole.FAILED;
        return d.problem()
                .or(() -> down ? Optional.of(said("database", d.name(), d.role())) : d.problem());
    }

    private static Optional<String> of(ServiceFacts f) {
        boolean down =
                f.condition() == ServiceCondition.DOWN || f.condition() == ServiceCondition.FAILED;
        return f.problem()
                .or(
                        () ->
                                down
                                        ? Optional.of(said("service", f.name(), f.condition()))
                                        : f.problem());
    }

    private static String said(String kind, String name, Enum<?> how) {
        return kind + " " + name + " is " + how.name().toLowerCase(Locale.ROOT);
    }
}
