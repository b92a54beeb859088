package io.understudy.aaa.data;

import io.understudy.aaa.change.ChangeAnswer;
import io.understudy.aaa.change.ChangeOutcome;
import io.understudy.aaa.change.SessionOrders;
import io.understudy.aaa.view.SessionAnswer;
import io.understudy.part.store.Connections;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Has sessions ended or changed on their device, and waits for its answer. */
public final class SessionChange {

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(9);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Connections connections;

    public SessionChange(Connections connections) {
        this.connections = connections;
    }

    /**
     * Orders it, and returns the device's answer.
     *
     * @param session its number in the list of sessions
     * @param change attributes by name; none to end it
     * @param who wants it
     */
    public SessionAnswer order(long session, Map<String, String> change, String who)
            throws SQLException {
        long order =
                connections.change(
                        connection ->
                                change.isEmpty()
                                        ? SessionOrders.end(connection, session, who)
                                        : SessionOrders.change(connection, session, change, who));
        long begun = System.nanoTime();
        Optional<ChangeAnswer> answer = Optional.empty();
        while (answer.isEmpty() && System.nanoTime() - begun < PATIENCE_NANOS) {
            LockSupport.parkNanos(PAUSE_NANOS);
            answer = connections.change(connection -> SessionOrders.answer(connection, order));
        }
        return answer.map(a -> new SessionAnswer(a.outcome().name(), a.words()))
                .orElseGet(
                        () ->
                                new SessionAnswer(
                                        ChangeOutcome.LATE.name(), "no server has carried it out"));
    }
}
