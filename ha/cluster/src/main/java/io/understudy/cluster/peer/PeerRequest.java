package io.understudy.cluster.peer;

import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.IOException;

/**
 * An authenticated request of a peer.
 *
 * @param from the sender, proven by the cluster's secret
 * @param fromNode whether the sender has the nodes' secret, or the cluster has none
 */
public record PeerRequest<Q>(NodeName from, boolean fromNode, Q body) {

    /** Parses a request, and refuses a body that is not of the endpoint's type. */
    static <Q> PeerRequest<Q> read(PeerEndpoint<Q, ?> endpoint, PeerRequest<byte[]> json)
            throws PeerRefusal {
        Class<Q> type = endpoint.request();
        try {
            return new PeerRequest<>(
                    json.from,
                    json.fromNode,
                    type == Void.class ? null : PeerJson.read(json.body, type));
        } catch (IOException e) {
            throw new PeerRefusal(Phrase.of("peer.wrong-body", type.getSimpleName()));
        }
    }
}
