package io.understudy.licences.pair;

import io.understudy.licences.store.LicenceFields;
import io.understudy.licences.view.ClassRule;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetSubject;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of classes: one row for each class of standby, as a spreadsheet brings them. */
public final class ClassRows implements RowStore<ClassRule> {

    /** Returns all rules, by name. */
    public static List<ClassRule> all(Connection connection) throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT * FROM understudy_licence_class ORDER BY name",
                ClassRows::rule);
    }

    private static ClassRule rule(ResultSet row) throws SQLException {
        return new ClassRule(
                row.getString("name"),
                BoundSql.texts(row, "backs"),
                BoundSql.texts(row, "backs_two"));
    }

    /**
     * Returns whether a standby may back main servers; without any rule it may back one or two.
     *
     * @param mains their classes, one for each server
     */
    static boolean allow(List<ClassRule> rules, String standby, List<String> mains) {
        if (rules.isEmpty() || mains.size() > 2) {
            return mains.size() <= 2;
        }
        return rules.stream()
                .filter(rule -> rule.name().equals(standby))
                .anyMatch(
                        rule ->
                                (mains.size() == 1 ? rule.backs() : rule.backsTwo())
                                        .contains(together(mains.stream())));
    }

    static String together(Stream<String> classes) {
        return classes.map(String::strip).sorted().collect(Collectors.joining("+"));
    }

    /** Enters a rule, or changes it. */
    public void enter(Connection connection, ClassRule given)
            throws SQLException, ServiceException {
        LicenceFields fields = new LicenceFields(0);
        ClassRule rule =
                read(
                        fields,
                        given.name(),
                        String.join(",", Objects.requireNonNullElse(given.backs(), List.of())),
                        String.join(",", Objects.requireNonNullElse(given.backsTwo(), List.of())));
        fields.check();
        store(connection, Map.of(), Map.of(rule.name(), rule));
    }

    /** Takes rules away by name. */
    public static void remove(Connection connection, Collection<String> names) throws SQLException {
        BoundSql.change(
                connection, "DELETE FROM understudy_licence_class WHERE name = ANY (?)", names);
    }

    private static ClassRule read(
            LicenceFields fields, String name, String backs, String backsTwo) {
        List<String> pairs = new ArrayList<>();
        for (String pair : fields.names("backstwo", backsTwo)) {
            String[] two = pair.split("[+＋]", -1);
            if (two.length != 2 || two[0].isBlank() || two[1].isBlank()) {
                fields.add("backstwo", FieldFault.NO_PAIRS, pair);
            }
            pairs.add(together(Stream.of(two)));
        }
        return new ClassRule(
                fields.needed("class", name),
                fields.names("backs", backs),
                pairs.stream().distinct().sorted().toList());
    }

    @Override
    public List<String> fields() {
        return List.of("class", "backs", "backstwo");
    }

    @Override
    public SheetSubject subject() {
        return SheetSubject.LICENCES;
    }

    @Override
    public Class<ClassRule> type() {
        return ClassRule.class;
    }

    @Override
    public String key(String name) {
        return LicenceFields.plain(name);
    }

    @Override
    public Map<String, ClassRule> load(Connection connection, Collection<String> keys)
            throws SQLException {
        return BoundSql.byFirst(
                connection,
                "SELECT * FROM understudy_licence_class WHERE name = ANY (?)",
                ClassRows::rule,
                keys);
    }

    @Override
    public Entry<ClassRule> read(int row, Map<String, String> cells, ClassRule former) {
        LicenceFields fields = new LicenceFields(row);
        ClassRule there = former == null ? new ClassRule("", List.of(), List.of()) : former;
        ClassRule rule =
                read(
                        fields,
                        cells.get("class"),
                        cells.getOrDefault("backs", String.join(",", there.backs())),
                        cells.getOrDefault("backstwo", String.join(",", there.backsTwo())));
        return new Entry<>(rule.name(), rule.name(), rule, fields.faults());
    }

    @Override
    public Map<String, Object> values(ClassRule rule) {
        return Map.of("backs", rule.backs(), "backstwo", rule.backsTwo());
    }

    @Override
    public boolean isSame(ClassRule one, ClassRule other) {
        return one.equals(other);
    }

    @Override
    public void store(
            Connection connection, Map<String, ClassRule> former, Map<String, ClassRule> next)
            throws SQLException {
        remove(connection, next.keySet());
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_licence_class SELECT a, string_to_array(b, ','), string_to_array(c, ',') FROM unnest(?, ?, ?) t (a, b, c)",
                RowStore.written(
                        next,
                        (name, rule) ->
                                new String[] {
                                    name,
                                    String.join(",", rule.backs()),
                                    String.join(",", rule.backsTwo())
                                }));
    }
}
