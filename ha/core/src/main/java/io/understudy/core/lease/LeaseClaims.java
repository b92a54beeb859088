package io.understudy.core.lease;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.LeaseAnswer.Refused;
import io.understudy.core.lease.LeaseAnswer.Verdict;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A node's claims and leases: its list, the votes that it has for each entry, and until when it may
 * serve by them. Pure; not for several threads at once.
 */
final class LeaseClaims {

    /**
     * A claim that was refused somewhere, and has not enough votes, is given up after this long.
     */
    private static final Duration LIMIT = Duration.ofMillis(250);

    /** The same while no voter refuses: it may only be slow, and stands in nobody's way. */
    private static final Duration PATIENCE = Duration.ofMillis(1_000);

    /** A list is repeated so often while a voter has not taken its last change. */
    private static final Duration CALM = Duration.ofMillis(400);

    /** The same while answers are waited for: a list or its answer may be lost. */
    private static final Duration AGAIN = Duration.ofMillis(50);

    /** For each further entry the next list waits so much longer. */
    private static final long PER_ENTRY_NANOS = 200_000;

    /** Longer lists wait no longer: a lease has to be renewed in time. */
    private static final int LONG_LIST = 256;

    /** Answers to lists before the last so many are not waited for. */
    private static final int REMEMBERED = 64;

    private final NodeName self;
    private int voters;
    private final int place;
    private final LeaseRules rules;
    private final Map<InstanceName, LeaseClaim> claims = new HashMap<>();
    private final Map<InstanceName, Rest> rests = new HashMap<>();
    private final Map<NodeName, ListNumber> answered = new HashMap<>();
    private final LinkedHashMap<ListNumber, Sent> sent =
            new LinkedHashMap<>() {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<ListNumber, Sent> eldest) {
                    return size() > REMEMBERED;
                }
            };
    private ListNumber last;
    private ListNumber changedBy;
    private boolean changed = true;
    private boolean hurried;
    private LeaseQuorum quorum = LeaseQuorum.MAJORITY;

    /** Of so many votes a voter told when it was last asked. */
    private int told;

    private Optional<Moment> renewing = Optional.empty();
    private Optional<Moment> listed = Optional.empty();

    private record Sent(Moment before, LeaseList list) {}

    /** A node that claims in vain does not claim again before this moment. */
    private record Rest(Moment least, Moment until, Optional<Refused> refused) {}

    /**
     * @param voters how many there are
     * @param place of this node among all members: no two rest for the same time
     * @param life of this process
     */
    LeaseClaims(NodeName self, int voters, int place, long life, LeaseRules rules) {
        this.self = Objects.requireNonNull(self, "self");
        this.voters = voters;
        this.place = place;
        this.rules = rules;
        this.last = new ListNumber(life, 0);
        this.changedBy = last;
    }

    LeaseQuorum quorum() {
        return quorum;
    }

    /** Existing claims keep their majority: it is two, of two voters as of three. */
    void useVoters(Set<NodeName> next) {
        voters = next.size();
        answered.keySet().retainAll(next);
        claims.values().forEach(claim -> claim.keepVotesOf(next));
        hurry();
    }

    void use(LeaseQuorum next) {
        quorum = next;
        hurry();
    }

    Map<InstanceName, LeaseClaim> all() {
        return Collections.unmodifiableMap(claims);
    }

    long life() {
        return last.life();
    }

    /** Takes a higher number for this life: others know lists of a later one. */
    void liveAs(long life) {
        if (life > last.life()) {
            last = new ListNumber(life, last.number());
            changed = true;
        }
    }

    /** Returns when this instance may be claimed again; empty: now. */
    Optional<Moment> restsUntil(InstanceName instance, Moment now) {
        return Optional.ofNullable(rests.get(instance))
                .map(Rest::until)
                .filter(until -> until.isAfter(now));
    }

    /** Returns who had the vote that a claim in vain did not get, for as long as that may last. */
    Optional<Refused> refused(InstanceName instance, Moment now) {
        return restsUntil(instance, now).flatMap(until -> rests.get(instance).refused());
    }

    /** Puts an instance into the list, or changes what is asked for it there. */
    void claim(InstanceName instance, Epoch epoch, Duration length, Moment now) {
        LeaseClaim claim = claims.get(instance);
        if (claim == null || claim.isOver()) {
            Moment delegated = claim == null ? now : claim.delegatedUntil;
            claim = new LeaseClaim(rules, voters, now);
            claim.delegatedUntil = delegated;
            claims.put(instance, claim);
            rests.remove(instance);
            changed = true;
        }
        claim.epoch = epoch;
        claim.length = length;
        renewing = renewing.or(() -> Optional.of(now));
    }

    /** Returns the number that the next list will have. */
    ListNumber next() {
        return new ListNumber(last.life(), last.number() + 1);
    }

    /** Has the next list made soon, for an answer that is waited for. */
    void hurry() {
        hurried = true;
    }

    /** Takes an instance out of the list, after everything of it has stopped here. */
    void release(InstanceName instance) {
        changed |= claims.remove(instance) != null;
    }

    Optional<LeaseClaim> of(InstanceName instance) {
        return Optional.ofNullable(claims.get(instance));
    }

    /** Notes whose time is over, and gives up what has waited for votes long enough. */
    void look(Moment now) {
        claims.entrySet().removeIf(each -> isGivenUp(each.getKey(), each.getValue(), now));
        rests.values().removeIf(rest -> !rest.until().isAfter(now));
    }

    /** The same of one instance: each is renewed by a call of its own. */
    void look(InstanceName instance, Moment now) {
        claims.computeIfPresent(
                instance, (name, claim) -> isGivenUp(name, claim, now) ? null : claim);
    }

    private boolean isGivenUp(InstanceName instance, LeaseClaim claim, Moment now) {
        claim.look(now);
        boolean inVain = claim.until().isEmpty() && !claim.isOver() && !now.isBefore(endOf(claim));
        if (inVain) {
            changed = true;
            rests.put(instance, restAfter(claim, now));
        }
        return inVain;
    }

    private Moment endOf(LeaseClaim claim) {
        Moment end = claim.begun.plus(claim.refused().isPresent() ? LIMIT : PATIENCE);
        return rules.keepsDelegatedClaim() ? Moment.later(end, claim.delegatedUntil) : end;
    }

    private Rest restAfter(LeaseClaim claim, Moment now) {
        Moment least = now.plus(rules.rest(place));
        Moment until = claim.freeAt().filter(free -> free.isAfter(least)).orElse(least);
        return new Rest(least, until, claim.refused());
    }

    /** Another node has told what it claims and holds: what is missing need not be waited for. */
    void heard(LeaseList list) {
        claims.forEach(
                (instance, claim) -> {
                    if (!list.entries().containsKey(instance)) {
                        claim.letGoBy(list.node());
                    }
                });
        rests.replaceAll(
                (instance, rest) ->
                        !list.entries().containsKey(instance)
                                        && rest.refused()
                                                .flatMap(Refused::holder)
                                                .filter(list.node()::equals)
                                                .isPresent()
                                ? new Rest(rest.least(), rest.least(), Optional.empty())
                                : rest);
    }

    /** Returns when the next list is due; empty: nothing needs to be said. */
    Optional<Moment> due(Moment now, boolean awaits) {
        if (listed.isEmpty()) {
            return Optional.of(now);
        }
        // A list costs each voter by its length: hundreds of instances must not keep them busy.
        int entries = Math.min(Math.max(claims.size(), told), LONG_LIST);
        Duration longer = Duration.ofNanos(PER_ENTRY_NANOS * Math.max(0, entries - 1));
        Moment soonest = listed.get().plus(longer);
        if (changed) {
            return Optional.of(soonest.isAfter(now) ? soonest : now);
        }
        if (hurried || renewing.isPresent()) {
            Moment gathered = (hurried ? listed : renewing).get().plus(LeaseMember.TOGETHER);
            return Optional.of(soonest.isAfter(gathered) ? soonest : gathered);
        }
        if (awaits) {
            return Optional.of(soonest.plus(longer).plus(AGAIN));
        }
        return isHeardByAll() ? Optional.empty() : Optional.of(listed.get().plus(CALM));
    }

    /** Returns whether a voter has taken a list since it was last heard anew or found starting. */
    boolean isAnsweredBy(NodeName voter) {
        return answered.containsKey(voter);
    }

    void awaitAnswerOf(NodeName voter) {
        answered.remove(voter);
        hurry();
    }

    /** Returns when a claim will have waited for long enough; empty: none waits. */
    Optional<Moment> givesUp() {
        Optional<Moment> first = Optional.empty();
        for (LeaseClaim claim : claims.values()) {
            if (claim.until().isEmpty() && !claim.isOver()) {
                Moment limit = endOf(claim);
                first = Optional.of(first.map(m -> Moment.earlier(m, limit)).orElse(limit));
            }
        }
        return first;
    }

    /** Returns whether every voter has taken the last change of the list. */
    private boolean isHeardByAll() {
        return answered.size() == voters
                && answered.values().stream().noneMatch(changedBy::isAfter);
    }

    /**
     * Makes the next list.
     *
     * @param before a moment that was taken before this call waited for anything
     */
    LeaseList list(Moment before, Optional<LeaseList.Proof> proof, boolean asks) {
        last = next();
        hurried = false;
        renewing = Optional.empty();
        if (changed) {
            changed = false;
            changedBy = last;
        }
        Map<InstanceName, LeaseList.Entry> entries = new HashMap<>();
        claims.forEach(
                (instance, claim) -> {
                    claim.first = claim.first.or(() -> Optional.of(last));
                    entries.put(instance, claim.entry());
                });
        LeaseList list = new LeaseList(self, last, entries, proof, asks);
        sent.put(last, new Sent(before, list));
        listed = Optional.of(before);
        return list;
    }

    /** Takes the answer to a list. */
    void answered(LeaseAnswer answer, Moment now) {
        look(now);
        answer.told().ifPresent(all -> told = all.votes().size());
        if (answer.newest().isAfter(last)) {
            liveAs(answer.newest().life() + 1);
        }
        long known = answer.lives().getOrDefault(self, 0L);
        if (known > last.life()) {
            // That was an earlier process, whose votes must not pass for those of this one.
            liveAs(known + 1);
        }
        Sent asked = sent.get(answer.list());
        if (answer.verdict() == Verdict.ENDED) {
            long over = answer.newest().life();
            claims.values().forEach(claim -> claim.takenBack(answer.voter(), over, now));
            look(now);
        } else if (answer.verdict() == Verdict.STARTING) {
            answered.remove(answer.voter());
        } else if (answer.verdict() == Verdict.TAKEN && asked != null) {
            answered.merge(answer.voter(), answer.list(), ListNumber::later);
            asked.list()
                    .entries()
                    .forEach((instance, entry) -> count(answer, asked, instance, entry, now));
        }
    }

    private void count(
            LeaseAnswer answer,
            Sent asked,
            InstanceName instance,
            LeaseList.Entry entry,
            Moment now) {
        LeaseClaim claim = claims.get(instance);
        boolean counts =
                claim != null
                        && !claim.isOver()
                        && !entry.length().isZero()
                        && claim.first
                                .filter(first -> rules.isOfClaim(answer.list(), first))
                                .isPresent();
        if (!counts) {
            return;
        }
        Refused refused = answer.refused().get(instance);
        if (refused != null) {
            claim.refuse(refused, now);
            return;
        }
        Moment until = rules.countedFrom(asked.before(), now).plus(rules.right(entry.length()));
        GivenVote vote =
                new GivenVote(answer.voter(), answer.life(), answer.lives(), answer.list(), until);
        if (quorum == LeaseQuorum.OWN_VOTE && answer.voter().equals(self)) {
            claim.addDeciding(vote);
        } else {
            claim.add(vote);
        }
    }
}
