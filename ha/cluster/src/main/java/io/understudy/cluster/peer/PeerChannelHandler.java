package io.understudy.cluster.peer;

import java.io.IOException;

/** What a member does with a channel that a peer has opened. Runs on a thread of its own. */
@FunctionalInterface
public interface PeerChannelHandler {

    /**
     * Speaks with the peer; the channel is closed when this returns.
     *
     * @throws IOException if the channel broke
     */
    void handle(PeerChannel channel) throws IOException;
}
