package io.understudy.ejb.aaa.activity;

import io.understudy.aaa.login.LoginReasons;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reports on {@code radpostauth}, the authentication log that the daemons write. */
@ApplicationScoped
public class LoginLogRepository {

    private static final String ACCEPTED = "(reply IS NOT DISTINCT FROM 'Access-Accept')";
    private static final String LAST_DAY =
            "FROM radpostauth WHERE authdate > now() - interval '24 hours'";

    /** Reasons whose summary names a server, group or method. The others may name the user. */
    private static final Set<String> TOLD_APART =
            Set.of(
                    "OTHER",
                    "OTHER_METHOD",
                    "EAP_FAILED",
                    "HOME_REJECTED",
                    "NO_HOME_SERVER",
                    "DIRECTORY_METHOD",
                    "EMPTY_GROUP",
                    "GROUP_REQUIRED");

    private static final String ENTRIES =
            """
            SELECT id, authdate, reply, username, method, callingstationid, nasname,
                host(nasipaddress) AS address, nasportid, reason, coalesce(rule, '') AS rule, node
            FROM radpostauth WHERE authdate > now() - interval '30 days' AND
            """;

    @Inject
    @ServiceDatabase(BuiltInService.AAA)
    private EntityManager entityManager;

    /** Returns a page of the last 30 days, newest first. */
    public List<LoginEntry> find(
            LoginSubject subject, boolean rejectedOnly, String after, int limit)
            throws ServiceException {
        return ReportQuery.of(ENTRIES)
                .append(subject.condition(), subject.value())
                .append(rejectedOnly ? "AND reply = 'Access-Reject'" : "")
                .page("authdate", "id", after, limit)
                .list(entityManager, LoginLogRepository::entry);
    }

    /** Returns an entry of the last 30 days. */
    public Optional<LoginEntry> findById(long id) throws ServiceException {
        return ReportQuery.of(ENTRIES)
                .append("id = ?", id)
                .list(entityManager, LoginLogRepository::entry)
                .stream()
                .findFirst();
    }

    /** Returns the JSON that was recorded with a rejection. The column may not exist yet. */
    public Optional<String> findExplanation(long id) throws ServiceException {
        return ReportQuery.of(
                        "SELECT to_jsonb(p) ->> 'explanation' FROM radpostauth p WHERE id = ?", id)
                .list(entityManager, row -> Optional.ofNullable(row.getString(1)))
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Counts the accepted or the rejected logins of the last 24 hours. */
    public long count(LoginSubject subject, boolean accepted) throws ServiceException {
        return ReportQuery.of("SELECT count(*) " + LAST_DAY)
                .append("AND " + ACCEPTED + " = ?", accepted)
                .append("AND " + subject.condition(), subject.value())
                .count(entityManager);
    }

    /** Computes the statistics; this scans a day of the log. */
    public LoginStatistics statistics() throws ServiceException {
        List<LoginStatistics.Answered> nodes = countByNode();
        return new LoginStatistics(
                number("SELECT count(*) FROM radacct WHERE acctstoptime IS NULL"),
                number("SELECT count(DISTINCT username) FROM radcheck"),
                number("SELECT count(*) FROM nas"),
                nodes.stream().mapToLong(LoginStatistics.Answered::accepted).sum(),
                nodes.stream().mapToLong(LoginStatistics.Answered::refused).sum(),
                topRejections(LAST_DAY),
                nodes,
                number("SELECT pg_is_in_recovery()::integer") == 1);
    }

    /** Counts the logins of each minute, or beyond one hour of each half hour. */
    public LoginActivity activity(Duration period) throws ServiceException {
        long step = period.toHours() > 1 ? 1800 : 60;
        String slot = "to_timestamp(floor(date_part('epoch', %s) / " + step + ") * " + step + ")";
        String first =
                slot.formatted("now()")
                        + " - interval '"
                        + (period.toSeconds() - step)
                        + " seconds'";
        String rows = "FROM radpostauth WHERE authdate >= " + first;
        List<LoginActivity.LoginMinute> minutes =
                ReportQuery.of("SELECT slot, coalesce(accepted, 0), coalesce(rejected, 0)")
                        .append(
                                "FROM generate_series("
                                        + first
                                        + ", now(), interval '"
                                        + step
                                        + " seconds') slot")
                        .append("LEFT JOIN (SELECT " + slot.formatted("authdate") + " AS slot,")
                        .append("count(*) FILTER (WHERE " + ACCEPTED + ") AS accepted,")
                        .append("count(*) FILTER (WHERE NOT " + ACCEPTED + ") AS rejected")
                        .append(rows + " GROUP BY 1) counts USING (slot) ORDER BY slot")
                        .list(entityManager, LoginLogRepository::minute);
        return new LoginActivity(minutes, topRejections(rows));
    }

    private static LoginActivity.LoginMinute minute(ResultSet row) throws SQLException {
        return new LoginActivity.LoginMinute(
                row.getTimestamp(1).toInstant().toString(), row.getLong(2), row.getLong(3));
    }

    private List<LoginStatistics.Answered> countByNode() throws ServiceException {
        return ReportQuery.of("SELECT coalesce(node, ''),")
                .append("count(*) FILTER (WHERE " + ACCEPTED + "),")
                .append("count(*) FILTER (WHERE NOT " + ACCEPTED + ")")
                .append(LAST_DAY + " GROUP BY 1 ORDER BY 1")
                .list(
                        entityManager,
                        row ->
                                new LoginStatistics.Answered(
                                        row.getString(1), row.getLong(2), row.getLong(3)));
    }

    private List<LoginStatistics.Refusals> topRejections(String period) throws ServiceException {
        List<LoginStatistics.Refusals> texts =
                ReportQuery.of("SELECT reason, count(*), count(DISTINCT username) " + period)
                        .append(
                                "AND reply = 'Access-Reject' GROUP BY 1 ORDER BY 2 DESC LIMIT 10000")
                        .list(
                                entityManager,
                                row ->
                                        new LoginStatistics.Refusals(
                                                LoginReasons.read(row.getString(1), false),
                                                row.getLong(2),
                                                row.getLong(3)));
        Map<String, LoginStatistics.Refusals> reasons = new LinkedHashMap<>();
        for (LoginStatistics.Refusals one : texts) {
            String code = one.reason().code();
            reasons.merge(
                    TOLD_APART.contains(code) ? one.reason().text() : code,
                    one,
                    (first, more) ->
                            new LoginStatistics.Refusals(
                                    first.reason(),
                                    first.times() + more.times(),
                                    first.users() + more.users()));
        }
        return reasons.values().stream()
                .sorted(Comparator.comparingLong(LoginStatistics.Refusals::times).reversed())
                .limit(8)
                .toList();
    }

    private long number(String sql) throws ServiceException {
        return ReportQuery.of(sql).count(entityManager);
    }

    private static LoginEntry entry(ResultSet row) throws SQLException {
        boolean accepted = "Access-Accept".equals(row.getString("reply"));
        return new LoginEntry(
                row.getLong("id"),
                row.getTimestamp("authdate").toInstant().toString(),
                accepted,
                row.getString("username"),
                row.getString("method"),
                row.getString("callingstationid"),
                row.getString("nasname"),
                row.getString("address"),
                row.getString("nasportid"),
                LoginReasons.read(row.getString("reason"), accepted),
                row.getString("rule"),
                row.getString("node"));
    }
}
