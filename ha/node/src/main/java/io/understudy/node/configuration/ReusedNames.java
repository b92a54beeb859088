package io.understudy.node.configuration;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Keeps the ledger entry of a removed instance from choosing the data of a new one of that name.
 */
final class ReusedNames {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private ReusedNames() {}

    /**
     * Returns a problem for each new instance that would not start with the data of its home node.
     */
    static List<Problem> problems(
            List<GroupConfiguration> before,
            List<GroupConfiguration> after,
            Function<InstanceName, CompletionStage<Optional<LedgerEntry>>> ledger)
            throws RefusedException {
        List<Problem> problems = new ArrayList<>();
        for (GroupConfiguration group : after) {
            for (InstanceConfiguration instance : group.instances()) {
                if (instance.hasReplicatedData() && FixedParts.find(before, instance).isEmpty()) {
                    MajorityWait.confirmed(ledger.apply(instance.name()), LIMIT)
                            .filter(
                                    entry ->
                                            !entry.assigned().equals(instance.home())
                                                    || !entry.inSync().contains(instance.home()))
                            .ifPresent(
                                    entry ->
                                            problems.add(
                                                    new Problem(
                                                            group.name()
                                                                    + ".instances["
                                                                    + instance.name()
                                                                    + "].name",
                                                            Phrase.of(
                                                                    "name-was-used",
                                                                    entry.writer()),
                                                            Phrase.of("choose-unused-name"))));
                }
            }
        }
        return problems;
    }
}
