package io.understudy.core.lease;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.LeaseAnswer.Refused;
import io.understudy.core.lease.LeaseAnswer.Told;
import io.understudy.core.lease.LeaseAnswer.Verdict;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A voter: gives one vote for each instance to one node, for the length of a lease. Two of three
 * votes are the lease. Pure; all that it knows is in memory, but for the longest lease that it ever
 * gave, which its owner keeps on disk. Not for several threads at once.
 */
public final class LeaseVoter {

    /** So many votes are kept; of more, those that are free again are forgotten. */
    private static final int MOST = 4 * LeaseList.MOST;

    private final NodeName self;
    private final Set<NodeName> others;
    private final Moment started;
    private final Duration before;
    private final LeaseRules rules;
    private final Map<InstanceName, LeaseVote> votes = new HashMap<>();
    private final Map<NodeName, ListNumber> newest = new HashMap<>();
    private final Map<NodeName, Moment> heard = new HashMap<>();
    private final Map<NodeName, Long> lives = new HashMap<>();
    private final Map<NodeName, Long> ended = new HashMap<>();
    private final Map<NodeName, LeaseAnswer> words = new HashMap<>();
    private final Map<NodeName, ListNumber> renewals = new HashMap<>();

    /** Until when a vote for this member's own lease renews itself. */
    private final Map<InstanceName, Moment> reserved = new HashMap<>();

    private Duration longest;
    private long life;
    private boolean starting;

    /**
     * @param self this voter
     * @param voters all voters, this one included
     * @param life of this process; later ones have higher numbers
     * @param started when this process started
     * @param longest the longest lease that this voter ever gave, by its disk; zero: it never gave
     *     one
     */
    LeaseVoter(
            NodeName self,
            Set<NodeName> voters,
            long life,
            Moment started,
            Duration longest,
            LeaseRules rules) {
        this.self = Objects.requireNonNull(self, "self");
        Set<NodeName> rest = new HashSet<>(voters);
        rest.remove(self);
        this.others = Set.copyOf(rest);
        this.life = life;
        this.started = Objects.requireNonNull(started, "started");
        this.before = Objects.requireNonNull(longest, "longest");
        this.longest = longest;
        this.rules = rules;
        this.starting = rules.waitsAtStart() && !longest.isZero();
        lives.put(self, life);
    }

    /** Returns the longest lease that it may give. */
    public Duration longest() {
        return longest;
    }

    /** Lets it give leases up to this length from now on: that is on its disk. */
    public void allow(Duration length) {
        longest = length.compareTo(longest) > 0 ? length : longest;
    }

    /**
     * Forgets how long leases of earlier lives were, once they are over: the next life need not
     * wait for them. Longer ones than the result are given only after {@link #allow}.
     *
     * @param usual what it may give in any case
     * @return the longest lease that it may give from now on
     */
    public Duration shorten(Duration usual, Moment now) {
        if (isYoung(now)) {
            return longest;
        }
        Duration most = usual;
        for (LeaseVote vote : votes.values()) {
            if (!rules.isFree(vote, now)) {
                Duration left = vote.until().since(now);
                Duration whole = left.compareTo(vote.length()) > 0 ? left : vote.length();
                most = whole.compareTo(most) > 0 ? whole : most;
            }
        }
        longest = most;
        return most;
    }

    /** Takes a higher number for this life, since others know one of an earlier process. */
    void liveAs(long number) {
        if (number > life) {
            life = number;
            // The voters that told it something did not know this number then, as LIVES needs it.
            words.clear();
        }
        lives.put(self, life);
    }

    /** Returns whether it gives no votes yet, since an earlier life may have given them away. */
    public boolean isStarting(Moment now) {
        if (starting && now.since(started).compareTo(before) >= 0) {
            starting = false;
            words.clear();
        }
        return starting;
    }

    /** Returns whether it has been up for less than the longest lease that it gave before. */
    private boolean isYoung(Moment now) {
        return now.since(started).compareTo(before) < 0;
    }

    /** Returns the time until the last vote that a node has is free. */
    Duration givenTo(NodeName node, Moment now) {
        Moment last = now;
        for (LeaseVote vote : votes.values()) {
            if (vote.isOf(node) && vote.until().isAfter(last)) {
                last = vote.until();
            }
        }
        return last.since(now);
    }

    /** Returns the vote on an instance as it stands, also if it is free; empty: none is known. */
    public Optional<LeaseVote> vote(InstanceName instance) {
        return Optional.ofNullable(votes.get(instance));
    }

    /**
     * Returns the instances that this list would release: they are its node's and missing in it.
     */
    public Set<InstanceName> releasedBy(LeaseList list) {
        Set<InstanceName> released = new HashSet<>();
        votes.forEach(
                (instance, vote) -> {
                    if (vote.isOf(list.node()) && !list.entries().containsKey(instance)) {
                        released.add(instance);
                    }
                });
        return released;
    }

    /**
     * Takes a list: frees what is missing from it, and gives its vote to what is free or this
     * node's already.
     */
    public LeaseAnswer take(LeaseList list, Moment now) {
        NodeName node = list.node();
        lives.merge(node, list.number().life(), Math::max);
        renewReserved(now);
        if (isStarting(now)) {
            return answer(list, Verdict.STARTING, Map.of(), Optional.empty());
        }
        if (list.number().life() <= ended.getOrDefault(node, 0L)) {
            return answer(list, Verdict.ENDED, Map.of(), Optional.empty());
        }
        if (!rules.isNew(list.number(), newest.getOrDefault(node, ListNumber.NONE))) {
            return answer(list, Verdict.OLD, Map.of(), Optional.empty());
        }
        newest.merge(node, list.number(), ListNumber::later);
        heard.put(node, now);
        list.proof().ifPresent(proof -> believe(proof, now));
        releasedBy(list).forEach(gone -> votes.put(gone, votes.get(gone).released(now)));
        Map<InstanceName, Refused> refused = new HashMap<>();
        list.entries()
                .forEach(
                        (instance, entry) ->
                                give(list, instance, entry, now)
                                        .ifPresent(why -> refused.put(instance, why)));
        forget(now);
        return answer(list, Verdict.TAKEN, refused, told(list, now));
    }

    /**
     * Keeps the vote that this member has given itself until {@code until}, unless it is released.
     * The guard can then count on it while this process stands still.
     *
     * @return false if this member does not have its own vote
     */
    boolean reserve(InstanceName instance, Moment until, Moment now) {
        LeaseVote vote = votes.get(instance);
        boolean own = vote != null && vote.isOf(self) && !rules.isFree(vote, now);
        if (own && rules.reservesOwnVote()) {
            reserved.merge(instance, until, Moment::later);
        }
        return own;
    }

    /** Returns for how much longer the guard may count on a vote of this voter. */
    public Duration reservedFor(Moment now) {
        return reserved.values().stream().reduce(now, Moment::later).since(now);
    }

    private void renewReserved(Moment now) {
        reserved.entrySet()
                .removeIf(
                        each ->
                                !now.isBefore(each.getValue())
                                        || vote(each.getKey())
                                                .filter(vote -> vote.isOf(self))
                                                .isEmpty());
        reserved.forEach(
                (instance, until) -> {
                    LeaseVote vote = votes.get(instance);
                    votes.put(
                            instance, vote.lasting(Moment.earlier(until, now.plus(vote.length()))));
                });
    }

    /** Takes a renewal from the guard of {@code node}; it extends only that node's votes. */
    public LeaseRenewal.Answer renew(NodeName node, LeaseRenewal renewal, Moment now) {
        Set<InstanceName> extended = new HashSet<>();
        if (!isStarting(now)
                && renewal.number().isAfter(renewals.getOrDefault(node, ListNumber.NONE))) {
            renewals.put(node, renewal.number());
            renewal.entries()
                    .forEach(
                            (instance, entry) -> {
                                LeaseVote vote = votes.get(instance);
                                if (vote != null && mayExtend(vote, node, entry)) {
                                    votes.put(instance, vote.lasting(now.plus(entry.length())));
                                    heard.put(node, now);
                                    extended.add(instance);
                                }
                            });
        }
        return new LeaseRenewal.Answer(renewal.number(), extended);
    }

    private boolean mayExtend(LeaseVote vote, NodeName node, LeaseRenewal.Entry entry) {
        return vote.isOf(node)
                && rules.isOfRenewedClaim(vote.list(), entry.first())
                && vote.list().life() > ended.getOrDefault(node, 0L)
                && entry.length().compareTo(longest) <= 0;
    }

    private LeaseAnswer answer(
            LeaseList list,
            Verdict verdict,
            Map<InstanceName, Refused> refused,
            Optional<Told> told) {
        ListNumber known = newest.getOrDefault(list.node(), ListNumber.NONE);
        ListNumber over =
                new ListNumber(
                        ended.getOrDefault(list.node(), 0L),
                        verdict == Verdict.ENDED ? Long.MAX_VALUE : 0);
        return new LeaseAnswer(
                self,
                life,
                list.number(),
                verdict,
                ListNumber.later(known, over),
                lives,
                refused,
                told);
    }

    private void believe(LeaseList.Proof proof, Moment now) {
        Moment last = heard.get(proof.node());
        boolean refuted = last != null && rules.isRefuted(last, now.minus(proof.age()));
        if (refuted || proof.node().equals(self)) {
            return;
        }
        ended.merge(proof.node(), proof.life(), Math::max);
        votes.replaceAll(
                (instance, vote) ->
                        vote.isOf(proof.node())
                                        && !rules.isFree(vote, now)
                                        && rules.isProvenOver(vote.list().life(), proof)
                                ? vote.freed(now)
                                : vote);
    }

    private Optional<Refused> give(
            LeaseList list, InstanceName instance, LeaseList.Entry entry, Moment now) {
        LeaseVote had = votes.get(instance);
        boolean free = had == null || rules.isFree(had, now);
        boolean theirs = had != null && had.isOf(list.node());
        if (entry.length().isZero() && (free || theirs)) {
            return Optional.empty();
        }
        if (!free && !theirs) {
            return Optional.of(new Refused(had.holder(), had.epoch(), had.until().since(now)));
        }
        if (entry.length().compareTo(longest) > 0) {
            return Optional.of(new Refused(Optional.empty(), entry.epoch(), Duration.ZERO));
        }
        Moment until = now.plus(entry.length());
        votes.put(
                instance,
                new LeaseVote(
                        Optional.of(list.node()),
                        list.number(),
                        entry.epoch(),
                        entry.length(),
                        now,
                        theirs ? rules.extended(had.until(), until) : until));
        return Optional.empty();
    }

    private void forget(Moment now) {
        if (votes.size() > MOST) {
            votes.values().removeIf(vote -> rules.isFree(vote, now));
        }
    }

    private Optional<Told> told(LeaseList list, Moment now) {
        if (!list.asks()) {
            return Optional.empty();
        }
        Map<InstanceName, LeaseAnswer.Vote> all = new HashMap<>();
        votes.forEach((instance, vote) -> all.put(instance, vote.told(now)));
        return Optional.of(new Told(isYoung(now), all, newest, ended));
    }

    /** Returns whether it wants to be told what the other voters know. */
    boolean asks(Moment now) {
        return isStarting(now);
    }

    /** Takes what another voter tells; when all others have, this one gives votes again. */
    void hear(LeaseAnswer answer, Moment now) {
        answer.lives().forEach((member, number) -> lives.merge(member, number, Math::max));
        lives.merge(answer.voter(), answer.life(), Math::max);
        // Its votes must no longer count beside those of this voter's earlier lives.
        boolean knowsThisLife = answer.lives().getOrDefault(self, 0L) == life;
        boolean useful = knowsThisLife && answer.told().filter(told -> !told.young()).isPresent();
        if (!isStarting(now) || !useful || !others.contains(answer.voter())) {
            return;
        }
        words.put(answer.voter(), answer);
        // A voter's word from before it restarted itself no longer counts.
        words.values().removeIf(word -> lives.get(word.voter()) > word.life());
        if (words.size() >= rules.toldBy(others.size())) {
            takeOver(now);
        }
    }

    private void takeOver(Moment now) {
        Set<InstanceName> instances = new HashSet<>();
        List<Told> all = words.values().stream().map(word -> word.told().orElseThrow()).toList();
        all.forEach(told -> instances.addAll(told.votes().keySet()));
        for (InstanceName instance : instances) {
            List<LeaseAnswer.Vote> said = new ArrayList<>();
            all.forEach(
                    told -> Optional.ofNullable(told.votes().get(instance)).ifPresent(said::add));
            votes.put(instance, together(said, now));
        }
        if (rules.copiesNumbers()) {
            all.forEach(
                    told -> {
                        told.newest()
                                .forEach((n, list) -> newest.merge(n, list, ListNumber::later));
                        told.ended().forEach((n, over) -> ended.merge(n, over, Math::max));
                    });
        }
        starting = false;
        words.clear();
    }

    /**
     * Makes one vote of what the others say: for its full length, and nobody's where they differ.
     */
    private static LeaseVote together(List<LeaseAnswer.Vote> said, Moment now) {
        List<LeaseAnswer.Vote> given = said.stream().filter(v -> !v.left().isZero()).toList();
        Epoch epoch = Epoch.NONE;
        Duration length = Duration.ZERO;
        long life = 0;
        for (LeaseAnswer.Vote vote : said) {
            epoch = Epoch.later(epoch, vote.epoch());
            life = Math.max(life, vote.life());
            Duration full = vote.length().compareTo(vote.left()) > 0 ? vote.length() : vote.left();
            length = full.compareTo(length) > 0 ? full : length;
        }
        boolean agreed = given.stream().map(LeaseAnswer.Vote::holder).distinct().count() == 1;
        return new LeaseVote(
                agreed ? given.get(0).holder() : Optional.empty(),
                new ListNumber(life, 0),
                epoch,
                length,
                now,
                given.isEmpty() ? now : now.plus(length));
    }
}
