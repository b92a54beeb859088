package io.understudy.cli.freeradius;

import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.policy.QuotaType.Measure;
import io.understudy.aaa.policy.QuotaType.Period;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises what the query of a {@code sqlcounter} counts. A query with anything else in it, such
 * as another condition, table or factor, is not recognised.
 */
final class CounterQuery {
    private static final String INPUT = "acctinputoctets";
    private static final String OUTPUT = "acctoutputoctets";

    private static final Pattern SELECT =
            Pattern.compile(
                    "select(.+?)(?:as[a-z_]+)?fromradacctwhereusername="
                            + "%\\{(?:%k|(?:sql-|stripped-)?user-name)}(.*)");

    /** The start of a session in seconds, in the three dialects. */
    private static final Pattern START =
            Pattern.compile(
                    "unix_timestamp\\(acctstarttime\\)|extract\\(epochfromacctstarttime\\)|strftime\\(%%?s,acctstarttime\\)");

    private static final Map<String, Measure> SUMS =
            Map.of(
                    "sum" + INPUT + "+" + OUTPUT,
                    Measure.VOLUME,
                    "sum" + OUTPUT + "+" + INPUT,
                    Measure.VOLUME,
                    "sum" + INPUT + "+sum" + OUTPUT,
                    Measure.VOLUME,
                    "sum" + OUTPUT + "+sum" + INPUT,
                    Measure.VOLUME,
                    "sum" + INPUT,
                    Measure.INPUT,
                    "sum" + OUTPUT,
                    Measure.OUTPUT,
                    "sumacctsessiontime",
                    Measure.TIME,
                    "sumacctsessiontime-greatest%b-START",
                    Measure.TIME);

    private static final Set<String> SINCE_FIRST =
            Set.of("maxtime_to_sectimediffnow,acctstarttime", "extractepochfromnow-acctstarttime");

    /** The conditions by which a query keeps to the counter's own period. */
    private static final Pattern IN_PERIOD =
            Pattern.compile(
                    "and(START(\\+acctsessiontime)?>=?%b|STARTbetween%band%e"
                            + "|acctstarttime>=?(from_unixtime|to_timestamp)%b)");

    private static final Set<String> THIS_MONTH =
            Set.of(
                    "andmonthacctstarttime=monthnowandyearacctstarttime=yearnow",
                    "andyearacctstarttime=yearnowandmonthacctstarttime=monthnow");

    private static final Map<String, Period> RESETS =
            Map.of(
                    "daily",
                    Period.DAY,
                    "weekly",
                    Period.WEEK,
                    "monthly",
                    Period.MONTH,
                    "never",
                    Period.TOTAL);

    private CounterQuery() {}

    /** Returns the quota that counts the same as a query with this {@code reset}. */
    static Optional<QuotaType> recognise(String query, String reset) {
        Matcher select = SELECT.matcher(normalised(query));
        if (!select.matches() || !RESETS.containsKey(reset)) {
            return Optional.empty();
        }
        String counted = select.group(1).replaceAll("ifnull|coalesce|,0(?!\\d)", "");
        String condition = select.group(2);
        if (SINCE_FIRST.contains(counted) && condition.equals("orderbyacctstarttimelimit1")) {
            return Optional.of(QuotaType.VALIDITY).filter(type -> reset.equals("never"));
        }
        return Optional.ofNullable(SUMS.get(counted))
                .flatMap(
                        measure ->
                                period(condition, RESETS.get(reset))
                                        .filter(
                                                period ->
                                                        !counted.contains("%b")
                                                                || period == RESETS.get(reset))
                                        .map(period -> new QuotaType(measure, period)));
    }

    /** The query decides on the period: without a condition it counts everything. */
    private static Optional<Period> period(String condition, Period reset) {
        if (condition.isEmpty()) {
            return Optional.of(Period.TOTAL);
        }
        if (THIS_MONTH.contains(condition)) {
            return Optional.of(Period.MONTH);
        }
        if (condition.matches("anddateacctstarttime=(curdate|current_date|datenow)")) {
            return Optional.of(Period.DAY);
        }
        return Optional.of(reset).filter(period -> IN_PERIOD.matcher(condition).matches());
    }

    /** Drops case, spaces, quotes and parentheses, which differ between sites. */
    private static String normalised(String query) {
        String text = query.toLowerCase(Locale.ROOT).replaceAll("[\\s'`\\\\;&]", "");
        return START.matcher(text).replaceAll("START").replace("%%", "%").replaceAll("[()]", "");
    }
}
