package io.understudy.ejb.services;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.metric.Metric;
import io.understudy.core.metric.Sample;
import io.understudy.licences.centre.CentreLink;
import io.understudy.licences.pair.PairLicences;
import io.understudy.licences.pair.QuantityFall;
import io.understudy.licences.server.SharedLicenceSettings;
import io.understudy.licences.view.CentreState;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.PartDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The alarms and metrics that follow from the licence server's database. */
record LicenceFindings(List<Fault> faults, List<Sample> samples) {

    private static final int WARN_DAYS = 30;
    private static final int QUERY_MILLIS = 10_000;
    private static final int MAX_NAMED_ACCOUNTS = 5;
    private static final Duration MAX_OFFLINE_AGE = Duration.ofDays(30);

    /** Only the longest licence of a product on a node counts. */
    private static final String LICENCES =
            """
            SELECT node, product, CASE WHEN count(ends) = count(*) THEN max(ends) END
            FROM understudy_licence_activation GROUP BY node, product
            """;

    private static final String OVERUSED =
            """
            SELECT a.name || '/' || u.product, u.over_since FROM understudy_licence_usage u
            JOIN understudy_licence_account a ON a.id = u.account
            WHERE u.over_since IS NOT NULL AND NOT a.closed ORDER BY 2, 1
            """;

    /** The last day is null for a perpetual licence. */
    private record NodeLicence(String node, String product, LocalDate lastDay) {}

    private record Overuse(String name, Instant graceEnds) {}

    /** Uses plain JDBC, because polling must not start the persistence unit. */
    static LicenceFindings read(ServiceDescriptor service, Instant now) throws SQLException {
        SharedLicenceSettings settings = SharedLicenceSettings.of(service);
        Clock clock = Clock.fixed(now, settings.zone());
        LicenceFindings findings = new LicenceFindings(new ArrayList<>(), new ArrayList<>());
        try (Connection connection =
                service.state().place(service.database()).connect(PartDatabase.Wanted.WRITABLE)) {
            connection.setNetworkTimeout(Runnable::run, QUERY_MILLIS);
            findings.checkTerms(connection, clock);
            findings.checkUsage(connection, settings.grace(), clock);
            findings.checkCentre(connection, now);
        }
        return findings;
    }

    private void checkTerms(Connection connection, Clock clock) throws SQLException {
        LocalDate today = LocalDate.now(clock);
        LocalDate horizon = today.plusDays(WARN_DAYS);
        List<NodeLicence> licences =
                BoundSql.all(
                        connection,
                        LICENCES,
                        row ->
                                new NodeLicence(
                                        row.getString(1),
                                        row.getString(2),
                                        row.getObject(3, LocalDate.class)));
        for (NodeLicence one : licences) {
            String object = one.node + "/" + one.product;
            if (one.lastDay != null && !one.lastDay.isAfter(horizon)) {
                Severity severity = one.lastDay.isBefore(today) ? Severity.ALARM : Severity.WARNING;
                faults.add(
                        Fault.of(
                                        "NODE_LICENCE_EXPIRES",
                                        severity,
                                        one.node,
                                        one.product,
                                        one.lastDay)
                                .about(object));
            }
            QuantityFall fall =
                    new PairLicences(clock)
                            .nextFall(connection, one.node, one.product)
                            .orElse(null);
            if (fall != null
                    && !fall.lastDay().isAfter(horizon)
                    && !fall.lastDay().equals(one.lastDay)) {
                faults.add(
                        Fault.of(
                                        "NODE_LICENCE_QUANTITY_FALLS",
                                        Severity.WARNING,
                                        one.node,
                                        one.product,
                                        fall.lastDay(),
                                        fall.before(),
                                        fall.after())
                                .about(object));
            }
        }
    }

    private void checkUsage(Connection connection, Duration grace, Clock clock)
            throws SQLException {
        Map<Boolean, List<Overuse>> byGrace =
                BoundSql.all(
                                connection,
                                OVERUSED,
                                row ->
                                        new Overuse(
                                                row.getString(1),
                                                row.getTimestamp(2).toInstant().plus(grace)))
                        .stream()
                        .collect(
                                Collectors.partitioningBy(
                                        one -> clock.instant().isBefore(one.graceEnds)));
        List<Overuse> inGrace = byGrace.get(true);
        List<Overuse> overdue = byGrace.get(false);
        samples.add(Sample.of(Metric.LICENCE_OVERUSE, inGrace.size(), "GRACE"));
        samples.add(Sample.of(Metric.LICENCE_OVERUSE, overdue.size(), "OVERDUE"));
        if (!inGrace.isEmpty()) {
            faults.add(
                    Fault.of(
                            "LICENCES_OVERUSED",
                            Severity.WARNING,
                            names(inGrace),
                            LocalDate.ofInstant(inGrace.get(0).graceEnds, clock.getZone())));
        }
        if (!overdue.isEmpty()) {
            faults.add(Fault.of("LICENCES_OVERDUE", Severity.ALARM, names(overdue)));
        }
    }

    private static String names(List<Overuse> all) {
        int more = all.size() - MAX_NAMED_ACCOUNTS;
        return all.stream()
                .limit(MAX_NAMED_ACCOUNTS)
                .map(Overuse::name)
                .collect(Collectors.joining(", ", "", more > 0 ? " (+" + more + ")" : ""));
    }

    private void checkCentre(Connection connection, Instant now) throws SQLException {
        CentreState centre = CentreLink.state(connection).orElse(null);
        if (centre == null) {
            return;
        }
        // A site that synchronises by file is not expected to reach its centre.
        boolean hasRecentFile =
                CentreLink.isOffline(connection)
                        && !centre.synchronised().isEmpty()
                        && Instant.parse(centre.synchronised()).plus(MAX_OFFLINE_AGE).isAfter(now);
        boolean ok = centre.trouble().isEmpty() || hasRecentFile;
        samples.add(Sample.of(Metric.LICENCE_SYNCHRONISED, ok));
        if (!ok) {
            faults.add(
                    Fault.of(
                            "LICENCE_SYNC_FAILING",
                            Severity.WARNING,
                            centre.url(),
                            centre.trouble()));
        }
    }
}
