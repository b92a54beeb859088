package io.understudy.cluster.peer;

import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.IOException;

/**
 * An authenticated request of a peer.
 *
 * @param from the sender, proven by the cluster's secret
 */
public record PeerRequest<Q>(NodeName from, Q body) {

    /** Parses a request, and refuses a body that is not of the endpoint's type. */
    static <Q> PeerRequest<Q> read(PeerEndpoint<Q, ?> endpoint, NodeName from, byte[] json)
            throws PeerRefusal {
        Class<Q> type = endpoint.request();
        try {
            return new PeerRequest<>(from, type == Void.class ? null : PeerJson.read(json, type));
        } catch (IOException e) {
            throw new PeerRefusal(Phrase.of("peer.wrong-body", type.getSimpleName()));
        }
    }
}
