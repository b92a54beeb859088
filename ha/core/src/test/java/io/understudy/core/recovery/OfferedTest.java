package io.understudy.core.recovery;

import static io.understudy.core.recovery.Bench.ALPHA;
import static io.understudy.core.recovery.Bench.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.state.Buttons;
import io.understudy.core.state.NodeFacts;
import io.understudy.core.state.NodePhase;
import io.understudy.core.state.PairSituation;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Offers of the page's buttons and advice of the command line are not refused. */
class OfferedTest {

    private static final Duration CALM = Duration.ofSeconds(8);

    private static Event.PeerReport peer(Phase phase, boolean able, boolean failed) {
        return new Event.PeerReport(phase, able, phase == Phase.ACTIVE, failed);
    }

    private static Bench serving(NodeName self, Reason turn, Event.PeerReport peer) {
        Bench b = Bench.serving(self, Timers.FAST, false, turn);
        b.peer = Optional.of(peer);
        b.advance(CALM);
        return b;
    }

    private static Bench degraded(NodeName self, Event.PeerReport peer) {
        Bench b = serving(self, Reason.NORMAL, peer);
        b.failing.add(Step.SERVICES_START);
        b.service = ServiceCondition.FAILED;
        b.advance(CALM);
        return b;
    }

    /** The other node is off, and what the ledger says keeps this one from taking over. */
    private static Bench left(boolean parked, Set<NodeName> inSync) {
        Bench b = new Bench(BETA, Timers.FAST, false, false);
        LedgerEntry entry = Bench.entry(ALPHA, Reason.NORMAL, Set.of());
        b.ledger =
                Optional.of(entry.withInSync(inSync).withAssigned(ALPHA, entry.reason(), parked));
        b.peer = Optional.empty();
        b.released(entry.epoch());
        b.post(new Event.Start());
        b.post(new Event.PeerContact(Contact.GONE));
        b.advance(CALM);
        return b;
    }

    private static Bench withoutMajority() {
        Bench b = left(true, Set.of(ALPHA, BETA));
        b.votersAnswer = false;
        b.advance(CALM);
        return b;
    }

    private static Bench bothFailed() {
        Bench b = new Bench(ALPHA, Timers.FAST, true, false);
        b.ledger = Optional.of(Bench.entry(ALPHA, Reason.DATABASE_FAILURE, Set.of(ALPHA, BETA)));
        b.peer = Optional.of(peer(Phase.STANDBY, false, true));
        b.failing.add(Step.DATABASE_PRIMARY);
        b.start();
        b.advance(CALM);
        return b;
    }

    private static Map<String, Supplier<Bench>> situations() {
        Map<String, Supplier<Bench>> all = new TreeMap<>();
        Event.PeerReport well = peer(Phase.STANDBY, true, false);
        Event.PeerReport failed = peer(Phase.STANDBY, false, true);
        all.put("normal", () -> serving(ALPHA, Reason.NORMAL, well));
        all.put("away", () -> serving(BETA, Reason.ON_ADMIN_REQUEST, well));
        all.put("standby failed", () -> serving(ALPHA, Reason.NORMAL, failed));
        all.put("home failed", () -> serving(BETA, Reason.PEER_DOWN, failed));
        all.put("failed mode", () -> degraded(ALPHA, failed));
        all.put("failed mode on the backup", () -> degraded(BETA, failed));
        all.put("both failed", OfferedTest::bothFailed);
        all.put("home is off", () -> left(false, Set.of(ALPHA, BETA)));
        all.put("home is off with the data", () -> left(false, Set.of(ALPHA)));
        all.put("stopped on purpose", () -> left(true, Set.of(ALPHA, BETA)));
        all.put("stopped on purpose with the data", () -> left(true, Set.of(ALPHA)));
        all.put("no majority", OfferedTest::withoutMajority);
        return all;
    }

    /** The state as the faces see it. */
    private static PairSituation seen(Bench b) {
        NodeFacts self = facts(b.situation.phase(), b.situation.able(), b.situation.failed());
        NodeFacts other =
                b.situation
                        .peer()
                        .filter(p -> b.situation.contact() == Contact.HEARD)
                        .map(p -> facts(p.phase(), p.able(), p.failed()))
                        .orElse(NodeFacts.unseen());
        boolean home = b.self.equals(ALPHA);
        return PairSituation.of(
                ALPHA,
                BETA,
                b.situation.ledger(),
                b.situation.lease().holder(),
                home ? self : other,
                home ? other : self,
                true,
                b.situation.votersAnswer(),
                b.situation.onHold(),
                true);
    }

    private static NodeFacts facts(Phase phase, boolean able, boolean failed) {
        NodePhase seen =
                switch (phase) {
                    case STANDBY -> failed ? NodePhase.FAILED : NodePhase.STANDBY;
                    case CLAIMING, ACTIVATING -> NodePhase.TAKING;
                    case ACTIVE -> failed ? NodePhase.FAILED : NodePhase.ACTIVE;
                    case DEACTIVATING, KILLING -> NodePhase.LEAVING;
                    case STOPPED -> NodePhase.STOPPED;
                };
        return new NodeFacts(Optional.of(seen), able || phase != Phase.STANDBY, false, false);
    }

    private static Optional<Refusal> refusal(Bench b, OperatorAction action, boolean acceptLoss) {
        return b
                .recovery
                .decide(b.situation, new Event.Operator("one", action, acceptLoss), b.now)
                .effects()
                .stream()
                .filter(Effect.Conclude.class::isInstance)
                .map(e -> ((Effect.Conclude) e).refusal())
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static int check(String name, Bench b, Map<String, Refusal> refused) {
        int offered = 0;
        for (Buttons.Offer offer : Buttons.offers(seen(b))) {
            NodeName acts = Addressee.of(offer.action(), b.recovery.settings(), b.situation);
            if (offer.offered() && acts.equals(b.self)) {
                offered++;
                refusal(b, offer.action(), offer.why().endsWith("accept-loss"))
                        .ifPresent(why -> refused.put(name + ": " + offer.action(), why));
            }
        }
        return offered;
    }

    @Test
    void whatIsOfferedIsAccepted() {
        Map<String, Refusal> refused = new TreeMap<>();
        int offered = 0;
        for (Map.Entry<String, Supplier<Bench>> one : situations().entrySet()) {
            Bench b = one.getValue().get();
            offered += check(one.getKey(), b, refused);
            Event.HoldTime hour =
                    new Event.HoldTime(
                            b.now.plus(Duration.ofHours(1)), b.now.plus(Duration.ofMinutes(50)));
            b.post(new Event.Hold(Optional.of(hour)));
            assertEquals(0, check(one.getKey() + ", held", b, refused), "while it is held");
        }
        assertEquals(Map.of(), refused);
        assertTrue(offered >= 12, offered + " offers");
    }
}
