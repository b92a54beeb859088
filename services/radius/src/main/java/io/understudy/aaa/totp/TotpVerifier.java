package io.understudy.aaa.totp;

import io.understudy.aaa.query.TransactionQueue;
import io.understudy.otp.OtpToken;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.SealedSecrets;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Verifies the codes of logins without blocking. A result is published after its commit. */
public final class TotpVerifier implements Closeable {
    private final TransactionQueue queue;
    private final TotpRepository tokens;

    public TotpVerifier(
            Supplier<PartDatabase> place, Optional<SealedSecrets> cipher, Duration deadline) {
        queue =
                new TransactionQueue(
                        "radius-totp",
                        new WritableCopy(place, TotpRepository.SCHEMA),
                        deadline,
                        "logins with a one-time code get no answer");
        tokens = new TotpRepository(cipher);
    }

    /**
     * Verifies a code.
     *
     * @param verdict converts the result of {@link TotpRepository#verify}
     * @return empty if the writable database does not answer in time
     */
    public <T> CompletableFuture<Optional<T>> verify(
            TotpRepository.Attempt attempt, Function<Optional<OtpToken.Result>, T> verdict) {
        return queue.submit(connection -> verdict.apply(tokens.verify(connection, attempt)));
    }

    /** As {@link #verify}, with {@link TotpRepository#verifyResponse}. */
    public <T> CompletableFuture<Optional<T>> verifyResponse(
            TotpRepository.Attempt attempt,
            Predicate<String> matches,
            Function<Optional<TotpRepository.Match>, T> verdict) {
        return queue.submit(
                connection -> verdict.apply(tokens.verifyResponse(connection, attempt, matches)));
    }

    /** Returns why its work in the database fails, if it does. */
    public Optional<ServiceFault> fault() {
        return queue.fault();
    }

    @Override
    public void close() {
        queue.close();
    }
}
