package io.understudy.node.status;

import io.understudy.cluster.casting.CastingService;
import io.understudy.cluster.casting.CastingState;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.casting.CastingRecord;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.CastingView;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Builds the view of the casting vote, including the peer's trouble with the arbiter. */
public final class CastingViews {

    private static final PeerEndpoint<Report, Report> PROBLEM =
            PeerEndpoint.call("/arbiter-problem", Report.class, Report.class);
    private static final Duration TIMEOUT = Duration.ofMillis(900);

    /** On the wire; {@code problem} is null if there is none. */
    record Report(@EnglishInJson Phrase problem) {}

    private final CastingService casting;
    private final PeerClient client;
    private final Clock wall;
    private volatile Phrase peerProblem;

    /** Registers the peer handler. */
    public CastingViews(CastingService casting, PeerServer server, PeerClient client, Clock wall) {

        this.casting = casting;
        this.client = client;
        this.wall = wall;
        server.handle(
                PROBLEM, request -> new Report(view().map(CastingView::problem).orElse(null)));
    }

    /** Asks the peer for its problem without blocking. The last answer stands if the call fails. */
    public void pollPeer() {
        if (casting.state().flatMap(CastingState::peer).isEmpty()) {
            peerProblem = null;
            return;
        }
        client.call(peer(), PROBLEM, new Report(null), TIMEOUT)
                .thenAccept(report -> peerProblem = report.problem());
    }

    /** Returns the present view; empty with a witness. Does not block. */
    public Optional<CastingView> view() {
        return casting.state().map(this::view);
    }

    /** Returns the timers with the least lease that the arbiter needs. */
    Timers inForce(Timers configured) {
        return leastLease().map(configured::withLeastLease).orElse(configured);
    }

    Optional<Duration> leastLease() {
        return casting.state().map(state -> state.settings().leastLease());
    }

    private CastingView view(CastingState state) {
        CastingRecord record = state.record();
        return new CastingView(
                record.role().name(),
                record.term(),
                record.keeper().value(),
                record.arbiter().name(),
                peer().value(),
                record.joined() != 0,
                Math.max(0, Duration.between(state.since(), wall.instant()).toMillis()),
                state.lastTogether()
                        .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                        .orElse(null),
                state.mayAsk(),
                state.problem().orElse(null),
                peerProblem,
                state.settings().kind().name(),
                state.peer().map(peer -> peer.inNodeFile().name()).orElse(null),
                state.settings().startAloneAfter().map(DurationText::format).orElse(null));
    }

    private NodeName peer() {
        return client.node().otherVoter().name();
    }
}
