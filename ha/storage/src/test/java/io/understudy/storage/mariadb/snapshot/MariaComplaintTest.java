package io.understudy.storage.mariadb.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The reason is found in what each program and version writes around it. */
class MariaComplaintTest {

    private static void assertReason(int code, String said, String written) {
        assertEquals(new MariaComplaint(code, said), MariaComplaint.in(written));
    }

    @Test
    void notTheCommandThatFailedNorTheDashesAroundIt() {
        assertReason(
                2006,
                "Server has gone away",
                """
                --------------
                INSERT INTO `t` VALUES
                ('ERROR 1 (x): secret')
                --------------

                ERROR 2006 (HY000) at line 25: Server has gone away
                """);
        assertReason(
                0,
                "it ended without giving a reason",
                "--------------\nINSERT INTO `t` VALUES\n('secret')");
    }

    @Test
    void notAWarningBeforeIt() {
        assertReason(
                1045,
                "\"Access denied for user 'a'@'b'\" when trying to connect",
                """
                mysqldump: Deprecated program name. It will be removed in a future release
                WARNING: option --ssl-verify-server-cert is disabled
                mysqldump: Got error: 1045: "Access denied for user 'a'@'b'" when trying to connect
                """);
        assertReason(
                0,
                "unknown option '--x'",
                "mariadb: Deprecated program name. Use x\n/usr/bin/mariadb: unknown option '--x'");
    }

    @Test
    void theCodeBehindTheReasonToo() {
        assertReason(
                1356,
                "Couldn't execute 'SHOW FIELDS FROM `v`': View 'bv.v' references invalid table(s)",
                "mariadb-dump: Couldn't execute 'SHOW FIELDS FROM `v`': View 'bv.v' references"
                        + " invalid table(s) (1356)");
        assertReason(
                2013,
                "Lost connection to server during query when dumping table `big` at row: 0",
                "mariadb-dump: Error 2013: Lost connection to server during query when dumping"
                        + " table `big` at row: 0");
        assertReason(0, "exit status 137", "exit status 137");
    }
}
