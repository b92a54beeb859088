package io.understudy.cluster.register;

import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.PeerResponse;
import io.understudy.cluster.register.RegisterState.Stored;
import io.understudy.core.ledger.NoQuorumException;
import io.understudy.core.node.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Collects the voters' answers to one question until the outcome is certain or time is up. */
final class Round {

    private final String question;
    private final List<NodeName> voters;
    private final Duration limit;
    private final Predicate<Answers> enough;
    private final Predicate<Stored> credible;
    private final Executor threads;
    private final Map<NodeName, PeerResponse<RegisterCall.Answer>> answers = new TreeMap<>();
    private final Map<NodeName, String> failures = new TreeMap<>();
    private final CompletableFuture<Answers> result = new CompletableFuture<>();
    private boolean over;

    /**
     * @param question for messages
     * @param enough whether the answers so far settle it
     * @param credible whether a witness's value counts although no node has answered with it
     * @param threads where the result completes
     */
    Round(
            String question,
            List<NodeName> voters,
            Duration limit,
            Predicate<Answers> enough,
            Predicate<Stored> credible,
            Executor threads) {
        this.credible = credible;
        this.question = question;
        this.voters = voters;
        this.limit = limit;
        this.enough = enough;
        this.threads = threads;
        CompletableFuture.delayedExecutor(limit.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(this::expire);
    }

    /** Completes with at least a majority of answers, or {@link NoQuorumException}. */
    CompletionStage<Answers> result() {
        return result;
    }

    synchronized void take(
            NodeName voter, PeerResponse<RegisterCall.Answer> answer, Throwable error) {
        if (over) {
            return;
        }
        if (error == null && answer.body() != null) {
            answers.put(voter, answer);
        } else {
            failures.put(voter, reason(error));
        }
        boolean all = answers.size() + failures.size() == voters.size();
        boolean hopeless = voters.size() - failures.size() < majority();
        if (all || hopeless || enough.test(counted())) {
            end();
        }
    }

    synchronized void expire() {
        if (!over) {
            for (NodeName voter : voters) {
                if (!answers.containsKey(voter)) {
                    failures.putIfAbsent(voter, "no answer in time");
                }
            }
            end();
        }
    }

    /** Leaves out a witness whose value would prevail without any node vouching for it. */
    private Answers counted() {
        Map<NodeName, RegisterCall.Answer> counted = new TreeMap<>();
        answers.forEach(
                (voter, answer) -> {
                    if (answer.fromNode()) {
                        counted.put(voter, answer.body());
                    }
                });
        Stored ofNodes = new Answers(counted, majority()).newest();
        answers.forEach(
                (voter, answer) -> {
                    Stored stored = answer.body().state().stored();
                    if (!answer.fromNode()
                            && (stored == null
                                    || stored.addsNothingTo(ofNodes)
                                    || credible.test(stored))) {
                        counted.put(voter, answer.body());
                    }
                });
        return new Answers(Map.copyOf(counted), majority());
    }

    private int majority() {
        return voters.size() / 2 + 1;
    }

    private void end() {
        over = true;
        Answers collected = counted();
        answers.keySet().stream()
                .filter(voter -> !collected.byVoter().containsKey(voter))
                .forEach(
                        voter ->
                                failures.put(
                                        voter,
                                        "its value is not signed by a node; start the other node"));
        String why = failures.toString();
        Runnable complete =
                () -> {
                    if (collected.byVoter().size() >= majority()) {
                        result.complete(collected);
                    } else {
                        result.completeExceptionally(
                                new NoQuorumException(
                                        "Only %d of %d members answered %s within %d ms: %s"
                                                .formatted(
                                                        collected.byVoter().size(),
                                                        voters.size(),
                                                        question,
                                                        limit.toMillis(),
                                                        why)));
                    }
                };
        try {
            threads.execute(complete);
        } catch (RejectedExecutionException e) {
            complete.run();
        }
    }

    private static String reason(Throwable error) {
        Throwable cause = PeerException.unwrapped(error);
        return cause == null ? "an empty answer" : String.valueOf(cause.getMessage());
    }
}
