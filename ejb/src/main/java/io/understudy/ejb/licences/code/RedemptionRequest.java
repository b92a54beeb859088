package io.understudy.ejb.licences.code;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A host file with authorisation codes, which may be typed, in a spreadsheet, or both. */
public record RedemptionRequest(
        @Schema(description = "The text of the host file") String hostFile,
        List<String> codes,
        @Schema(description = "A CSV or XLSX file in Base64, with the column 'code' or no headings")
                String spreadsheet,
        @Schema(description = "Of a CSV file without a byte order mark; UTF-8 by default")
                String encoding) {}
