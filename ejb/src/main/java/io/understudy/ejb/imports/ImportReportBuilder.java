package io.understudy.ejb.imports;

import io.understudy.part.sheet.Cells;
import io.understudy.part.sheet.ParsedRow;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetLayout;
import io.understudy.part.view.SheetFault;
import io.understudy.part.view.SheetReport;
import io.understudy.part.view.SheetRow;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Counts the rows of an import, and keeps a bounded number of examples for its report. */
final class ImportReportBuilder<R> {

    private static final int MAX_ERRORS = 200;
    private static final int MAX_ERROR_CHARACTERS = 500;
    private static final int MAX_NAMES = 5;
    private static final int MAX_PREVIEW_ROWS = 20;
    private static final int MAX_GROUPS = 200;
    private static final Pattern UNICODE = Pattern.compile("(?i)utf.*|xlsx");

    private final RowStore<R> store;
    private final SheetLayout layout;
    private final List<SheetFault> errors = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final List<SheetRow> preview = new ArrayList<>();
    private final TreeSet<String> newGroups = new TreeSet<>();
    private int nonAsciiRows;
    private int created;
    private int changed;
    private int unchanged;
    private int invalid;

    ImportReportBuilder(RowStore<R> store, SheetLayout layout) {
        this.store = store;
        this.layout = layout;
    }

    void addValid(ParsedRow<R> row, SheetRow.Change change) {
        switch (change) {
            case NEW -> created++;
            case CHANGED -> changed++;
            case SAME -> unchanged++;
        }
        if (names.size() < MAX_NAMES) {
            names.add(row.name());
        }
        if (nonAsciiRows < MAX_PREVIEW_ROWS && showsLegacyEncoding(row)) {
            preview.add(nonAsciiRows++, row.preview(store, layout.mapping().fields(), change));
        } else if (preview.size() < MAX_PREVIEW_ROWS) {
            preview.add(row.preview(store, layout.mapping().fields(), change));
        }
    }

    /** Only such rows show whether the user has named the right encoding, so they come first. */
    private boolean showsLegacyEncoding(ParsedRow<R> row) {
        return !UNICODE.matcher(layout.encoding()).matches()
                && row.entry().cells().entrySet().stream()
                        .filter(cell -> !Cells.isSecret(cell.getKey()))
                        .anyMatch(cell -> cell.getValue().chars().anyMatch(c -> c > 0x7f));
    }

    void addInvalid(List<SheetFault> ofRow) {
        invalid++;
        ofRow.stream()
                .limit(MAX_ERRORS - errors.size())
                .map(ImportReportBuilder::shortened)
                .forEach(errors::add);
    }

    private static SheetFault shortened(SheetFault error) {
        return error.value().length() <= MAX_ERROR_CHARACTERS
                ? error
                : new SheetFault(
                        error.row(),
                        error.field(),
                        error.code(),
                        error.value().substring(0, MAX_ERROR_CHARACTERS) + "…");
    }

    void addGroups(List<String> groups) {
        newGroups.addAll(groups);
        while (newGroups.size() > MAX_GROUPS) {
            newGroups.pollLast();
        }
    }

    int rows() {
        return created + changed + unchanged + invalid;
    }

    boolean hasErrors() {
        return invalid > 0;
    }

    SheetReport build(long importId) {
        return new SheetReport(
                importId,
                layout.encoding(),
                layout.mapping().fields(),
                layout.mapping().ignored(),
                rows(),
                created,
                changed,
                unchanged,
                invalid,
                List.copyOf(errors),
                List.copyOf(names),
                store.fields(),
                layout.headingRow().isPresent() ? layout.headingRow().getAsInt() : null,
                layout.mapping().columns(),
                layout.mapping().unresolved(),
                preview.stream().limit(MAX_PREVIEW_ROWS).toList(),
                List.copyOf(newGroups));
    }
}
