package io.understudy.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cluster.ledger.EntryText;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Situation;
import io.understudy.core.time.Moment;
import io.understudy.node.report.NodeReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KnownTest {

    @Test
    void aStandbyShowsTheLedgerEntryThatItsPeerReportedBeforeReadingItItself() {
        NodeName beta = NodeName.of("beta");
        LedgerEntry entry =
                new LedgerEntry(
                        InstanceName.of("nms"),
                        new Epoch(3),
                        0,
                        beta,
                        Set.of(beta),
                        beta,
                        Reason.PEER_DOWN,
                        false,
                        Set.of());
        NodeReport.OfInstance report =
                new NodeReport.OfInstance(
                        Phase.ACTIVE,
                        false,
                        true,
                        false,
                        false,
                        false,
                        false,
                        3,
                        0,
                        List.of(),
                        List.of(),
                        List.of(),
                        null,
                        EntryText.of(entry),
                        "beta",
                        3,
                        null,
                        null,
                        List.of(),
                        null,
                        List.of(),
                        List.of(),
                        false,
                        Map.of(),
                        false,
                        false);
        Situation justStarted = Situation.begin(new Moment(0));
        Known known = Known.of(Optional.of(justStarted), Optional.empty(), Optional.of(report));
        assertEquals(Optional.of(entry), known.ledger());
    }
}
