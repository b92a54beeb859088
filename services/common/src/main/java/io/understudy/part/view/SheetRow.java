package io.understudy.part.view;

import java.util.List;
import java.util.Map;

/**
 * A valid row of a spreadsheet, as it would be stored.
 *
 * @param row as the spreadsheet counts it
 * @param values by field, for every mapped column that holds no secret
 * @param secrets the secret fields that are filled in; their values are never shown
 */
public record SheetRow(int row, Change change, Map<String, String> values, List<String> secrets) {

    /** How the row compares with what is stored. */
    public enum Change {
        NEW,
        CHANGED,
        SAME
    }
}
