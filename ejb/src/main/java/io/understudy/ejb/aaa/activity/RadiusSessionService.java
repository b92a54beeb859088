package io.understudy.ejb.aaa.activity;

import io.understudy.aaa.change.ChangeAnswer;
import io.understudy.aaa.change.ChangeOutcome;
import io.understudy.aaa.change.SessionOrders;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.ServiceTransactions;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Lists, disconnects and changes sessions. A Disconnect or CoA request is queued in the database,
 * because it must be sent by the daemon that the NAS talks to, which may be on the other node.
 */
@Stateless
@Manages(BuiltInService.AAA)
public class RadiusSessionService {

    private static final Duration TIMEOUT = Duration.ofSeconds(9);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Inject private AccountingRepository sessions;
    @Inject private ServiceTransactions transactions;

    /**
     * Returns a page of open sessions.
     *
     * @param text part of a user name, a MAC or IP address, or a NAS; empty for all
     */
    @ReadOnly
    public UserSessions listOpen(String text, SortOrder order, String after, int limit)
            throws ServiceException {
        return sessions.findOpen(text.strip(), order, after, limit);
    }

    /** Returns a page of one user's open and closed sessions. */
    @ReadOnly
    public UserSessions listByUser(String user, SortOrder order, String after, int limit)
            throws ServiceException {
        return sessions.findByUser(user.strip(), order, after, limit);
    }

    /** Disconnects a session, and waits for the answer of its NAS. */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public SessionAnswer disconnect(long session, String caller) throws ServiceException {
        return awaitAnswer(
                transactions.write(
                        BuiltInService.AAA,
                        connection -> SessionOrders.end(connection, session, caller)));
    }

    /** Changes a session, and waits for the answer of its NAS. */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public SessionAnswer change(
            long session,
            @NotNull(message = "part-body-wrong") @Valid SessionChangeRequest request,
            String caller)
            throws ServiceException {
        return awaitAnswer(
                transactions.write(
                        BuiltInService.AAA,
                        connection ->
                                SessionOrders.change(
                                        connection, session, request.attributes(), caller)));
    }

    /** Holds no connection or lock between polls. */
    private SessionAnswer awaitAnswer(long requestId) throws ServiceException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < TIMEOUT.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            Optional<ChangeAnswer> answer =
                    transactions.read(
                            BuiltInService.AAA,
                            connection -> SessionOrders.answer(connection, requestId));
            if (answer.isPresent()) {
                return new SessionAnswer(answer.get().outcome().name(), answer.get().words());
            }
        }
        return new SessionAnswer(ChangeOutcome.LATE.name(), "no server executed the request");
    }
}
