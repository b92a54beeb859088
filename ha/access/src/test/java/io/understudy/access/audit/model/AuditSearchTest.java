package io.understudy.access.audit.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class AuditSearchTest {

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

    private static AuditSearch search(String text, String after) {
        return new AuditSearch(text, "", "", "", after, 50);
    }

    @Test
    void findsWordsInAnyCaseAndGoesOnAfterThePlace() {
        AuditRecord first = record(1, "2026-01-02T12:00:00+01:00", "li.wei");
        AuditRecord second = record(2, "2026-01-02T11:00:00Z", "li.wei");
        assertTrue(search("SwitchOver", "").fits(first));
        assertFalse(search("failover", "").fits(first));
        // One moment, written with two offsets: the number decides.
        assertEquals(
                List.of(second, first),
                List.of(first, second).stream().sorted(AuditRecord.NEWEST_FIRST).toList());
        assertTrue(search("", second.place()).fits(first));
        assertFalse(search("", first.place()).fits(second));
    }
}
