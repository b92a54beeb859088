package io.understudy.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.address.WireReport;
import io.understudy.core.alarm.Fault;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.Path;
import io.understudy.core.peer.PathFacts;
import io.understudy.core.peer.PathState;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.time.Moment;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DegradedCondition;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class HostFaultsTest {

    private final HostFaults alpha = new HostFaults("alpha");

    private static List<PeerFacts> peer(String name, Path path, PathState state) {
        Moment start = new Moment(0);
        PathFacts link =
                new PathFacts(path, name, state, start, Optional.empty(), Optional.empty());
        return List.of(
                new PeerFacts(
                        NodeName.of(name),
                        Contact.HEARD,
                        start,
                        start,
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        List.of(link)));
    }

    private static List<String> codes(List<Fault> faults) {
        return faults.stream().map(Fault::code).toList();
    }

    @Test
    void bothEndsReportALostLinkAsOneFault() {
        for (Path path : Path.values()) {
            List<Fault> lost = alpha.links(peer("beta", path, PathState.LOST));
            assertTrue(lost.get(0).what().toString().contains("alpha and beta"));
            assertEquals(lost, new HostFaults("beta").links(peer("alpha", path, PathState.LOST)));
            for (PathState state : List.of(PathState.UP, PathState.DOUBTED, PathState.UNKNOWN)) {
                assertEquals(List.of(), alpha.links(peer("beta", path, state)));
            }
        }
    }

    @Test
    void aMissingPrivilegeIsAFaultOnlyForAnInstanceThatNeedsIt() {
        InstanceName nms = InstanceName.of("nms");
        WireReport unprivileged = new WireReport(List.of(), "not permitted", "not permitted", "");
        assertEquals(
                List.of("ADDRESSES_IMPOSSIBLE", "PORTS_NOT_GUARDED"),
                codes(
                        alpha.network(
                                nms,
                                Optional.of(Phrase.of("heard.not-permitted")),
                                List.of(80),
                                unprivileged)));
        assertEquals(List.of(), alpha.network(nms, Optional.empty(), List.of(), unprivileged));
        assertEquals(
                List.of(), alpha.network(nms, Optional.empty(), List.of(80), WireReport.NOTHING));
    }

    @Test
    void aGuardThatCannotRenewIsAFault() {
        assertEquals(
                "Cause: port taken.",
                alpha.guard(new WireReport(List.of(), "", "", "port taken"))
                        .get(0)
                        .why()
                        .toString());
        assertEquals(List.of(), alpha.guard(WireReport.NOTHING));
    }

    @Test
    void aDatabaseIsDegradedUntilItsLastConditionEnds() {
        DatabaseEvents events = new DatabaseEvents();
        AtomicLong nanos = new AtomicLong();
        LongSupplier clock = () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        DegradedCondition refusal = new DegradedCondition(events, clock);
        DegradedCondition space = new DegradedCondition(events, clock);
        for (int i = 0; i < 2; i++) {
            assertEquals(Optional.empty(), alpha.database("app", events));
            refusal.observe(Optional.of(Phrase.plain("read only")));
            space.observe(Optional.of(Phrase.plain("no space")));
        }
        refusal.observe(Optional.empty());
        assertEquals(
                "Cause: no space.", alpha.database("app", events).orElseThrow().why().toString());
        space.observe(Optional.empty());
        assertEquals(Optional.empty(), alpha.database("app", events));
    }
}
