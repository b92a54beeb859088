package io.understudy.part.view;

import java.util.List;

/**
 * The changes that a spreadsheet would make, or has made.
 *
 * @param id of the import, by which it can be undone; 0 while nothing is changed
 * @param encoding in which the text was read; {@code xlsx} for a workbook
 * @param columns the fields that were found, in the order of the sheet
 * @param ignored headings that mean nothing here
 * @param rows how many things it names
 * @param made how many of them are new
 * @param changed how many differ from what is there
 * @param same how many do not
 * @param faultyRows how many cannot be taken; then nothing is
 * @param faults the first ones, row by row
 * @param sample the first names as they were read, to see whether the encoding is right
 * @param fields all that this kind of import can read; the first is required
 * @param headingRow 0 if the table has no headings; null if they were not found
 * @param mapping every column, from left to right
 * @param unresolved fields for which a column has to be chosen before any row is read
 * @param preview the first valid rows
 * @param newGroups groups that the rows name and that did not exist before
 */
public record SheetReport(
        long id,
        String encoding,
        List<String> columns,
        List<String> ignored,
        int rows,
        int made,
        int changed,
        int same,
        int faultyRows,
        List<SheetFault> faults,
        List<String> sample,
        List<String> fields,
        Integer headingRow,
        List<SheetColumn> mapping,
        List<String> unresolved,
        List<SheetRow> preview,
        List<String> newGroups) {}
