package io.understudy.web.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.access.audit.model.AuditRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditCsvTest {

    private static AuditRecord record(long number, String time, String who) {
        return new AuditRecord(
                number,
                time,
                "alpha",
                who,
                "session",
                "192.0.2.7",
                "instance.move",
                "POST instances/nms/switchover",
                "",
                "",
                "DONE",
                "patch day",
                1,
                "",
                null,
                null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\t=1", "  =1", "＝1", "＠x", "\r=1"})
    void aSpreadsheetTakesEveryFieldAsText(String who) {
        String line = AuditCsv.lines(List.of(record(1, "2026-01-02T12:00:00Z", who)));
        assertTrue(line.contains(",\"'" + who + "\","), line);
    }

    @Test
    void quotationMarksAreDoubled() {
        String line = AuditCsv.lines(List.of(record(1, "2026-01-02T12:00:00Z", "a\"b,c")));
        assertTrue(line.contains(",\"a\"\"b,c\","), line);
    }

    @Test
    void emptyFieldsAreQuotedAndLinesEndWithCrLf() {
        String expected = "'','','0','','','','','','','','NO_ANSWER','','0','',''\r\n";
        assertEquals(expected.replace('\'', '"'), AuditCsv.missing("-", "NO_ANSWER"));
    }
}
