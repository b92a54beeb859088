package io.understudy.part.view;

/**
 * A column of a spreadsheet.
 *
 * @param heading as written in the file; empty if it has none
 * @param field that is read from it; empty if the column is ignored
 */
public record SheetColumn(String heading, String field) {}
