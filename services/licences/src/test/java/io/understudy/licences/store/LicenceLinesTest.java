package io.understudy.licences.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.part.store.BoundSql;
import io.understudy.part.store.PartPostgres;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("servers")
class LicenceLinesTest {
    private static final String SESSIONS = " FROM pg_stat_activity WHERE application_name = 'test'";

    @Test
    void sequentialRequestsShareOneConnectionAndNoneFailsAfterItWasLost() throws Exception {
        try (PartPostgres postgres = new PartPostgres();
                LicenceLines lines = new LicenceLines(postgres::place, 8)) {
            for (int i = 0; i < 8; i++) {
                assertEquals(1, request(lines));
            }
            assertEquals("1", postgres.query("SELECT count(*)" + SESSIONS));

            postgres.query("SELECT pg_terminate_backend(pid, 20000)" + SESSIONS);

            assertEquals(1, request(lines));
        }
    }

    private static long request(LicenceLines lines) throws SQLException {
        return lines.change(connection -> BoundSql.number(connection, "SELECT 1"));
    }
}
