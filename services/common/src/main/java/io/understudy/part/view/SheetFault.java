package io.understudy.part.view;

/**
 * One thing wrong with what was entered: in a form, or in a row of a spreadsheet.
 *
 * @param row as the spreadsheet counts it; 0 for a form
 * @param field which column or field
 * @param code names the kind, like {@code NO_TIME}
 * @param value what is there; empty for secrets
 */
public record SheetFault(int row, String field, String code, String value) {}
