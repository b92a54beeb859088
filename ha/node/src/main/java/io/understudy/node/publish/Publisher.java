package io.understudy.node.publish;

import io.understudy.core.lease.Epoch;
import java.io.IOException;
import java.time.Duration;

/**
 * One way to direct clients to this node. Every method blocks for a bounded time and may be
 * repeated. An {@link IOException} carries the cause and the next step.
 */
interface Publisher {

    /** Returns its key under {@code publish}. */
    String method();

    /** Returns what it talks to or announces, for messages. */
    String target();

    /** Checks that this node could publish. Changes nothing. */
    void checkPrerequisites() throws IOException, InterruptedException;

    /** Checks that clients would leave this node within a lease if its host were lost. */
    default void checkExpiry(Duration lease) throws IOException {}

    /** Directs clients here, without the other node's help. */
    void publish(Epoch epoch) throws IOException, InterruptedException;

    /** Returns whether clients are still directed here. */
    boolean isPublished(Epoch epoch) throws IOException, InterruptedException;

    /** Removes what leads to this node, where that does not end by itself. */
    default void withdraw(Epoch epoch) throws IOException, InterruptedException {}
}
