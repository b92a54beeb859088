package io.understudy.node.procedure;

import java.sql.SQLException;
import java.util.OptionalLong;

/** Sends one kind of request to one service, as a client would. For one thread at a time. */
interface ClientProbe extends AutoCloseable {

    /** Returns the kind of request, as a report names it. */
    String kind();

    /** Sends one request, and returns within seconds whether it was answered. */
    boolean send() throws InterruptedException;

    /** Returns how many acknowledged writes are gone; empty if it writes nothing. */
    default OptionalLong missingWrites() throws SQLException {
        return OptionalLong.empty();
    }

    @Override
    default void close() throws SQLException {}

    /** A request without state. */
    interface Request {
        boolean send() throws InterruptedException;
    }

    /** A probe that writes nothing. */
    record Reading(String kind, Request request) implements ClientProbe {
        @Override
        public boolean send() throws InterruptedException {
            return request.send();
        }
    }
}
