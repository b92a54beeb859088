package io.understudy.backup.transfer;

import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.core.node.NodeName;

/**
 * Says what may come in, and hears what does. Called on threads of {@link SetArrivals}: may look at
 * the configuration, must not wait for others.
 */
public interface Acceptance {

    /**
     * Decides about a set before anything of it comes.
     *
     * @param from who sends it; proven
     * @param origin where it says that it comes from; not proven before its seal is
     * @return where it is to be kept
     * @throws TransferException with kind {@code REFUSED} if {@code from} is not paired with this
     *     node for that instance, or the database is not one that is restored here
     */
    SetFolder accept(NodeName from, SetId id, SetOrigin origin) throws TransferException;

    /**
     * Hears that a set begins to arrive, or goes on: its content can be followed from now on. May
     * be called several times for a set.
     */
    void arriving(NodeName from, SetId id, SetOrigin origin);

    /**
     * Hears that a set is whole, checked and visible. Called again if the sender did not hear of
     * it; not called if this process was killed in between, so look at the sets at its start.
     */
    void complete(NodeName from, Manifest manifest);
}
