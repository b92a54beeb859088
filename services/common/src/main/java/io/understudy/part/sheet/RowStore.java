package io.understudy.part.sheet;

import io.understudy.part.store.SealedSecrets;
import io.understudy.part.view.SheetFault;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Users, devices or the like, as imports see them: all rows of one are read, changed and put back
 * together.
 *
 * @param <R> all rows of one
 */
public interface RowStore<R> {

    /** One row of a spreadsheet, read. */
    record Entry<R>(String key, String name, R rows, List<SheetFault> faults) {}

    /** Returns the fields that a spreadsheet may have; without the first one it is none. */
    List<String> fields();

    /** Returns what the rows describe, which decides what their headings mean. */
    SheetSubject subject();

    /** Returns the class of the rows, for keeping them. */
    Class<R> type();

    /** Returns by what one is told, in whatever spelling the name is. */
    String key(String name);

    /** Returns the key of the object that a row of a spreadsheet describes. */
    default String keyOf(Map<String, String> cells) {
        return key(cells.get(fields().get(0)).strip());
    }

    /**
     * Returns the keys that compete with this one for a stored object. An import calls {@link
     * #load} in chunks, and adds those of these keys that occur anywhere in the file.
     */
    default List<String> relatedKeys(String key) {
        return List.of();
    }

    /** Returns the rows of those that are there, under their keys. */
    Map<String, R> load(Connection connection, Collection<String> keys) throws SQLException;

    /**
     * Reads a row of a spreadsheet.
     *
     * @param cells by field; a column that the sheet lacks leaves things as they are
     * @param former what is there; null for a new one
     */
    Entry<R> read(int row, Map<String, String> cells, R former);

    /**
     * Returns the values of an object by field for the preview, without secrets. If the first field
     * is left out, the name of the {@link Entry} is shown for it.
     */
    Map<String, Object> values(R rows);

    /** Returns the groups that these objects name and that do not exist yet. */
    default List<String> newGroups(Connection connection, Collection<R> rows) throws SQLException {
        return List.of();
    }

    /**
     * Returns the keys of those that have data of their own, which undoing their import must not
     * delete.
     */
    default Collection<String> inUse(Connection connection, Collection<String> keys)
            throws SQLException {
        return List.of();
    }

    /** Returns whether both say the same. */
    boolean isSame(R one, R other);

    /** Puts rows in the place of those that are there; null removes them. */
    void store(Connection connection, Map<String, R> former, Map<String, R> next)
            throws SQLException;

    /** Returns the keys that {@link #store} is to remove. */
    static List<String> removed(Map<String, ?> next) {
        return next.keySet().stream().filter(key -> next.get(key) == null).toList();
    }

    /** Returns something for each key that {@link #store} is to write. */
    static <R, T> List<T> written(Map<String, R> next, BiFunction<String, R, T> form) {
        return next.keySet().stream()
                .filter(key -> next.get(key) != null)
                .map(key -> form.apply(key, next.get(key)))
                .toList();
    }

    /** Returns a secret as the database may have it, the same one if it says the same. */
    static String kept(Optional<SealedSecrets> secrets, String wanted, String stored) {
        if (stored != null && wanted.equals(SealedSecrets.plain(secrets, stored).orElse(""))) {
            return stored;
        }
        return secrets.map(s -> s.seal(wanted)).orElse(wanted);
    }
}
