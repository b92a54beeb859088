package io.understudy.node.arbiter;

import java.util.Optional;

/** What an arbiter needs from the other node. Calls block within a limit. */
interface ArbiterPeer {
    boolean answers();

    /**
     * Has the other node claim a test file on its share; returns the owner that it found, if any.
     */
    Optional<String> race(String id);
}
