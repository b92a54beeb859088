package io.understudy.ejb.aaa.selfservice;

import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.UserTable;
import io.understudy.access.account.LoginThrottle;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The rate limits of self-service on this node. They treat unknown and existing names alike. */
final class SelfServiceLimits {
    private static final int FREE_FAILURES_OF_NAME = 5;

    /** Many users may share one address. */
    private static final int FREE_FAILURES_OF_ADDRESS = 30;

    private static final int FREE_REQUESTS_OF_USER = 100;

    /** Leaves request threads and one of the four database connections to the administrators. */
    private static final int MAX_CONCURRENT = 3;

    /** Every wrong password takes this long, whatever hash the user has, if any. */
    private static final Duration FAILURE_TIME = Duration.ofSeconds(1);

    private final LoginThrottle names = new LoginThrottle(FREE_FAILURES_OF_NAME, System::nanoTime);
    private final LoginThrottle addresses =
            new LoginThrottle(FREE_FAILURES_OF_ADDRESS, System::nanoTime);
    private final LoginThrottle requests =
            new LoginThrottle(FREE_REQUESTS_OF_USER, System::nanoTime);
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT);

    interface Work<T> {
        T run() throws RefusedException, ServiceException;
    }

    /** Runs work if a slot is free. */
    <T> T run(Work<T> work) throws RefusedException, ServiceException {
        if (!slots.tryAcquire()) {
            throw tooMany(FAILURE_TIME);
        }
        try {
            return work.run();
        } finally {
            slots.release();
        }
    }

    /** Counts a request of an authenticated user. */
    void countRequest(String user) throws RefusedException {
        require(requests.attempt(user));
    }

    /** Runs a password check, whose result is empty for a wrong name or password. */
    <T> T authenticate(String name, String address, Work<Optional<T>> check)
            throws RefusedException, ServiceException {
        String user = UserTable.key(Policy.person(name));
        String network = LoginThrottle.network(address);
        require(addresses.attempt(network));
        require(names.attempt(user));
        long end = System.nanoTime() + FAILURE_TIME.toNanos();
        Optional<T> found;
        try {
            found = check.run();
        } catch (ServiceException unchecked) {
            withdraw(user, network);
            throw unchecked;
        }
        if (found.isEmpty()) {
            waitUntil(end);
            throw new RefusedException(
                    ErrorCode.WRONG_PASSWORD,
                    Phrase.of("name-or-password-wrong"),
                    Phrase.of("selfservice-ask-for-help"));
        }
        withdraw(user, network);
        return found.get();
    }

    /** Takes back this attempt only: a user's own sign-in must not clear guesses at others. */
    private void withdraw(String user, String network) {
        names.withdraw(user);
        addresses.withdraw(network);
    }

    private static void waitUntil(long end) {
        try {
            TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void require(Duration wait) throws RefusedException {
        if (!wait.isZero()) {
            throw tooMany(wait);
        }
    }

    private static RefusedException tooMany(Duration wait) {
        return new RefusedException(
                ErrorCode.TOO_MANY_ATTEMPTS,
                Phrase.of("selfservice-too-many"),
                Phrase.of("try-again-in-s", wait.toSeconds() + 1));
    }
}
