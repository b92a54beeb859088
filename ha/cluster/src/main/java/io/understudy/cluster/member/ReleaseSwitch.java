package io.understudy.cluster.member;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import io.understudy.core.procedure.MemberRelease;
import io.understudy.os.files.ReleaseCache;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.SystemdUnitName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Tells which build this member runs, and restarts it on another one that its host already has.
 * Members never send programs to each other.
 */
public final class ReleaseSwitch {

    private static final PeerEndpoint<Void, MemberRelease> RELEASE =
            PeerEndpoint.call("/member/release", Void.class, MemberRelease.class);
    private static final PeerEndpoint<Order, Answer> RESTART =
            PeerEndpoint.call("/member/restart", Order.class, Answer.class);
    private static final Duration ASK_LIMIT = Duration.ofSeconds(2);
    private static final Duration RESTART_LIMIT = Duration.ofSeconds(10);

    private final NodeName self;
    private final PeerClient client;
    private final Optional<ReleaseCache> cache = ReleaseCache.ofThisProcess(System.getenv());
    private boolean restarting;

    /** On the wire. A build that is {@code onTrial} is left again if it does not start. */
    record Order(String upgrade, String build, boolean onTrial) {}

    /** On the wire; null if the restart has been ordered. */
    record Answer(Phrase problem) {}

    ReleaseSwitch(NodeName self, PeerServer server, PeerClient client) {
        this.self = self;
        this.client = client;
        server.handle(RELEASE, request -> report());
        server.handle(RESTART, request -> restartHere(request.body()));
    }

    /** Returns a member's builds; empty if it does not answer, or is of a release before 1.0. */
    public Optional<MemberRelease> of(NodeName member) {
        return member.equals(self)
                ? Optional.of(report())
                : client.tryAsk(member, RELEASE, null, ASK_LIMIT);
    }

    /** Ends the trial too: a member that takes part in the cluster can be told to go back. */
    private synchronized MemberRelease report() {
        try {
            if (cache.isEmpty() || SystemdUnitName.ofThisProcess().isEmpty()) {
                return MemberRelease.unable(Phrase.of("upgrade.not-packaged", self));
            }
            ReleaseCache builds = cache.get();
            if (!restarting && builds.isOnTrial()) {
                builds.endTrial();
            }
            return builds.isUsable()
                    ? new MemberRelease(
                            builds.running(),
                            builds.installed(),
                            builds.isPinned(),
                            restarting,
                            builds.failedUpgrade().orElse(null),
                            null)
                    : MemberRelease.unable(
                            Phrase.of(
                                    "upgrade.no-copy",
                                    self,
                                    builds.directory(),
                                    builds.installed()));
        } catch (IOException e) {
            return MemberRelease.unable(Phrase.of("upgrade.member-error", self, e));
        }
    }

    /** Returns the installation's builds, if this process runs from a package. */
    public Optional<ReleaseCache> cache() {
        return cache;
    }

    /**
     * Has systemd restart a member on a build.
     *
     * @return why the member refuses; empty if it restarts
     * @throws IOException if it does not answer; it may restart all the same
     */
    public Optional<Phrase> restart(NodeName member, String upgrade, String build, boolean onTrial)
            throws IOException {
        Order order = new Order(upgrade, build, onTrial);
        Answer answer =
                member.equals(self)
                        ? restartHere(order)
                        : client.ask(member, RESTART, order, RESTART_LIMIT);
        return Optional.ofNullable(answer.problem());
    }

    private synchronized Answer restartHere(Order order) {
        try {
            Optional<String> unit = SystemdUnitName.ofThisProcess();
            if (cache.isEmpty() || unit.isEmpty()) {
                return new Answer(Phrase.of("upgrade.not-packaged", self));
            }
            ReleaseCache builds = cache.get();
            if (restarting || builds.running().equals(order.build())) {
                return new Answer(null);
            }
            if (!builds.has(order.build())) {
                return new Answer(
                        Phrase.of("upgrade.no-copy", self, builds.directory(), order.build()));
            }
            restarting = true;
            builds.select(
                    order.build(), Optional.of(order.upgrade()).filter(id -> order.onTrial()));
            CommandResult result =
                    Command.of(
                                    "systemctl",
                                    "--no-ask-password",
                                    "restart",
                                    "--no-block",
                                    unit.get())
                            .run(RESTART_LIMIT);
            // The unit's stop may end systemctl before it exits.
            if (result.timedOut() || result.status() > 0 && result.status() < 128) {
                throw new IOException(result.lastLine());
            }
            return new Answer(null);
        } catch (IOException e) {
            restarting = false;
            return new Answer(Phrase.of("upgrade.member-error", self, e));
        }
    }
}
