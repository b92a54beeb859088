package io.understudy.ejb.management;

import jakarta.persistence.Query;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The order of a paged list. A repository maps the column to its sort keys, the last of which is
 * unique, so the column's name never becomes part of a query.
 */
public record SortOrder(String column, boolean descending) {

    /** Reads {@code name}, or {@code -name} for descending order. */
    public static SortOrder of(String text) {
        boolean descending = text.startsWith("-");
        return new SortOrder(descending ? text.substring(1) : text, descending);
    }

    /** Returns {@code ASC} or {@code DESC}. */
    public String direction() {
        return descending ? "DESC" : "ASC";
    }

    /** Returns the comparison operator that selects later rows. */
    public String later() {
        return descending ? "<" : ">";
    }

    /** Returns an ORDER BY clause for SQL or JPQL. */
    public String orderBy(List<String> keys) {
        return keys.stream()
                .map(key -> key + " " + direction())
                .collect(Collectors.joining(", ", " ORDER BY ", ""));
    }

    /** Returns a JPQL condition for the rows after the one whose values {@link #bind} sets. */
    public String andAfter(List<String> keys) {
        int last = keys.size() - 1;
        String condition = "%s %s :key%s".formatted(keys.get(last), later(), last);
        for (int i = last - 1; i >= 0; i--) {
            condition =
                    "(%1$s %2$s :key%3$s OR (%1$s = :key%3$s AND %4$s))"
                            .formatted(keys.get(i), later(), i, condition);
        }
        return " AND " + condition;
    }

    /** Sets the parameters of {@link #andAfter}, one for each key. */
    public static void bind(Query query, List<?> values) {
        for (int i = 0; i < values.size(); i++) {
            query.setParameter("key" + i, values.get(i));
        }
    }
}
