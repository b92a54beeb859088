package io.understudy.ejb.aaa.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.aaa.store.UserIndexes;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The names of all users, so that a text search can match, count and page them without scanning the
 * rules. 200,000 names take about 5 MB. The database folds the case, as in every other search.
 */
final class UserNames {

    /** Each name, and then its lower case if that differs. */
    private static final String NAMES =
            """
            SELECT coalesce(string_agg(name || decode('00', 'hex') || folded || decode('00', 'hex'), '' ORDER BY name), '')
            FROM (SELECT convert_to(username, 'UTF8') AS name,
                    convert_to(coalesce(nullif(lower(username COLLATE "default"), username COLLATE "default"), ''), 'UTF8') AS folded
                FROM (%s) u) f
            """
                    .formatted(UserSearch.ALL_NAMES);

    private static final String JOINED =
            "SELECT coalesce(string_agg(convert_to(username, 'UTF8') || decode('00', 'hex'), ''), '') FROM (%s) u";

    /** Notes and sponsors cannot be cached, because no counter tells of their changes. */
    private static final String BY_PROFILE =
            "SELECT username FROM understudy_user"
                    + " WHERE position(lower(?) IN lower(concat_ws(' ', username, note, host))) > 0";

    private final byte[] bytes;

    /** Name {@code i} starts at {@code starts[2 * i]}, and its lower case at the next entry. */
    private final int[] starts;

    private final BitSet vouchers;

    private UserNames(byte[] bytes, byte[] voucherNames) {
        this.bytes = bytes;
        starts = startsIn(bytes);
        vouchers = positionsOf(voucherNames);
    }

    static UserNames read(Connection connection) throws SQLException {
        UserSearch.preferIndexOrder(connection);
        byte[] names = bytes(connection, NAMES);
        UserSearch.resetPlanner(connection);
        return new UserNames(
                names, bytes(connection, JOINED.formatted(UserSearch.vouchers(connection))));
    }

    /** Returns a page for a filter that {@linkplain UserFilter#isTextOnly has only a text}. */
    RadiusUserRepository.NamePage search(
            Connection connection, UserFilter filter, SortOrder order, String after, int limit)
            throws SQLException {
        String text = filter.text();
        BitSet matches = positionsOf(bytes(connection, JOINED.formatted(BY_PROFILE), text));
        byte[] folded = bytes(connection, "SELECT convert_to(lower(?), 'UTF8')", text);
        IntStream.range(0, size()).filter(i -> contains(i, folded)).forEach(matches::set);
        UserIndexes.spellings(connection, List.of(text)).stream()
                .mapToInt(this::positionOf)
                .filter(position -> position >= 0)
                .forEach(matches::set);
        if (filter.withoutVouchers()) {
            matches.andNot(vouchers);
        }
        return new RadiusUserRepository.NamePage(
                page(matches, order.descending(), after, limit), matches.cardinality());
    }

    private List<String> page(BitSet matches, boolean descending, String after, int limit) {
        // The user who ended the previous page may have been deleted since.
        int cursor = positionOf(after);
        int next = cursor >= 0 ? cursor + 1 : -cursor - 1;
        int previous = after.isEmpty() ? size() - 1 : cursor >= 0 ? cursor - 1 : next - 1;
        List<String> names = new ArrayList<>();
        int i = descending ? matches.previousSetBit(previous) : matches.nextSetBit(next);
        while (i >= 0 && names.size() < limit) {
            names.add(new String(bytes, starts[2 * i], end(2 * i) - starts[2 * i], UTF_8));
            i = descending ? matches.previousSetBit(i - 1) : matches.nextSetBit(i + 1);
        }
        return names;
    }

    private boolean contains(int position, byte[] text) {
        int lower = 2 * position + 1;
        int entry = end(lower) > starts[lower] ? lower : lower - 1;
        for (int at = starts[entry]; at + text.length <= end(entry); at++) {
            if (Arrays.equals(bytes, at, at + text.length, text, 0, text.length)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the positions of those names that belong to a user. */
    private BitSet positionsOf(byte[] names) {
        BitSet positions = new BitSet();
        int[] from = startsIn(names);
        for (int i = 1; i < from.length; i++) {
            int position = positionOf(names, from[i - 1], from[i] - 1);
            if (position >= 0) {
                positions.set(position);
            }
        }
        return positions;
    }

    private int positionOf(String name) {
        byte[] encoded = name.getBytes(UTF_8);
        return positionOf(encoded, 0, encoded.length);
    }

    /** Returns what {@link Arrays#binarySearch(int[], int)} would. */
    private int positionOf(byte[] name, int from, int to) {
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order =
                    Arrays.compareUnsigned(
                            bytes, starts[2 * middle], end(2 * middle), name, from, to);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    private int size() {
        return starts.length / 2;
    }

    private int end(int entry) {
        return starts[entry + 1] - 1;
    }

    /** Returns where each zero-terminated text starts, and then the length of the array. */
    private static int[] startsIn(byte[] texts) {
        return IntStream.rangeClosed(0, texts.length)
                .filter(i -> i == 0 || texts[i - 1] == 0)
                .toArray();
    }

    private static byte[] bytes(Connection connection, String sql, Object... values)
            throws SQLException {
        return BoundSql.first(connection, sql, row -> row.getBytes(1), values).orElseThrow();
    }
}
