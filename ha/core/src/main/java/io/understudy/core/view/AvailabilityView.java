package io.understudy.core.view;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;

/**
 * The availability in a period: the body of {@code GET /api/v1/availability}. Times are ISO 8601.
 *
 * @param to the end of the period, or the present if that is earlier
 * @param zone the time zone of the days
 * @param total summed over all instances, like each of the {@code days}
 * @param outages newest first; {@code outageCount} includes those beyond the limit
 * @param verifications newest first; {@code verificationCount} includes those beyond the limit
 * @param missingNodes the nodes whose latest records have not arrived
 * @param services those that clients depend on
 * @param serviceOutages newest first, each of one service; limited like {@code outages}
 * @param intervals the recorded time in up to 60 equal parts; empty if it exceeds 60 hours
 */
public record AvailabilityView(
        String from,
        String to,
        String zone,
        Uptime total,
        List<InstanceUptime> instances,
        List<DailyUptime> days,
        List<OutagePeriod> outages,
        int outageCount,
        List<BackupVerification> verifications,
        int verificationCount,
        List<String> missingNodes,
        List<ServiceUptime> services,
        List<OutagePeriod> serviceOutages,
        List<IntervalUptime> intervals) {

    /**
     * How a period divides.
     *
     * @param percent of the recorded time, rounded down to three decimals; null without records
     * @param unknownMillis the time without records
     */
    public record Uptime(Double percent, long upMillis, long downMillis, long unknownMillis) {

        /** Calculates the percentage. */
        public static Uptime of(long up, long down, long unknown) {
            Double percent = null;
            if (up + down > 0) {
                percent = Math.floorDiv(up * 100_000, up + down) / 1000.0;
            }
            return new Uptime(percent, up, down, unknown);
        }

        /** Returns the sum of two. */
        public Uptime plus(Uptime other) {
            return of(
                    upMillis + other.upMillis,
                    downMillis + other.downMillis,
                    unknownMillis + other.unknownMillis);
        }
    }

    /** One instance in the whole period. */
    public record InstanceUptime(String instance, Uptime uptime, int outages) {}

    /** One service in the whole period. */
    public record ServiceUptime(String instance, String service, Uptime uptime, int outages) {}

    /** All instances in a part of a day. */
    public record IntervalUptime(String from, Uptime uptime) {}

    /** All instances on one day. */
    public record DailyUptime(String date, Uptime uptime) {}

    /**
     * A time in which an instance or a service was down, cut to the period of the report.
     *
     * @param to null while it lasts
     * @param cause as in the event OUTAGE
     * @param move the {@link io.understudy.core.move.MoveKind} that ended it, or null
     * @param reason the {@link io.understudy.core.ledger.Reason} of that move, or null
     * @param services those that were down in it
     */
    public record OutagePeriod(
            String instance,
            String from,
            String to,
            long millis,
            String cause,
            String move,
            String reason,
            List<String> services) {}

    /**
     * A restore or restore drill of a database backup, or a check of a cluster backup.
     *
     * @param instance null for a cluster backup
     * @param backup the database and set, or the archive
     * @param problem null if it passed
     */
    public record BackupVerification(
            String time,
            String node,
            String instance,
            String backup,
            boolean passed,
            @EnglishInJson Phrase problem) {}
}
