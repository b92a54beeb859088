package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.text.Phrase;
import org.junit.jupiter.api.Test;

/** The blame for a server's end, by the words of PostgreSQL 18. */
class ServerEndedExceptionTest {

    private static final String OPENED =
            """
            LOG:  starting PostgreSQL 18.6
            LOG:  database system was interrupted while in recovery at log time 2026-12-22
            """;
    private static final String GIVEN_UP =
            """
            LOG:  startup process (PID 9) exited with exit code 1
            LOG:  aborting startup due to startup process failure
            """;

    private static boolean isCopyDamaged(String log) {
        return new ServerEndedException(Phrase.plain("ended"), log).isCopyDamaged();
    }

    @Test
    void the_copy_is_where_what_it_holds_cannot_be_read() {
        assertTrue(
                isCopyDamaged(
                        OPENED
                                + "PANIC:  could not locate a valid checkpoint record\n"
                                + GIVEN_UP));
        assertTrue(isCopyDamaged("FATAL:  incorrect checksum in control file\n"));
        assertTrue(isCopyDamaged("FATAL:  \"/d/data\" is not a valid data directory\n"));
    }

    @Test
    void the_copy_is_not_where_settings_or_host_keep_the_server_from_it() {
        assertFalse(
                isCopyDamaged(
                        OPENED
                                + "FATAL:  recovery aborted because of insufficient parameter"
                                + " settings\n"
                                + GIVEN_UP));
        assertFalse(
                isCopyDamaged(
                        OPENED
                                + "FATAL:  could not write to file \"pg_wal/xlogtemp.9\": No space"
                                + " left on device\n"
                                + GIVEN_UP));
        assertFalse(isCopyDamaged("FATAL:  could not create any TCP/IP sockets\n"));
        assertFalse(
                isCopyDamaged(
                        "FATAL:  could not access file \"missing\": No such file or directory"));
        assertFalse(isCopyDamaged("FATAL:  configuration file \"p.conf\" contains errors"));
        assertFalse(
                isCopyDamaged(
                        "FATAL:  could not map anonymous shared memory: Cannot allocate memory"));
    }

    @Test
    void the_copy_is_not_where_a_server_was_killed_while_clients_waited() {
        assertFalse(isCopyDamaged(OPENED + "FATAL:  the database system is starting up\n"));
    }

    @Test
    void it_tells_the_last_complaint() {
        String log = "10:00 [9] FATAL:  first\n10:01 [9] FATAL:  second\n10:02 [9] LOG:  third\n";
        assertEquals("second", new ServerEndedException(Phrase.plain("ended"), log).words());
    }
}
