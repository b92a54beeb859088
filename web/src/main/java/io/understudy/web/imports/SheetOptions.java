package io.understudy.web.imports;

import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The query parameters that say how to read a spreadsheet; null if left out. */
public class SheetOptions {

    @Parameter(
            description =
                    "Of a CSV file without a byte order mark, such as GB18030; UTF-8 by default")
    @QueryParam("encoding")
    String encoding;

    @Parameter(
            description =
                    "The field of each column from left to right, like name,-,password: '-' ignores a"
                            + " column, 'auto' goes by its heading. With it, a dry run reports columns that"
                            + " cannot be mapped in 'unresolved' instead of refusing the file")
    @QueryParam("columns")
    String columns;

    @Parameter(description = "The row with the headings, 0 if there are none; left out: detected")
    @QueryParam("headingRow")
    String headingRow;
}
