package io.understudy.aaa.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SearchFunctionsTest {

    private static final String BODY =
            "SELECT prosrc FROM pg_proc WHERE proname = 'understudy_person'";

    private Postgres postgres;
    private Connection updater;
    private Connection other;

    @BeforeEach
    void start() throws Exception {
        postgres = new Postgres();
        updater = RadiusTables.writable(postgres::place).connect();
        other = RadiusTables.writable(postgres::place).connect();
    }

    @AfterEach
    void stop() throws Exception {
        updater.close();
        other.close();
        postgres.close();
    }

    /** Most are a MAC address with separators anywhere, or one character away from that. */
    private static List<String[]> names() {
        Random random = new Random(1);
        String digits = "0129afAF";
        String odd = "--::..@@\\\\g \né王Ａ";
        List<String[]> names = new ArrayList<>();
        names.add(new String[] {""});
        names.add(new String[] {null});
        for (int i = 0; i < 10_000; i++) {
            StringBuilder name = new StringBuilder();
            for (int left = 11 + random.nextInt(3); left > 0; left--) {
                name.append(digits.charAt(random.nextInt(digits.length())));
            }
            int choices = random.nextBoolean() ? 6 : odd.length();
            for (int left = random.nextInt(6); left > 0; left--) {
                name.insert(random.nextInt(name.length() + 1), odd.charAt(random.nextInt(choices)));
            }
            names.add(new String[] {name.toString()});
        }
        for (String usual : List.of("00-1A-2b-3c-4d-5e", "00:1a:2b:3c:4d:5e", "001a.2b3c.4d5e")) {
            names.add(new String[] {usual});
        }
        return names;
    }

    @Test
    void theNewFunctionsGiveTheResultsThatExistingIndexesHold() throws SQLException {
        ManyRows.execute(
                updater,
                "CREATE TABLE earlier AS SELECT name, understudy_person(name) AS person,"
                        + " understudy_station(name) AS station FROM unnest(?) name",
                names());
        updater.commit();
        String body = postgres.query(BODY);

        assertTrue(SearchFunctions.update(updater));

        assertNotEquals(body, postgres.query(BODY));
        assertTrue(BoundSql.number(updater, "SELECT count(station) FROM earlier") > 500);
        assertEquals(
                List.of(),
                BoundSql.all(
                        updater,
                        "SELECT name FROM earlier WHERE (person, station) IS DISTINCT FROM"
                                + " (understudy_person(name), understudy_station(name))",
                        row -> row.getString(1)));
    }

    @Test
    void aConnectionThatWasOpenKeepsUsingTheIndexes() throws SQLException {
        assertIndexesAreUsed();
        assertTrue(SearchFunctions.update(updater));
        assertIndexesAreUsed();
    }

    private void assertIndexesAreUsed() throws SQLException {
        BoundSql.change(other, "SET enable_seqscan = off");
        for (String query :
                List.of(
                        "radpostauth WHERE understudy_person(username) = 'ann'",
                        "radpostauth WHERE understudy_station(callingstationid) = '001a2b3c4d5e'",
                        "radacct WHERE understudy_person(username) = 'ann' AND acctstoptime IS NULL")) {
            String plan =
                    BoundSql.all(other, "EXPLAIN SELECT * FROM " + query, row -> row.getString(1))
                            .toString();
            assertTrue(plan.contains("Index Cond"), plan);
        }
        other.commit();
    }

    @Test
    void whileATableIsReadNothingChangesAndALaterAttemptSucceeds() throws SQLException {
        String body = postgres.query(BODY);
        int timeout = updater.getNetworkTimeout();
        BoundSql.number(other, "SELECT count(*) FROM radacct");

        assertFalse(SearchFunctions.update(updater));
        assertEquals(body, postgres.query(BODY));
        assertEquals(timeout, updater.getNetworkTimeout());

        other.commit();
        assertTrue(SearchFunctions.update(updater));
    }
}
