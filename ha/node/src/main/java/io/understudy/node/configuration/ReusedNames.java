package io.understudy.node.configuration;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
                            .filter(entry -> !mayReset(instance, entry))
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

    /** A reset must not let a node serve that the entry excludes: a rollback may still need it. */
    private static boolean mayReset(InstanceConfiguration instance, LedgerEntry entry) {
        return entry.inSync().contains(instance.home())
                && (!instance.hasReplicatedData() || entry.assigned().equals(instance.home()));
    }

    /**
     * Has each new instance start on its home node, with databases that are still to be created.
     */
    static void reset(
            List<GroupConfiguration> before, List<GroupConfiguration> after, Ledger ledger)
            throws RefusedException {
        for (GroupConfiguration group : after) {
            for (InstanceConfiguration instance : group.instances()) {
                if (FixedParts.find(before, instance).isEmpty()) {
                    reset(instance, ledger);
                }
            }
        }
    }

    private static void reset(InstanceConfiguration instance, Ledger ledger)
            throws RefusedException {
        Optional<LedgerEntry> old = MajorityWait.confirmed(ledger.read(instance.name()), LIMIT);
        if (old.filter(entry -> mayReset(instance, entry)).isEmpty()) {
            return;
        }
        Epoch epoch = old.get().epoch().next();
        Ledger.Claim claim = MajorityWait.confirmed(ledger.claim(instance.name(), epoch), LIMIT);
        if (!claim.granted()) {
            epoch = claim.promised().next();
            claim = MajorityWait.confirmed(ledger.claim(instance.name(), epoch), LIMIT);
        }
        NodeName home = instance.home();
        Optional<LedgerEntry> newest = claim.newest().filter(entry -> mayReset(instance, entry));
        Set<NodeName> inSync =
                instance.hasReplicatedData() ? Set.of(home) : newest.orElse(old.get()).inSync();
        LedgerEntry first =
                new LedgerEntry(
                        instance.name(),
                        epoch,
                        0,
                        home,
                        inSync,
                        home,
                        Reason.INITIALIZATION,
                        false,
                        Set.of());
        if (!claim.granted()
                || newest.isEmpty()
                || MajorityWait.confirmed(ledger.write(first), LIMIT) != Ledger.Written.STORED) {
            throw new RefusedException(
                    ErrorCode.OPERATION_UNDER_WAY, Phrase.of("name-still-in-use", instance.name()));
        }
    }
}
