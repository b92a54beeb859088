package io.understudy.ejb.imports;

/**
 * How a spreadsheet is to be imported.
 *
 * @param kind the name of a store of the {@link ImportTarget}
 * @param encoding chosen by the user; empty for UTF-8
 * @param who imports it; empty for a preview
 * @param columns the field of each column; empty to go by the headings
 * @param headingRow the row with the headings; empty to detect it
 */
public record ImportRequest(
        String kind, String encoding, String who, String columns, String headingRow) {

    boolean isPreview() {
        return who.isEmpty();
    }
}
