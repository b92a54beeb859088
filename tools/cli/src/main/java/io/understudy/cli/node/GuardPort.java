package io.understudy.cli.node;

import io.understudy.cluster.casting.CastingFile;
import io.understudy.cluster.member.NodeFileAddresses;
import io.understudy.cluster.membership.MembershipFile;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.host.guard.Guard;
import java.io.IOException;
import java.time.Instant;

/** The guard's TCP port: tells peers, by the peer protocol, whether everything here is stopped. */
final class GuardPort {

    private GuardPort() {}

    /**
     * What a peer is told.
     *
     * @param node this member
     * @param jvm {@code alive} or {@code dead}
     * @param stopped whether the server process is dead and nothing that it started lives
     * @param hung whether it was ended because it hung
     */
    record Answer(String node, String jvm, boolean stopped, boolean hung) {}

    /**
     * Opens the port and answers {@code /guard}, and {@code /guard/fence}, by which a peer that is
     * ready to go on has a server process ended that hangs. In a pair without a witness, it also
     * gives the casting vote for a server that has ended.
     *
     * @throws IOException if it cannot be bound
     */
    static PeerServer open(NodeSetup setup, Guard guard) throws IOException {
        PeerServer server =
                new PeerServer(setup.node(), setup.node().guardPort(), Secret.load(setup.secret()));
        MembershipFile membership = new MembershipFile(setup.data());
        server.reloadMembersBy(() -> membership.override(setup.node()));
        server.allowMoves(new NodeFileAddresses(setup.file(), System.getenv())::contains);
        String name = setup.node().name().value();
        server.handle("/guard", request -> answer(name, guard));
        server.handle(
                "/guard/fence",
                request -> {
                    guard.fence(request.from().value());
                    return answer(name, guard);
                });
        server.handle(
                CastingFile.GIVE_PATH,
                request -> CastingFile.give(setup.data(), Instant.now()).orElse(null));
        server.start();
        return server;
    }

    private static Answer answer(String name, Guard guard) {
        String jvm = guard.isJvmAlive() ? "alive" : "dead";
        return new Answer(name, jvm, guard.isStopped(), guard.isHung());
    }
}
