package io.understudy.cluster.peer;

/**
 * A peer's response to a call.
 *
 * @param fromNode whether the peer has the nodes' secret, or the cluster has none
 */
public record PeerResponse<R>(R body, boolean fromNode) {}
