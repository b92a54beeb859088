package io.understudy.web.part;

import io.understudy.ejb.management.SortOrder;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.problem.Malformed;
import java.util.List;

/** Parses the query parameter {@code sort} of a paged list. */
public final class SortParameter {

    /** The start of the parameter's description, which the columns complete. */
    public static final String DESCRIPTION =
            "The column to sort by, after '-' for descending order; the same on every page: ";

    private SortParameter() {}

    /**
     * Returns the requested order, or refuses a column that the list does not offer.
     *
     * @param offered the default order, and then the other columns
     */
    public static SortOrder parse(String given, String... offered) throws RefusedException {
        SortOrder order = SortOrder.of(given == null || given.isEmpty() ? offered[0] : given);
        List<String> columns =
                List.of(offered).stream().map(one -> SortOrder.of(one).column()).toList();
        if (!columns.contains(order.column())) {
            throw Malformed.value("sort", given, Phrase.of("write", String.join(", ", columns)));
        }
        return order;
    }
}
