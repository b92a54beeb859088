package io.understudy.ejb.management;

/** Sorts a text column of IP addresses, ranges and host names numerically. */
public final class AddressSortKey {

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])";
    private static final String GROUP = "[0-9a-fA-F]{1,4}";
    private static final String IPV4 = "^%1$s([.]%1$s){3}(/|$)".formatted(OCTET);
    private static final String IPV6 = "^%1$s(:%1$s){7}(/|$)".formatted(GROUP);
    private static final String SHORT_IPV6 =
            "^(|%1$s(:%1$s)*)::(|%1$s(:%1$s)*)(/|$)".formatted(GROUP);
    private static final String EIGHT_GROUPS = "([^:]+:+){7}[^:/]";

    /** One invalid cast would fail the query, and pg_input_is_valid needs PostgreSQL 16. */
    private static final String SQL =
            "CASE WHEN ? ~ '%s' OR ? ~ '%s' OR (? ~ '%s' AND ? !~ '%s')"
                            .formatted(IPV4, IPV6, SHORT_IPV6, EIGHT_GROUPS)
                    + " THEN CAST(split_part(?, '/', 1) AS inet) END";

    private AddressSortKey() {}

    /** Returns a JPQL expression for the address in a field, which is null for a host name. */
    public static String of(String field) {
        int uses = (int) SQL.chars().filter(c -> c == '?').count();
        return "SQL('" + SQL.replace("'", "''") + "'" + (", " + field).repeat(uses) + ")";
    }
}
