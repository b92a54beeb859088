package io.understudy.cli.node;

import io.understudy.cli.remote.NodeSetup;
import io.understudy.cluster.casting.CastingFile;
import io.understudy.cluster.heartbeat.ProofOfDeath;
import io.understudy.cluster.heartbeat.ProofOfDeath.GuardAnswer;
import io.understudy.cluster.heartbeat.TakeoverNotices;
import io.understudy.cluster.member.NodeFileAddresses;
import io.understudy.cluster.membership.MembershipFile;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.casting.CastingRole;
import io.understudy.host.guard.Guard;
import java.io.IOException;
import java.time.Instant;

/** The guard's TCP port: tells peers, by the peer protocol, whether everything here is stopped. */
final class GuardPort {

    private GuardPort() {}

    /**
     * Opens the port and answers {@code /guard}, and {@code /guard/fence}, by which a peer that is
     * ready to go on has a server process ended that hangs. It takes the notices of a peer that has
     * taken over. In a pair without a witness, it also gives the casting vote for a server that has
     * ended.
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
        server.handle(ProofOfDeath.GUARD, request -> answer(name, guard));
        server.handle(
                ProofOfDeath.FENCE,
                request -> {
                    guard.fence(request.from().value());
                    return answer(name, guard);
                });
        server.handle(
                TakeoverNotices.SUPERSEDE,
                request -> {
                    if (!hasCastingVote(setup)) {
                        guard.supersede(request.body().tenures(), request.from().value());
                    }
                    return null;
                });
        server.handle(
                CastingFile.GIVE,
                request ->
                        CastingFile.give(setup.data(), Instant.now(), membership::usesCastingVote)
                                .orElse(null));
        server.start();
        return server;
    }

    /**
     * A peer that serves beside the holder of the casting vote has not succeeded it. That is a
     * split, in which the later epoch may have the older data.
     */
    private static boolean hasCastingVote(NodeSetup setup) throws IOException {
        return CastingFile.peek(setup.data())
                .filter(record -> record.role() == CastingRole.ALONE)
                .isPresent();
    }

    private static GuardAnswer answer(String name, Guard guard) {
        String jvm = guard.isJvmAlive() ? "alive" : "dead";
        return new GuardAnswer(name, jvm, guard.isStopped(), guard.isHung());
    }
}
