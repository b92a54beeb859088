package io.understudy.core.peer;

import io.understudy.core.node.NodeName;

/**
 * One direction of a path on which large packets are dropped silently.
 *
 * @param limit the largest IP packet that passes, in bytes
 */
public record BlackHole(NodeName from, NodeName to, int limit, int senderMtu, int receiverMtu) {

    /** Returns whether TCP stalls. It keeps to the smaller MTU of the two ends. */
    public boolean stallsTcp() {
        return limit < receiverMtu;
    }
}
