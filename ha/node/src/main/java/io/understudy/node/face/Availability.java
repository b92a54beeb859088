package io.understudy.node.face;

import io.understudy.core.view.AvailabilityView;
import io.understudy.core.view.HostHistoryView;
import io.understudy.core.view.LagSample;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The history of availability, replication lag and resource usage. Answers from memory. */
public interface Availability {

    /**
     * Returns the report of a period.
     *
     * @param month empty for today and the 29 days before it
     * @param limit how many outages and how many verifications to list at most
     */
    AvailabilityView report(Optional<YearMonth> month, ZoneId zone, int limit);

    /** Returns the replication lag in the period up to now, oldest first. */
    List<LagSample> replicationLag(Duration period);

    /** Returns the resource usage of all nodes in the period up to now, of which a week is kept. */
    HostHistoryView hostUsage(Duration period);
}
