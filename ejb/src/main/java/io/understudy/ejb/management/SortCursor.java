package io.understudy.ejb.management;

import java.time.DateTimeException;
import java.util.List;
import java.util.function.Function;

/**
 * The position after a page, as {@code VALUE/ID} of its last row. It holds the sorted value itself,
 * so the next page starts at the same place even if that row has changed or is gone.
 */
public final class SortCursor {

    private SortCursor() {}

    /** Returns the cursor after a row, whose ID has no slash. */
    public static String write(Object value, Object id) {
        return value + "/" + id;
    }

    /** Returns the parsed value and ID; nothing if the text is not such a cursor. */
    public static List<Object> read(
            String text, Function<String, ?> value, Function<String, ?> id) {
        int slash = text.lastIndexOf('/');
        try {
            return slash < 0
                    ? List.of()
                    : List.of(
                            value.apply(text.substring(0, slash)),
                            id.apply(text.substring(slash + 1)));
        } catch (DateTimeException | IllegalArgumentException e) {
            return List.of();
        }
    }
}
