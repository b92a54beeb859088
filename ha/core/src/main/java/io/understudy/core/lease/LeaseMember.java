package io.understudy.core.lease;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A member's part in the leases: what it claims and holds as a node, and its vote, if it has one.
 * Pure: the shell carries lists and answers between members, and tells the time. Not for several
 * threads at once.
 *
 * <p>A node holds a lease as long as two of the three voters' votes last for it, by its own clock.
 * There is one kind of message, the {@link LeaseList}, which each node sends to all voters.
 */
public final class LeaseMember {

    /** Renewals within so long go by one list: a node renews all its instances at a beat. */
    public static final Duration TOGETHER = Duration.ofMillis(5);

    private final NodeName self;
    private Set<NodeName> voters;
    private final LeaseClaims claims;
    private final Optional<LeaseVoter> voter;
    private final Map<NodeName, Life> lives = new HashMap<>();
    private final Map<NodeName, Word> words = new HashMap<>();

    private Optional<Death> death = Optional.empty();
    private boolean curious;
    private boolean waiting;

    /** A voter's newest word of all that it knows. */
    private record Word(ListNumber list, LeaseAnswer.Told told) {}

    /** The present life of another member, and when it was first heard of. */
    private record Life(long number, Moment since) {}

    private record Death(NodeName node, long life, Moment asked) {}

    /**
     * @param self this member
     * @param members all members, in the same order on each of them
     * @param voters the three that vote
     * @param life the run of this process: wall clock at its start in milliseconds
     * @param started the same on the monotonic clock
     * @param longest the longest lease that this member's voter ever gave, by its disk
     */
    public LeaseMember(
            NodeName self,
            List<NodeName> members,
            Set<NodeName> voters,
            long life,
            Moment started,
            Duration longest) {
        this(self, members, voters, life, started, longest, LeaseRules.STANDARD);
    }

    /** For tests that break a rule. */
    LeaseMember(
            NodeName self,
            List<NodeName> members,
            Set<NodeName> voters,
            long life,
            Moment started,
            Duration longest,
            LeaseRules rules) {
        this.self = self;
        this.voters = Set.copyOf(voters);
        this.claims = new LeaseClaims(self, voters.size(), members.indexOf(self), life, rules);
        this.voter =
                voters.contains(self)
                        ? Optional.of(new LeaseVoter(self, voters, life, started, longest, rules))
                        : Optional.empty();
    }

    /** Sets which votes make a lease from now on. Rights that were counted already stay. */
    public void use(LeaseQuorum quorum) {
        claims.use(quorum);
    }

    /** Counts these two or three voters from now on. Rights that were counted already stay. */
    public void useVoters(Set<NodeName> next) {
        voters = Set.copyOf(next);
        words.keySet().retainAll(next);
        claims.useVoters(next);
    }

    /** Returns which votes make a lease. */
    public LeaseQuorum quorum() {
        return claims.quorum();
    }

    /** Ends the chosen claims and leases. They stay in the list until they are released. */
    public void revoke(Predicate<InstanceName> chosen) {
        claims.all()
                .forEach(
                        (instance, claim) -> {
                            if (chosen.test(instance)) {
                                claim.revoke();
                            }
                        });
    }

    /** Summarises the leases of a voter that forms a pair with {@code peer}. */
    public LeaseSummary summary(NodeName peer, Moment now) {
        Collection<LeaseClaim> all = claims.all().values();
        return new LeaseSummary(
                all.stream().anyMatch(LeaseClaim::wasHeld),
                all.stream().allMatch(claim -> claim.isBacked(now)),
                isAnsweredBy(peer),
                voter.orElseThrow().givenTo(peer, now),
                all.stream()
                        .flatMap(claim -> claim.until().stream())
                        .filter(end -> end.isAfter(now))
                        .map(end -> end.since(now))
                        .min(Comparator.naturalOrder()));
    }

    /** Returns this member's voter, if it has one. */
    public Optional<LeaseVoter> voter() {
        return voter;
    }

    /**
     * Claims an instance, or renews it, by the next list. A claim is given up by itself after a
     * quarter of a second, and begun again only by another call.
     *
     * @param length of the lease
     * @return false: the last claim was in vain, and it is too soon for another; or the quorum
     *     allows none
     */
    public boolean claim(InstanceName instance, Epoch epoch, Duration length, Moment now) {
        claims.look(instance, now);
        boolean barred = claims.quorum() == LeaseQuorum.RENEWALS_ONLY && !lists(instance);
        if (barred || claims.restsUntil(instance, now).isPresent()) {
            return false;
        }
        claims.claim(instance, epoch, length, now);
        return true;
    }

    /**
     * Prepares for the guard to renew a lease until {@code until}.
     *
     * @return what the guard asks the other voters for; empty if this node lacks its own vote
     */
    public Optional<LeaseRenewal.Entry> delegate(InstanceName instance, Moment until, Moment now) {
        Optional<LeaseClaim> held = claims.of(instance).filter(claim -> claim.until().isPresent());
        if (held.isEmpty() || voter.isEmpty()) {
            return Optional.empty();
        }
        LeaseClaim claim = held.get();
        Moment end = until.plus(claim.length);
        if (!voter.get().reserve(instance, end, now)) {
            return Optional.empty();
        }
        claim.delegatedUntil = Moment.later(claim.delegatedUntil, end);
        return claim.first.map(first -> new LeaseRenewal.Entry(first, claim.length));
    }

    /**
     * Has the voters asked what they know, with each list for as long as {@link #awaits} says.
     *
     * @return the next list's number
     */
    ListNumber ask() {
        curious = true;
        claims.hurry();
        return claims.next();
    }

    /**
     * Says what this node waits for: lists are repeated until it has come.
     *
     * @param word that the voters tell what they know
     * @param votes that they answer a claim or a renewal
     */
    public void awaits(boolean word, boolean votes) {
        curious = word;
        waiting = votes;
    }

    /** Returns whether a voter gives its votes to this member's lists, as far as is known. */
    public boolean isAnsweredBy(NodeName other) {
        return claims.isAnsweredBy(other);
    }

    /** Returns the lease of another node whose renewals this member's own voter hears. */
    Optional<Lease> renewed(InstanceName instance, Moment now) {
        return voter.flatMap(own -> own.vote(instance))
                .filter(vote -> vote.holder().isPresent() && vote.until().isAfter(now))
                .filter(vote -> !vote.isOf(self))
                .filter(vote -> death.filter(dead -> vote.isOf(dead.node())).isEmpty())
                .map(vote -> new Lease(vote.holder(), vote.epoch(), vote.until().since(now)));
    }

    /**
     * Returns the lease by what the voters told at this list or later: it lasts until a majority of
     * their votes is free. Empty if no majority has told.
     */
    Optional<Lease> told(InstanceName instance, ListNumber list) {
        if (claims.quorum() == LeaseQuorum.RENEWALS_ONLY) {
            return Optional.empty();
        }
        if (claims.quorum() == LeaseQuorum.OWN_VOTE) {
            return Optional.ofNullable(words.get(self))
                    .filter(word -> !list.isAfter(word.list()))
                    .map(word -> said(word, instance));
        }
        List<Lease> said =
                words.values().stream()
                        .filter(word -> !list.isAfter(word.list()))
                        .map(word -> said(word, instance))
                        .sorted(Comparator.comparing(Lease::left))
                        .toList();
        int majority = LeaseRules.STANDARD.majority(voters.size());
        if (said.size() < majority) {
            return Optional.empty();
        }
        if (!said.get(majority - 1).isFree()) {
            return Optional.of(said.get(majority - 1));
        }
        // Of one tenure, that it was released is later news than that it ran out.
        return said.stream()
                .filter(Lease::isFree)
                .max(
                        Comparator.comparing(Lease::epoch)
                                .thenComparing(lease -> lease.holder().isEmpty()));
    }

    private Lease said(Word word, InstanceName instance) {
        LeaseAnswer.Vote vote = word.told().votes().get(instance);
        if (vote == null) {
            return Lease.NONE;
        }

        boolean own = vote.holder().filter(self::equals).isPresent();
        return new Lease(vote.holder(), vote.epoch(), own ? Duration.ZERO : vote.left());
    }

    /**
     * Gives an instance back. Everything of it must have stopped on this node, for another may
     * serve it as soon as the next list has arrived.
     */
    public void release(InstanceName instance) {
        claims.release(instance);
    }

    /**
     * Asks for no more time for an instance that this node holds, since who held it has long not
     * said that it goes on. It stays in the list until it is released.
     */
    void lapse(InstanceName instance) {
        claims.of(instance).ifPresent(LeaseClaim::lapse);
    }

    /** Returns whether a proof of this node's death has ended its right to this instance. */
    boolean isTakenBack(InstanceName instance) {
        return claims.of(instance).filter(LeaseClaim::isTakenBack).isPresent();
    }

    /** Returns whether this instance is in the list, held or not. */
    public boolean lists(InstanceName instance) {
        return claims.of(instance).isPresent();
    }

    /**
     * Returns until when this node may serve; empty: it may not. Never earlier than said before,
     * but for a right that was left to lapse or was taken by proof.
     */
    public Optional<Moment> heldUntil(InstanceName instance, Moment now) {
        return claims.of(instance).flatMap(LeaseClaim::until).filter(until -> until.isAfter(now));
    }

    /** Returns when this instance may be claimed again after a claim in vain; empty: now. */
    public Optional<Moment> restsUntil(InstanceName instance, Moment now) {
        return claims.restsUntil(instance, now);
    }

    /** Returns who had the votes that the last claim did not get, as long as that may be so. */
    public Optional<LeaseAnswer.Refused> refused(InstanceName instance, Moment now) {
        return claims.refused(instance, now);
    }

    /**
     * Takes note that a node's process is gone and that its guard has stopped everything. Voters
     * are told with the next list.
     *
     * @param asked a moment before the proof was begun
     */
    public void proven(NodeName dead, Moment asked) {
        Life known = lives.get(dead);
        if (known != null) {
            // A life that was first heard of since then may have begun after the proof.
            long over = known.since().isAfter(asked) ? known.number() - 1 : known.number();
            death = Optional.of(new Death(dead, over, asked));
            claims.hurry();
        }
    }

    /** Takes note that a member is heard again: lists are repeated until it answers. */
    public void lives(NodeName node) {
        claims.awaitAnswerOf(node);
        death = death.filter(d -> !d.node().equals(node));
    }

    /** Returns when {@link #list} is to be called next; empty: nothing needs to be said. */
    public Optional<Moment> due(Moment now) {
        claims.look(now);
        Optional<Moment> list = claims.due(now, waiting || asks(now));
        Optional<Moment> givesUp = claims.givesUp();
        return list.isPresent() && givesUp.isPresent()
                ? Optional.of(Moment.earlier(list.get(), givesUp.get()))
                : list.or(() -> givesUp);
    }

    private boolean asks(Moment now) {
        return curious || voter.filter(own -> own.asks(now)).isPresent();
    }

    /**
     * Makes the next list, for all voters but this member's own, which takes it at once.
     *
     * @param before a moment that was taken before anything was waited for
     * @param now the present moment
     */
    public LeaseList list(Moment before, Moment now) {
        claims.look(now);
        Optional<LeaseList.Proof> proof =
                death.map(d -> new LeaseList.Proof(d.node(), d.life(), now.since(d.asked())));
        LeaseList list = claims.list(before, proof, asks(now));
        voter.ifPresent(own -> answered(own.take(list, now), now));
        return list;
    }

    /** Takes the list of another node, for this member's voter. */
    public LeaseAnswer take(LeaseList list, Moment now) {
        LeaseAnswer answer = voter.orElseThrow().take(list, now);
        noteLives(answer.lives(), now);
        if (answer.verdict() == LeaseAnswer.Verdict.TAKEN) {
            claims.heard(list);
        }
        return answer;
    }

    /** Takes the answer of a voter. */
    public void answered(LeaseAnswer answer, Moment now) {
        if (!voters.contains(answer.voter())) {
            return;
        }
        claims.answered(answer, now);
        answer.told()
                .map(told -> new Word(answer.list(), told))
                .ifPresent(
                        word ->
                                words.merge(
                                        answer.voter(),
                                        word,
                                        (had, next) ->
                                                next.list().isAfter(had.list()) ? next : had));
        noteLives(answer.lives(), now);
        voter.ifPresent(
                own -> {
                    own.liveAs(claims.life());
                    own.hear(answer, now);
                });
    }

    private void noteLives(Map<NodeName, Long> told, Moment now) {
        told.forEach(
                (node, life) -> {
                    Life known = lives.get(node);
                    if (known == null || life > known.number()) {
                        lives.put(node, new Life(life, now));
                    }
                });
    }
}
