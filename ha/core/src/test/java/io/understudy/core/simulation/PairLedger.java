package io.understudy.core.simulation;

import io.understudy.core.casting.CastingMutant;
import io.understudy.core.casting.CastingRecord;
import io.understudy.core.casting.CastingRole;
import io.understudy.core.casting.LedgerMerge;
import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.recovery.Event;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The ledger register of one instance on one simulated node's disk, and that node's calls. */
final class PairLedger {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final PairInstance instance;
    private final PairNode node;
    private Epoch promised = Epoch.NONE;
    private String promisedTo = "";
    private Optional<LedgerEntry> entry = Optional.empty();
    private long aloneIn = -1;
    private Runnable expiry = () -> {};

    PairLedger(PairInstance instance, PairNode node) {
        this.instance = instance;
        this.node = node;
    }

    Optional<LedgerEntry> peek() {
        return entry;
    }

    /** Fails the open call, as taking the casting vote does. */
    void expire() {
        expiry.run();
    }

    void read() {
        ask(disk -> true, answer -> new Event.LedgerRead(answer.newest()));
    }

    void claim(Epoch epoch) {
        String proposer = node.name + node.boot;
        ask(disk -> disk.promise(epoch, proposer), Event.LedgerClaimed::new);
    }

    void write(LedgerEntry next) {
        String proposer = node.name + node.boot;
        ask(
                disk -> disk.store(next, proposer),
                answer ->
                        new Event.LedgerWritten(
                                next,
                                answer.granted() ? Ledger.Written.STORED : Ledger.Written.REFUSED));
    }

    private boolean promise(Epoch epoch, String proposer) {
        boolean granted =
                promised.isBefore(epoch) || (promised.equals(epoch) && promisedTo.equals(proposer));
        if (granted) {
            promised = epoch;
            promisedTo = proposer;
        }
        return granted;
    }

    private boolean store(LedgerEntry next, String proposer) {
        boolean stale =
                entry.filter(kept -> kept.compareTo(next) >= 0 && !kept.equals(next)).isPresent();
        if (stale || !promise(next.epoch(), proposer)) {
            return false;
        }
        CastingRecord record = node.casting.member.record();
        entry = Optional.of(next);
        aloneIn = record.role() == CastingRole.ALONE ? record.term() : aloneIn;
        return true;
    }

    private void ask(Predicate<PairLedger> operation, Function<Ledger.Claim, Event> event) {
        CastingRecord caller = node.casting.member.record();
        CompletableFuture<Ledger.Claim> own = new CompletableFuture<>();
        CompletableFuture<Ledger.Claim> other = new CompletableFuture<>();
        node.after(
                node.casting.diskTime(),
                () -> Optional.ofNullable(vote(caller, operation)).ifPresent(own::complete));
        boolean oneDisk =
                caller.role() == CastingRole.ALONE || node.sim.mutant == CastingMutant.BOTH_DISKS;
        if (caller.role() == CastingRole.TOGETHER) {
            node.call(
                    PairNode::reaches,
                    () -> instance.peer().ledger.vote(caller, operation),
                    other::complete);
        }
        CompletableFuture<Event> result =
                (oneDisk ? own : own.thenCombine(other, PairLedger::combine)).thenApply(event);
        expiry =
                node.inProcess(
                        () -> result.complete(new Event.LedgerUnknown(Phrase.plain("no quorum"))));
        node.world.after(TIMEOUT, expiry);
        result.thenAccept(instance::post);
    }

    /** Returns null for a call that this disk does not vote on. */
    private Ledger.Claim vote(CastingRecord caller, Predicate<PairLedger> operation) {
        CastingRecord own = node.casting.member.record();
        if (own.role() == CastingRole.OUT
                || own.role() != caller.role()
                || own.term() != caller.term()) {
            return null;
        }
        if (node.casting.cannotWrite()) {
            node.casting.member.registerFailed();
            return null;
        }
        return new Ledger.Claim(operation.test(this), entry, promised);
    }

    private static Ledger.Claim combine(Ledger.Claim one, Ledger.Claim other) {
        return new Ledger.Claim(
                one.granted() && other.granted(),
                Stream.concat(one.newest().stream(), other.newest().stream())
                        .max(LedgerEntry::compareTo),
                Epoch.later(one.promised(), other.promised()));
    }

    void replace(boolean lostSplit) {
        PairLedger keepers = instance.peer().ledger;
        if (lostSplit
                && entry.filter(
                                own ->
                                        LedgerMerge.diverged(
                                                own, keepers.entry.orElse(own), node.id))
                        .isPresent()) {
            instance.setAside();
        }
        promised = keepers.promised;
        promisedTo = keepers.promisedTo;
        entry = keepers.entry;
        aloneIn = keepers.aloneIn;
    }

    void merge(long parted) {
        PairLedger losers = instance.peer().ledger;
        if (losers.entry.isEmpty() || losers.entry.equals(entry)) {
            return;
        }
        Epoch next = Epoch.later(promised, losers.promised).next();
        LedgerMerge.Side ours =
                new LedgerMerge.Side(node.id, entry.orElse(losers.entry.get()), aloneIn >= parted);
        LedgerMerge.Side theirs =
                new LedgerMerge.Side(node.peer().id, losers.entry.get(), losers.aloneIn >= parted);
        LedgerMerge.of(ours, theirs, next)
                .replacement()
                .ifPresent(
                        merged -> {
                            node.member.revoke(instance.name::equals);
                            entry = Optional.of(merged);
                            promised = next;
                            promisedTo = "";
                        });
        node.world.tell("merged " + ours + " and " + theirs + " to " + entry);
    }
}
