package io.understudy.ejb.aaa.activity;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.MacAddress;
import io.understudy.ejb.aaa.nas.NasRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reports on {@code radacct}, the sessions that the daemons record. */
@ApplicationScoped
public class AccountingRepository {

    private static final String FROM = "FROM radacct WHERE acctstarttime IS NOT NULL AND";

    /** A session is silent when three interim updates are missing. */
    private static final String COLUMNS =
            """
            SELECT radacctid, username, callingstationid, host(nasipaddress) AS nas, host(coalesce(clientaddress, nasipaddress)) AS client, nasportid,
                host(coalesce(framedipaddress, framedipv6address)) AS address, acctstarttime,
                coalesce(acctupdatetime, acctstarttime) AS updated, acctsessiontime,
                acctinputoctets, acctoutputoctets, acctstoptime, acctterminatecause,
                acctstoptime IS NULL AND acctinterval > 0 AND 3 * acctinterval
                    < extract(epoch FROM now() - coalesce(acctupdatetime, acctstarttime)) AS silent
            """;

    private static final long NOT_COUNTED = -1;

    @Inject
    @ServiceDatabase(BuiltInService.AAA)
    private EntityManager entityManager;

    @Inject private NasRepository nas;

    /** Returns a page of the open sessions that match a user, MAC address, IP address or NAS. */
    public UserSessions findOpen(String text, SortOrder order, String after, int limit)
            throws ServiceException {
        ReportQuery from =
                ReportQuery.of(FROM + " acctstoptime IS NULL AND").append(matching(text));
        long total = ReportQuery.of("SELECT count(*)").append(from).count(entityManager);
        return page(from, total, order, after, limit);
    }

    /** Returns a page of a user's sessions of the last 90 days. */
    public UserSessions findByUser(String user, SortOrder order, String after, int limit)
            throws ServiceException {
        List<String> names = MacAddress.read(user).map(MacAddress::spellings).orElse(List.of(user));
        ReportQuery from =
                ReportQuery.of(FROM + " username = ANY (?)", names)
                        .append("AND acctstarttime > now() - interval '90 days'");
        return page(from, NOT_COUNTED, order, after, limit);
    }

    private ReportQuery matching(String text) {
        if (text.isEmpty()) {
            return ReportQuery.of("true");
        }
        Optional<MacAddress> mac = MacAddress.read(text);
        if (mac.isPresent()) {
            return ReportQuery.of("(understudy_station(callingstationid) = ?", mac.get().digits())
                    .append("OR understudy_person(username) = lower(?))", text);
        }
        if (AddressRange.address(text).length > 0) {
            return ReportQuery.of(
                    "?::inet IN (nasipaddress, clientaddress, framedipaddress, framedipv6address)",
                    text);
        }
        return ReportQuery.of("(position(lower(?) IN lower(username)) > 0", text)
                .append(
                        "OR coalesce(clientaddress, nasipaddress) <<= ANY (?::inet[]))",
                        nas.rangesOf(text));
    }

    private UserSessions page(
            ReportQuery from, long total, SortOrder order, String after, int limit)
            throws ServiceException {
        Function<String, Optional<String>> nasNames = nas.namesByAddress();
        SessionColumn column = SessionColumn.of(order);
        List<UserSession> sessions =
                ReportQuery.of(COLUMNS)
                        .append(from)
                        .append(column.page(order, after, limit))
                        .list(entityManager, row -> session(row, nasNames));
        if (sessions.size() < limit) {
            return new UserSessions(sessions, total, "");
        }
        UserSession last = sessions.get(limit - 1);
        return new UserSessions(sessions, total, column.cursorAfter(last));
    }

    private static UserSession session(ResultSet row, Function<String, Optional<String>> nasNames)
            throws SQLException {
        String nasAddress = row.getString("nas");
        return new UserSession(
                row.getLong("radacctid"),
                row.getString("username"),
                row.getString("callingstationid"),
                nasNames.apply(row.getString("client")).orElse(nasAddress),
                nasAddress,
                row.getString("nasportid"),
                row.getString("address"),
                time(row, "acctstarttime"),
                time(row, "updated"),
                row.getLong("acctsessiontime"),
                row.getLong("acctinputoctets"),
                row.getLong("acctoutputoctets"),
                row.getBoolean("silent"),
                time(row, "acctstoptime"),
                row.getString("acctterminatecause"));
    }

    private static String time(ResultSet row, String column) throws SQLException {
        Timestamp time = row.getTimestamp(column);
        return time == null ? null : time.toInstant().toString();
    }
}
