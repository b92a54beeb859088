package io.understudy.web.dashboard;

import io.understudy.core.view.AvailabilityView;
import io.understudy.core.view.AvailabilityView.BackupVerification;
import io.understudy.core.view.AvailabilityView.OutagePeriod;
import io.understudy.core.view.AvailabilityView.Uptime;
import io.understudy.part.sheet.SheetWriter;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Writes an availability report as one table, whose first column says what each row is. */
final class AvailabilityCsv {

    private enum Column {
        RECORD,
        INSTANCE,
        FROM,
        TO,
        AVAILABILITY_PERCENT,
        UP_SECONDS,
        DOWN_SECONDS,
        UNKNOWN_SECONDS,
        CAUSE,
        MOVE,
        REASON,
        NODE,
        BACKUP,
        RESULT,
        PROBLEM,
        SERVICE
    }

    private final AvailabilityView report;
    private final SheetWriter out;
    private final DateTimeFormatter times;

    private AvailabilityCsv(AvailabilityView report, SheetWriter out) {
        this.report = report;
        this.out = out;
        times = DateTimeFormatter.ISO_OFFSET_DATE_TIME.withZone(ZoneId.of(report.zone()));
    }

    static void write(AvailabilityView report, SheetWriter out) {
        AvailabilityCsv csv = new AvailabilityCsv(report, out);
        out.add(Stream.of(Column.values()).map(c -> c.name().toLowerCase(Locale.ROOT)).toList());
        csv.addUptime("total", null, null, report.total());
        report.instances()
                .forEach(one -> csv.addUptime("uptime", one.instance(), null, one.uptime()));
        report.outages().forEach(one -> csv.addOutage("outage", one));
        for (AvailabilityView.ServiceUptime one : report.services()) {
            csv.addUptime("service-uptime", one.instance(), one.service(), one.uptime());
        }
        report.serviceOutages().forEach(one -> csv.addOutage("service-outage", one));
        report.verifications().forEach(csv::addVerification);
        for (String node : report.missingNodes()) {
            csv.add(Map.of(Column.RECORD, "missing", Column.NODE, node));
        }
    }

    private void addUptime(String kind, String instance, String service, Uptime uptime) {
        Map<Column, Object> row = row(kind, instance, report.from(), report.to());
        row.put(Column.SERVICE, service);
        row.put(Column.AVAILABILITY_PERCENT, uptime.percent());
        row.put(Column.UP_SECONDS, seconds(uptime.upMillis()));
        row.put(Column.DOWN_SECONDS, seconds(uptime.downMillis()));
        row.put(Column.UNKNOWN_SECONDS, seconds(uptime.unknownMillis()));
        add(row);
    }

    private void addOutage(String kind, OutagePeriod outage) {
        Map<Column, Object> row = row(kind, outage.instance(), outage.from(), outage.to());
        row.put(Column.DOWN_SECONDS, seconds(outage.millis()));
        row.put(Column.SERVICE, String.join(" ", outage.services()));
        row.put(Column.CAUSE, outage.cause());
        row.put(Column.MOVE, outage.move());
        row.put(Column.REASON, outage.reason());
        add(row);
    }

    private void addVerification(BackupVerification verification) {
        Map<Column, Object> row =
                row("verification", verification.instance(), verification.time(), null);
        row.put(Column.NODE, verification.node());
        row.put(Column.BACKUP, verification.backup());
        row.put(Column.RESULT, verification.passed() ? "PASSED" : "FAILED");
        row.put(Column.PROBLEM, verification.problem());
        add(row);
    }

    private Map<Column, Object> row(String kind, String instance, String from, String to) {
        Map<Column, Object> row = new EnumMap<>(Column.class);
        row.put(Column.RECORD, kind);
        row.put(Column.INSTANCE, instance);
        row.put(Column.FROM, times.format(Instant.parse(from)));
        row.put(Column.TO, to == null ? null : times.format(Instant.parse(to)));
        return row;
    }

    private void add(Map<Column, Object> row) {
        out.add(Stream.of(Column.values()).map(row::get).toList());
    }

    private static BigDecimal seconds(long millis) {
        return BigDecimal.valueOf(millis, 3);
    }
}
