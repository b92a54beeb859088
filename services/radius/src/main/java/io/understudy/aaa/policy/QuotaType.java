package io.understudy.aaa.policy;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The measure and period of a quota. Each type has a check attribute. */
public record QuotaType(Measure measure, Period period) {

    /** The time since the first session began. */
    public static final QuotaType VALIDITY = new QuotaType(Measure.TIME, Period.SINCE_FIRST_LOGIN);

    private static final Map<String, QuotaType> BY_NAME = byName();

    /** The counted quantity. Input is traffic from the user to the device. */
    public enum Measure {
        TIME("Session"),
        VOLUME("Octets"),
        INPUT("Input-Octets"),
        OUTPUT("Output-Octets");

        private final String word;

        Measure(String word) {
            this.word = word;
        }
    }

    /** When counting starts. */
    public enum Period {
        DAY("Daily"),
        WEEK("Weekly"),
        MONTH("Monthly"),
        TOTAL("All"),
        /** For time only, which then counts whether the user is online or not. */
        SINCE_FIRST_LOGIN("");

        private final String word;

        Period(String word) {
            this.word = word;
        }

        /** Returns whether counting starts again with each period. */
        public boolean resets() {
            return this != TOTAL && this != SINCE_FIRST_LOGIN;
        }

        /** Returns when the current period began. */
        public Instant start(ZonedDateTime now) {
            return reset(now, 0).orElse(Instant.EPOCH);
        }

        /** Returns when the next period begins, if there is one. */
        public Optional<Instant> end(ZonedDateTime now) {
            return reset(now, 1);
        }

        /** Weeks begin on Sunday, as in FreeRADIUS. */
        private Optional<Instant> reset(ZonedDateTime now, int periodsAhead) {
            LocalDate today = now.toLocalDate();
            Optional<LocalDate> day =
                    switch (this) {
                        case DAY -> Optional.of(today.plusDays(periodsAhead));
                        case WEEK ->
                                Optional.of(
                                        today.minusDays(today.getDayOfWeek().getValue() % 7)
                                                .plusWeeks(periodsAhead));
                        case MONTH -> Optional.of(today.withDayOfMonth(1).plusMonths(periodsAhead));
                        case TOTAL, SINCE_FIRST_LOGIN -> Optional.empty();
                    };
            return day.map(first -> first.atStartOfDay(now.getZone()).toInstant());
        }
    }

    private static Map<String, QuotaType> byName() {
        Map<String, QuotaType> types = new HashMap<>();
        all().forEach(type -> types.put(type.attribute().toLowerCase(Locale.ROOT), type));
        types.put("access-period", VALIDITY);
        return Map.copyOf(types);
    }

    /** Returns every type that has a check attribute. */
    public static List<QuotaType> all() {
        List<QuotaType> types = new ArrayList<>();
        for (Measure measure : Measure.values()) {
            for (Period period : Period.values()) {
                if (measure == Measure.TIME || period != Period.SINCE_FIRST_LOGIN) {
                    types.add(new QuotaType(measure, period));
                }
            }
        }
        return types;
    }

    /** Returns the type of a check attribute in any letter case, if it is a quota. */
    public static Optional<QuotaType> named(String attribute) {
        return Optional.ofNullable(BY_NAME.get(attribute.toLowerCase(Locale.ROOT)));
    }

    /** Returns the name of the check attribute. */
    public String attribute() {
        return period == Period.SINCE_FIRST_LOGIN
                ? "Expire-After"
                : "Max-" + period.word + "-" + measure.word;
    }

    /** Returns whether amounts are seconds; otherwise they are bytes. */
    public boolean isTime() {
        return measure == Measure.TIME;
    }
}
