package io.understudy.node.face;

import io.understudy.core.node.NodeName;
import io.understudy.core.view.HostView;
import io.understudy.core.view.InvitationView;
import java.util.List;
import java.util.Optional;

/** The hosts of the members: how they are, letting new ones in, stopping one. */
public interface Hosts {

    /** Asks every member for its host, in the order of the node file; waits a second at most. */
    List<HostView> hosts();

    /** Returns the newest invitation since this node started; empty: there was none. */
    Optional<InvitationView> invitation();

    /**
     * Lets hosts become members, for an hour or until all have come. An invitation that is open
     * ends with it.
     *
     * @param names the members that are waited for; empty: all that are not heard
     * @throws RefusedException if one of them is not of the cluster, none is missing, or the port
     *     is taken, as by a command that invites
     */
    InvitationView invite(List<NodeName> names) throws RefusedException;

    /** Makes the code worth nothing. */
    void endInvitation();

    /**
     * Begins an orderly stop of a node, also of another one, and returns at once.
     *
     * @param handOver whether its peer takes over what it serves; else that is parked
     * @param by who asked, for the event log
     * @throws RefusedException if it is a witness or does not answer
     */
    void stop(NodeName member, boolean handOver, String by) throws RefusedException;
}
