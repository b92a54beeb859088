package io.understudy.node.access;

import io.understudy.core.instance.InstanceName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Copies an instance's cold databases to the standby before a planned move. Both methods block, are
 * called on the node that holds the lease, and may be repeated.
 */
public interface LastCopy {

    /**
     * Checks within seconds that the standby would restore a copy. Changes nothing.
     *
     * @throws IOException if it would not; the message gives the cause and the next step
     */
    void check(InstanceName instance) throws IOException, InterruptedException;

    /**
     * Copies the databases, whose services have stopped. On return they are live on the standby.
     *
     * @param progress receives the present step of each database
     * @throws IOException if a database was not restored; the message gives the cause
     * @throws InterruptedException if the copy was cancelled; its run is stopped
     */
    void make(InstanceName instance, Consumer<Phrase> progress)
            throws IOException, InterruptedException;
}
