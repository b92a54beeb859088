package io.understudy.ejb.licences.registration;

import io.understudy.ejb.management.SortCursor;
import io.understudy.ejb.management.SortOrder;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** The columns by which registrations can be sorted. */
enum RegistrationColumn {
    /** The default. Its cursor is only the identity of the last row. */
    PRODUCT,
    HOST,
    ACCOUNT,
    USED,
    SEEN,
    STATE;

    static RegistrationColumn of(SortOrder order) {
        return valueOf(order.column().toUpperCase(Locale.ROOT));
    }

    List<String> keys() {
        return switch (this) {
            case PRODUCT -> List.of("r.product", "r.host", "r.identity");
            case HOST -> List.of("r.host", "r.identity");
            case ACCOUNT -> List.of("a.name", "r.identity");
            case USED -> List.of("r.used", "r.identity");
            case SEEN -> List.of("r.seen", "r.identity");
            case STATE -> List.of("r.state", "r.identity");
        };
    }

    String cursorAfter(ListedRegistration row) {
        return switch (this) {
            case PRODUCT -> row.identity();
            case HOST -> SortCursor.write(row.host(), row.identity());
            case ACCOUNT -> SortCursor.write(row.account(), row.identity());
            case USED -> SortCursor.write(row.used(), row.identity());
            case SEEN -> SortCursor.write(row.seen(), row.identity());
            case STATE -> SortCursor.write(row.state(), row.identity());
        };
    }

    /** Parses the value in a cursor. */
    Object parse(String value) {
        return switch (this) {
            case USED -> Integer.valueOf(value);
            case SEEN -> Instant.parse(value);
            case PRODUCT, HOST, ACCOUNT, STATE -> value;
        };
    }
}
