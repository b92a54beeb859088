package io.understudy.devices.visit;

import io.understudy.devices.push.PushLimits;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.push.PushWatch.LoginSight;
import io.understudy.devices.speak.DeviceTroubleException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Logins of made-up users, which a device asks the servers for: the only proof that both ends share
 * a secret. A server that was down before the push does not stop it, as the other one is needed
 * then most of all.
 */
final class TestLogins {

    private static final long MILLIS_BETWEEN_LOOKS = 500;

    private final String device;
    private final List<String> servers;
    private final DeviceVisit visit;
    private final LoginSight sight;
    private final PushLimits limits;
    private final Executor blocking;
    private final Supplier<String> madeUpWords;
    private final Set<String> down = new HashSet<>();
    private boolean isTested;
    private boolean isAnswered;

    private enum Result {
        PASSED,
        /** Neither answered nor logged. */
        NOT_ARRIVED,
        /** Logged, but the device accepted no answer. */
        ANSWER_LOST,
        /** Answered, but not logged by that server. */
        NOT_LOGGED
    }

    TestLogins(
            String device,
            List<String> servers,
            DeviceVisit visit,
            LoginSight sight,
            PushLimits limits,
            Executor blocking,
            Supplier<String> madeUpWords) {
        this.device = device;
        this.servers = servers;
        this.visit = visit;
        this.sight = sight;
        this.limits = limits;
        this.blocking = blocking;
        this.madeUpWords = madeUpWords;
    }

    /**
     * Tries the servers that the device asks already.
     *
     * @return whether one of them has seen a login and the device did not take its answer: they
     *     share another secret
     */
    CompletableFuture<Boolean> findWrongSecret(List<String> known) {
        CompletableFuture<Boolean> wrong = CompletableFuture.completedFuture(false);
        for (String server : known) {
            wrong =
                    wrong.thenCompose(
                            before -> isSecretWrong(server).thenApply(now -> before || now));
        }
        return wrong;
    }

    private CompletableFuture<Boolean> isSecretWrong(String server) {
        String user = madeUpName();
        return visit.askForLogin(user, madeUpWords.get(), server)
                .thenCompose(
                        answer ->
                                answer == LoginAnswer.UNANSWERED
                                        ? isSeen(user, List.of(server))
                                                .thenApply(
                                                        seen -> {
                                                            if (!seen) {
                                                                down.add(server);
                                                            }
                                                            return seen;
                                                        })
                                        : CompletableFuture.completedFuture(false));
    }

    private String madeUpName() {
        return "understudy-" + madeUpWords.get();
    }

    private CompletableFuture<Boolean> isSeen(String user, List<String> where) {
        return Conversation.run(
                blocking,
                () -> where.stream().anyMatch(server -> sight.arrived(user, device, server)));
    }

    /** Tries each server; fails if one does not answer that is new or has answered before. */
    CompletableFuture<Void> demandAnswers() {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (String server : servers) {
            all = all.thenCompose(done -> demandAnswer(server));
        }
        return all.thenCompose(
                done ->
                        isTested && !isAnswered
                                ? CompletableFuture.failedFuture(
                                        failure(Result.NOT_ARRIVED, servers.get(0)))
                                : CompletableFuture.completedFuture(null));
    }

    /**
     * A server that ignored the request may not have loaded the new client yet, so it gets another.
     */
    private CompletableFuture<Void> demandAnswer(String server) {
        return test(server)
                .thenCompose(
                        result ->
                                result == Result.NOT_ARRIVED && !down.contains(server)
                                        ? pause(limits.testLogin().toMillis() / 5)
                                                .thenCompose(waited -> test(server))
                                        : CompletableFuture.completedFuture(result))
                .thenCompose(
                        result ->
                                result == Result.PASSED || down.contains(server)
                                        ? CompletableFuture.completedFuture(null)
                                        : CompletableFuture.failedFuture(failure(result, server)));
    }

    private CompletableFuture<Result> test(String server) {
        String user = madeUpName();
        return visit.askForLogin(user, madeUpWords.get(), server)
                .thenCompose(
                        answer -> {
                            isTested |= answer != LoginAnswer.NO_COMMAND;
                            return switch (answer) {
                                case NO_COMMAND -> CompletableFuture.completedFuture(Result.PASSED);
                                case UNANSWERED ->
                                        isSeen(user, List.of(server))
                                                .thenApply(
                                                        seen ->
                                                                seen
                                                                        ? Result.ANSWER_LOST
                                                                        : Result.NOT_ARRIVED);
                                case ANSWERED -> confirm(user, List.of(server));
                                case ANSWERED_BY_ONE -> confirm(user, servers);
                            };
                        });
    }

    private CompletableFuture<Result> confirm(String user, List<String> where) {
        return awaitSeen(user, where, System.nanoTime() + limits.testLogin().toNanos())
                .thenApply(seen -> seen ? Result.PASSED : Result.NOT_LOGGED);
    }

    private CompletableFuture<Void> pause(long millis) {
        return CompletableFuture.runAsync(
                () -> {},
                CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, blocking));
    }

    private CompletableFuture<Boolean> awaitSeen(String user, List<String> where, long until) {
        return isSeen(user, where)
                .thenCompose(
                        seen -> {
                            isAnswered |= seen;
                            if (seen || System.nanoTime() > until) {
                                return CompletableFuture.completedFuture(seen);
                            }
                            return pause(MILLIS_BETWEEN_LOOKS)
                                    .thenCompose(waited -> awaitSeen(user, where, until));
                        });
    }

    private DeviceTroubleException failure(Result result, String server) {
        String words =
                switch (result) {
                    case ANSWER_LOST ->
                            "The test login of %s arrived at %s, but the device accepted no answer."
                                    + " Check the shared secret and the route back to the device.";
                    case NOT_LOGGED ->
                            "The test login of %s was answered, but did not arrive in the authentication log of %s."
                                    + " Check that no other RADIUS server answers for that address.";
                    case NOT_ARRIVED, PASSED ->
                            "The test login of %s did not arrive at %s. Check that the server runs, that it knows"
                                    + " the device's address and secret, and that nothing between them drops RADIUS.";
                };
        return DeviceTroubleException.of(
                result == Result.ANSWER_LOST ? Cause.NO_TEST_ANSWER : Cause.NO_TEST_LOGIN,
                words.formatted(device, server),
                "server",
                server);
    }
}
