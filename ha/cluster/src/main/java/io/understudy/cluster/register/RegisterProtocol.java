package io.understudy.cluster.register;

import io.understudy.cluster.peer.PeerEndpoint;

/** The peer endpoints of each group of registers, such as the ledger. */
final class RegisterProtocol {
    static final PeerEndpoint<RegisterCall, RegisterCall.Answer> PROMISE = vote("promise");
    static final PeerEndpoint<RegisterCall, RegisterCall.Answer> WRITE = vote("write");
    static final PeerEndpoint<RegisterCall, RegisterCall.Answer> READ = vote("read");
    static final PeerEndpoint<RegisterBatch, RegisterBatch.Answers> BATCH =
            PeerEndpoint.memberCall(
                    "/{name}/batch", RegisterBatch.class, RegisterBatch.Answers.class);
    static final PeerEndpoint<Void, Relearning.Keys> KEYS =
            PeerEndpoint.memberCall("/{name}/keys", Void.class, Relearning.Keys.class);

    private RegisterProtocol() {}

    /** Returns the endpoint for a {@link RegisterBatch.Item#operation} that is sent alone. */
    static PeerEndpoint<RegisterCall, RegisterCall.Answer> vote(String operation) {
        return PeerEndpoint.memberCall(
                "/{name}/" + operation, RegisterCall.class, RegisterCall.Answer.class);
    }
}
