package io.understudy.ejb.aaa.activity;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.ejb.management.SortCursor;
import io.understudy.ejb.management.SortOrder;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The columns by which sessions can be sorted. */
enum SessionColumn {
    SINCE("acctstarttime", "?"),
    USER("coalesce(username, '') COLLATE \"C\"", "?"),
    ADDRESS("host(coalesce(framedipaddress, framedipv6address, '0.0.0.0'))::inet", "?::inet"),
    TRAFFIC("coalesce(acctinputoctets, 0)::numeric + coalesce(acctoutputoctets, 0)", "?::numeric");

    private final String key;
    private final String parameter;

    SessionColumn(String key, String parameter) {
        this.key = key;
        this.parameter = parameter;
    }

    static SessionColumn of(SortOrder order) {
        return valueOf(order.column().toUpperCase(Locale.ROOT));
    }

    /** Returns what completes a WHERE clause to select the page after a cursor. */
    ReportQuery page(SortOrder order, String after, int limit) {
        List<Object> last = SortCursor.read(after, this::parse, Long::valueOf);
        String later = "AND (%s, radacctid) %s (%s, ?)".formatted(key, order.later(), parameter);
        return new ReportQuery(last.isEmpty() ? "" : later, last)
                .append(order.orderBy(List.of(key, "radacctid")) + " LIMIT ?", limit);
    }

    String cursorAfter(UserSession row) {
        Object value =
                switch (this) {
                    case SINCE -> row.since();
                    case USER -> Objects.toString(row.user(), "");
                    case ADDRESS -> Objects.toString(row.address(), "0.0.0.0");
                    case TRAFFIC ->
                            BigInteger.valueOf(row.received()).add(BigInteger.valueOf(row.sent()));
                };
        return SortCursor.write(value, row.id());
    }

    private Object parse(String value) {
        if (this == ADDRESS && AddressRange.address(value).length == 0) {
            throw new IllegalArgumentException("Not an IP address: " + value);
        }
        return switch (this) {
            case SINCE -> Instant.parse(value);
            case TRAFFIC -> new BigInteger(value).toString();
            case USER, ADDRESS -> value;
        };
    }
}
