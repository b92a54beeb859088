package io.understudy.web.audit;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.QuoteStrategies;
import io.understudy.access.audit.model.AuditRecord;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats audit records as CSV (RFC 4180), protected against formula injection. */
final class AuditCsv {

    /** The header line, with the byte order mark that Excel needs to detect UTF-8. */
    static final String HEAD =
            "\ufeff"
                    + line(
                            Stream.of(
                                    "time",
                                    "member",
                                    "number",
                                    "who",
                                    "how",
                                    "from",
                                    "permission",
                                    "object",
                                    "before",
                                    "after",
                                    "outcome",
                                    "comment",
                                    "times",
                                    "action",
                                    "operation"));

    /** Characters that start a spreadsheet formula, including full-width forms. */
    private static final String FORMULA = "=+-@\t\r\n\uff1d\uff0b\uff0d\uff20";

    /** The placeholder for an unknown value in a record. */
    private static final String NOBODY = "-";

    private AuditCsv() {}

    /** Returns one line per record. */
    static String lines(List<AuditRecord> records) {
        return records.stream().map(AuditCsv::line).collect(Collectors.joining());
    }

    /** Returns a line whose outcome column explains why a member's records are missing. */
    static String missing(String member, String why) {
        return line(
                new AuditRecord(
                        0, "", member, "", "", "", "", "", "", "", why, "", 0, "", null, null));
    }

    private static String line(AuditRecord record) {
        return line(
                Stream.of(
                        record.time(),
                        record.member(),
                        Long.toString(record.number()),
                        record.who(),
                        record.how(),
                        record.from(),
                        record.permission(),
                        record.object(),
                        record.before(),
                        record.after(),
                        record.outcome(),
                        record.comment(),
                        Integer.toString(record.times()),
                        Objects.toString(record.action(), ""),
                        Objects.toString(record.operation(), "")));
    }

    private static String line(Stream<String> fields) {
        StringWriter line = new StringWriter();
        try (CsvWriter csv =
                CsvWriter.builder()
                        .quoteStrategy(QuoteStrategies.ALWAYS)
                        .bufferSize(0)
                        .build(line)) {
            csv.writeRecord(fields.map(AuditCsv::field).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line.toString();
    }

    private static String field(String text) {
        if (text.equals(NOBODY)) {
            return "";
        }
        String rest = text.stripLeading();
        boolean calculates =
                !text.isEmpty() && FORMULA.indexOf(text.charAt(0)) >= 0
                        || !rest.isEmpty() && FORMULA.indexOf(rest.charAt(0)) >= 0;
        return calculates ? "'" + text : text;
    }
}
