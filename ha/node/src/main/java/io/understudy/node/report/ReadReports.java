package io.understudy.node.report;

import io.understudy.cluster.report.Report;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Peers' reports, each read out of its text once. Any thread. */
public final class ReadReports {

    /** Longer than the time between two renewals, also with a thousand instances. */
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    private record Read(Report report, Optional<NodeReport> content, Moment renewed) {

        Optional<Long> renewal() {
            return content.map(NodeReport::renewal);
        }
    }

    private final Map<NodeName, Read> newest = new ConcurrentHashMap<>();

    /** Returns what a report says; empty if it cannot be read. */
    public Optional<NodeReport> of(Report report) {
        Read known = newest.get(report.node());
        if (known == null || known.report() != report) {
            Read next = new Read(report, ReportText.read(report.json()), report.received());
            boolean renewed =
                    known == null
                            || known.report().boot() != report.boot()
                            || !known.renewal().equals(next.renewal());
            known = renewed ? next : new Read(report, next.content(), known.renewed());
            newest.put(report.node(), known);
        }
        return known.content();
    }

    /** Returns whether a peer has not renewed its report in time. */
    public boolean isStale(NodeName peer, Moment now) {
        Read known = newest.get(peer);
        return known != null
                && known.renewal().isPresent()
                && now.isAfter(known.renewed().plus(LIFETIME));
    }
}
