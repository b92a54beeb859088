package io.understudy.node.arbiter;

import io.understudy.cluster.member.Peering;
import io.understudy.cluster.neighbour.MemberLinks;
import io.understudy.cluster.neighbour.MemberLinks.Macs;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import io.understudy.host.arbiter.Share;
import io.understudy.node.address.HostInterfaces;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The calls between the arbiters of the two nodes. */
final class ArbiterCalls implements ArbiterPeer {

    private static final PeerEndpoint<Race, Owner> RACE =
            PeerEndpoint.call("/arbiter/race", Race.class, Owner.class);
    private static final Duration RACE_LIMIT = Duration.ofSeconds(7);

    private final PeerClient client;
    private final NodeName peer;

    record Race(String id) {}

    record Owner(String name) {}

    ArbiterCalls(PeerClient client, NodeName peer) {
        this.client = client;
        this.peer = peer;
    }

    /** Answers the other node's calls. */
    static void serve(PeerServer server, Supplier<Optional<Share>> share) {
        server.handle(MemberLinks.MACS, request -> new Macs(HostInterfaces.ownMacs()));
        server.handle(
                RACE,
                request -> {
                    try {
                        return new Owner(
                                share.get()
                                        .orElseThrow(
                                                () -> new PeerRefusal(Phrase.of("peer.no-share")))
                                        .race(request.body().id()));
                    } catch (PhrasedIOException e) {
                        throw new PeerRefusal(Phrase.cause(e));
                    }
                });
    }

    @Override
    public boolean answers() {
        return client.tryAsk(peer, MemberLinks.MACS, null, Peering.CALL_LIMIT).isPresent();
    }

    @Override
    public Optional<String> race(String id) {
        return client.tryAsk(peer, RACE, new Race(id), RACE_LIMIT).map(Owner::name);
    }
}
