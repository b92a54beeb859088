package io.understudy.ejb.aaa.nas;

import io.understudy.aaa.policy.Device;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.part.sheet.Cells;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetSubject;
import io.understudy.part.sheet.YesOrNo;
import io.understudy.part.store.SealedSecrets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Maps NAS entries to and from spreadsheet rows. An instance serves one pass of one import. */
public final class NasSheet implements RowStore<NasValues> {

    static final List<String> EXPORT_COLUMNS =
            List.of("address", "name", "kind", "signed", "note", "coaPort");

    private final NasBulkStore table = new NasBulkStore();
    private final Optional<SealedSecrets> cipher;

    public NasSheet(Optional<SealedSecrets> cipher) {
        this.cipher = cipher;
    }

    static List<String> exportRow(NasValues nas) {
        return Arrays.asList(
                nas.address(),
                nas.name(),
                nas.kind(),
                nas.signed(),
                nas.note(),
                Objects.toString(nas.coaPort(), ""));
    }

    @Override
    public List<String> fields() {
        return List.of("address", "name", "secret", "kind", "signed", "note", "coaPort");
    }

    @Override
    public SheetSubject subject() {
        return SheetSubject.DEVICES;
    }

    @Override
    public Class<NasValues> type() {
        return NasValues.class;
    }

    @Override
    public String key(String address) {
        return NasAddresses.key(address);
    }

    @Override
    public Map<String, NasValues> load(Connection connection, Collection<String> keys)
            throws SQLException {
        return table.byKeys(connection, keys);
    }

    @Override
    public Entry<NasValues> read(int row, Map<String, String> cells, NasValues former) {
        NasValues current = former == null ? NasValues.EMPTY : former;
        NasRequest request =
                new NasRequest(
                        cells.get("address"),
                        cells.getOrDefault("name", current.name()),
                        cells.getOrDefault("kind", current.kind()),
                        YesOrNo.normalise(cells.getOrDefault("signed", current.signed())),
                        cells.get("secret"),
                        cells.getOrDefault("note", current.note()),
                        null,
                        coaPort(cells.get("coaPort")));
        RadiusFields fields = new RadiusFields(row);
        NasValues edited = current.apply(request, fields, cipher);
        return new Entry<>(
                key(Objects.toString(edited.address(), "")),
                edited.name(),
                edited,
                fields.faults());
    }

    private static Integer coaPort(String cell) {
        if (cell == null) {
            return null;
        }
        return cell.isBlank() ? Device.USUAL_CHANGE_PORT : Cells.wholeNumber(cell).orElse(0);
    }

    @Override
    public Map<String, Object> values(NasValues nas) {
        return Map.of(
                "address",
                nas.address(),
                "name",
                nas.name(),
                "kind",
                nas.kind(),
                "signed",
                nas.signed(),
                "note",
                Objects.toString(nas.note(), ""),
                "coaPort",
                Objects.toString(nas.coaPort(), ""));
    }

    @Override
    public boolean isSame(NasValues one, NasValues other) {
        return one.equals(other);
    }

    @Override
    public void store(
            Connection connection, Map<String, NasValues> former, Map<String, NasValues> next)
            throws SQLException {
        table.delete(
                connection,
                RowStore.removed(next).stream()
                        .map(former::get)
                        .filter(Objects::nonNull)
                        .map(NasValues::id)
                        .toList());
        table.save(connection, RowStore.written(next, (key, nas) -> nas));
    }
}
