package io.understudy.core.lease;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A node's leases as its recovery asks for them: read one, hold one, release one. No call blocks,
 * and each is answered within {@link #LIMIT}; an instance has one open call at most. Pure like
 * {@link LeaseMember}, and under the same lock.
 */
public final class Leases {

    /** A call that two voters have not answered by then has no majority. */
    static final Duration LIMIT = Duration.ofSeconds(1);

    /** Where two voters say that a lease is not free, the third is waited for so long. */
    private static final Duration THIRD = Duration.ofMillis(30);

    private final LeaseMember member;
    private final Map<InstanceName, Wish> wishes = new HashMap<>();
    private final List<Question> questions = new ArrayList<>();

    /** The moments until which the recovery counts on a lease at most, by what it asked last. */
    private final Map<InstanceName, Moment> ends = new HashMap<>();

    /** A claim or renewal that has no outcome yet. */
    private static final class Wish {
        final Epoch epoch;
        final Duration length;

        final Moment asked;
        final CompletableFuture<LeaseOutcome> answer = new CompletableFuture<>();
        boolean listed;

        Wish(Epoch epoch, Duration length, Moment asked) {
            this.epoch = epoch;
            this.length = length;

            this.asked = asked;
        }
    }

    /** A read that waits for the answers to a list, or to a later one. */
    private record Question(
            InstanceName instance,
            ListNumber list,
            Moment asked,
            CompletableFuture<Optional<Lease>> answer) {}

    public Leases(LeaseMember member) {
        this.member = member;
    }

    /**
     * Reads a lease. While this member's own voter hears the holder renew, nobody is asked.
     * Otherwise the voters are, so that a node that is cut off from the holder alone learns that it
     * lives, and one that hears nobody claims nothing.
     *
     * @return empty if two voters do not answer
     */
    public CompletionStage<Optional<Lease>> read(InstanceName instance, Moment now) {
        Optional<Lease> heard = member.renewed(instance, now);
        if (heard.isPresent()) {
            return CompletableFuture.completedFuture(heard);
        }
        Question question = new Question(instance, member.ask(), now, new CompletableFuture<>());
        questions.add(question);
        return question.answer();
    }

    /**
     * Claims a lease, or renews it, by the next list.
     *
     * @param length for how long each voter is to give its vote
     */
    public CompletionStage<LeaseOutcome> hold(
            InstanceName instance, Epoch epoch, Duration length, Moment now) {
        if (member.isTakenBack(instance)) {
            return CompletableFuture.completedFuture(LeaseOutcome.REFUSED);
        }
        Wish wish = new Wish(epoch, length, now);
        wishes.put(instance, wish);
        wish.listed = list(instance, wish, now);
        return wish.answer;
    }

    /**
     * Gives a lease back, or a claim up. Everything of the instance must have stopped on this node,
     * for another may serve it as soon as the next list has arrived.
     */
    public void release(InstanceName instance) {
        ends.remove(instance);
        member.release(instance);
        Optional.ofNullable(wishes.remove(instance))
                .ifPresent(wish -> wish.answer.complete(LeaseOutcome.REFUSED));
    }

    /** Answers what can be answered; to be called after each list, each answer, and when due. */
    public void look(Moment now) {
        List<Runnable> answers = new ArrayList<>();
        ends.entrySet().removeIf(end -> isForgotten(end.getKey(), end.getValue(), now));
        questions.removeIf(question -> isAnswered(question, now, answers));

        wishes.entrySet()
                .removeIf(each -> isAnswered(each.getKey(), each.getValue(), now, answers));
        member.awaits(!questions.isEmpty(), !wishes.isEmpty());
        // Afterwards, as a caller that is answered may call again at once.
        answers.forEach(Runnable::run);
    }

    /** Each list renews all that is in it, but not for an instance whose recovery stands still. */
    private boolean isForgotten(InstanceName instance, Moment end, Moment now) {
        boolean forgotten = !now.isBefore(end);
        if (forgotten) {
            member.lapse(instance);
        }
        return forgotten;
    }

    private boolean isAnswered(Question question, Moment now, List<Runnable> answers) {
        Duration waited = now.since(question.asked());
        Optional<Lease> told = member.told(question.instance(), question.list());
        boolean answered =
                told.isEmpty()
                        ? waited.compareTo(LIMIT) >= 0
                        : told.get().isFree() || waited.compareTo(THIRD) >= 0;
        return answered && answers.add(() -> question.answer().complete(told));
    }

    private boolean isAnswered(
            InstanceName instance, Wish wish, Moment now, List<Runnable> answers) {
        Optional<LeaseOutcome> outcome = outcome(instance, wish, now);
        outcome.ifPresent(found -> answers.add(() -> wish.answer.complete(found)));
        return outcome.isPresent();
    }

    private Optional<LeaseOutcome> outcome(InstanceName instance, Wish wish, Moment now) {
        Moment wanted = wish.asked.plus(right(wish.length));
        if (!wish.listed) {
            wish.listed = list(instance, wish, now);
        } else if (member.heldUntil(instance, now).filter(u -> !u.isBefore(wanted)).isPresent()) {
            return Optional.of(LeaseOutcome.GIVEN);
        } else if (member.isTakenBack(instance)) {
            return Optional.of(LeaseOutcome.REFUSED);
        } else if (!member.lists(instance)) {
            boolean another =
                    member.refused(instance, now).flatMap(LeaseAnswer.Refused::holder).isPresent();
            return Optional.of(another ? LeaseOutcome.REFUSED : LeaseOutcome.UNANSWERED);
        }
        boolean late = !now.isBefore(wish.asked.plus(LIMIT));
        return late ? Optional.of(LeaseOutcome.UNANSWERED) : Optional.empty();
    }

    private boolean list(InstanceName instance, Wish wish, Moment now) {
        boolean listed = member.claim(instance, wish.epoch, wish.length, now);
        if (listed) {
            ends.put(instance, now.plus(wish.length));
        }
        return listed;
    }

    /** Returns when {@link #look} is to be called next, if nothing else happens before. */
    public Optional<Moment> due(Moment now) {
        List<Moment> all = new ArrayList<>();
        for (Question question : questions) {
            Moment third = question.asked().plus(THIRD);
            all.add(now.isBefore(third) ? third : question.asked().plus(LIMIT));
        }
        wishes.forEach(
                (instance, wish) -> {
                    all.add(wish.asked.plus(LIMIT));
                    if (!wish.listed) {
                        member.restsUntil(instance, now).ifPresent(all::add);
                    }
                });
        return all.isEmpty() ? Optional.empty() : Optional.of(Collections.min(all));
    }

    /** Returns for how long a holder may serve by a lease of this length. */
    public static Duration right(Duration length) {
        return LeaseRules.STANDARD.right(length);
    }
}
