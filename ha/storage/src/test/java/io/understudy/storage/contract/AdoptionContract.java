package io.understudy.storage.contract;

import static io.understudy.storage.contract.EnginePair.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.capacity.ConnectionUsage.Level;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.adoption.Inspection;
import io.understudy.storage.adoption.ServerSurvey;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What every engine of a site's own server does beyond {@link EngineContract}. */
abstract class AdoptionContract extends EngineContract {

    /** Counts the accounts whose names begin with "understudy". */
    abstract String ownAccountsQuery();

    /** Makes the running primary delete the logs that its stopped standby needs. */
    abstract void deleteLogs(EnginePair.Node primary) throws Exception;

    /**
     * Returns statements that each damage Understudy's accounts; the first drops the administrator.
     */
    abstract List<String> accountDamage();

    /** Returns the statement that ends the node's own connections. */
    abstract String endOwnConnections();

    /** Returns the engine's maintenance, a long ALTER and a change of passwords. */
    abstract List<Administration.Task> administration();

    ServerSurvey survey(EnginePair.Node node) throws InterruptedException {
        return Inspection.survey(
                "shop", node.place.database(), node == alpha, node.children, node.site().checks());
    }

    static String text(List<Phrase> findings) {
        assertTrue(findings.stream().allMatch(Phrase::known), findings::toString);
        return findings.toString();
    }

    @Test
    void aServerIsAdoptedWithItsDataAndReleasedAgain() throws Exception {
        alpha.site().admin("CREATE TABLE earlier (id int); INSERT INTO earlier VALUES (7)");
        beta.site().admin("CREATE TABLE foreign_data (id int)");
        Files.writeString(
                alpha.site().configFile(), "max_connections = 77\n", StandardOpenOption.APPEND);
        assertEquals(List.of(), survey(alpha).problems());
        assertEquals(List.of(), survey(beta).problems());
        assertEquals(List.of(), survey(beta).problemsAsStandbyOf(survey(alpha)));

        DatabaseException refused = assertThrows(DatabaseException.class, () -> beta.promote(1));
        assertTrue(refused.getMessage().contains("has no replica in"), refused.getMessage());
        beta.engine.stop(new Epoch(1), StopMode.KILL, LIMIT);
        assertEquals("0", beta.site().admin("SELECT count(*) FROM foreign_data"));

        Path aside = Path.of(pair.pair().aside().orElseThrow());
        assertTrue(SetAsideCopies.size(aside) > 1_000_000);
        assertEquals("7", beta.site().admin("SELECT id FROM earlier"));
        assertThrows(IOException.class, () -> beta.site().admin("SELECT * FROM foreign_data"));
        assertEquals(
                Files.readString(alpha.site().configFile()),
                Files.readString(beta.site().configFile()));
        assertEquals(List.of(), survey(alpha).problems());

        alpha.sql("INSERT INTO items VALUES (1)");
        for (EnginePair.Node node : List.of(alpha, beta)) {
            node.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
            node.engine.close();
            node.engine.leaveBehind(node == alpha);
            node.restartNode();
        }
        alpha.site().start();
        alpha.site().admin("INSERT INTO items VALUES (2)");
        assertEquals("0", alpha.site().admin(ownAccountsQuery()));

        assertThrows(DatabaseException.class, () -> beta.promote(2));
        alpha.promote(2);
        assertTrue(beta.follow(2, 0).seeded());
        assertEquals(List.of("1", "2"), beta.sql("SELECT id FROM items ORDER BY id"));
    }

    @Test
    void aStandbyWhoseLogsAreGoneIsRebuilt() throws Exception {
        pair.pair();
        alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);
        beta.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        alpha.sql("INSERT INTO items VALUES (1)");
        deleteLogs(alpha);

        StandbyResult back = beta.follow(1, 0);

        assertTrue(back.seeded() && back.aside().isEmpty(), back::toString);
        assertEquals(List.of("1"), beta.sql("SELECT id FROM items"));
    }

    @Test
    void changedAccountsAreRepairedWithoutARestart() throws Exception {
        pair.pair();
        try (Connection session = alpha.connect()) {
            int repairs = 0;
            for (String damage : accountDamage()) {
                alpha.site().admin(damage);
                if (repairs % 2 == 1) {
                    alpha.site().admin(endOwnConnections());
                }
                alpha.awaitEvents(DatabaseEvent.Code.DATABASE_REPAIRED, ++repairs);
            }
            assertTrue(session.isValid(30));
        }

        alpha.kill();
        beta.promote(2);
        alpha.follow(2, 0);
        beta.makeSynchronous(2);
    }

    @Test
    void aStandbyWithoutTheAdministratorsAccountIsPromoted() throws Exception {
        pair.pair();
        alpha.site().admin(accountDamage().get(0));
        alpha.sql("INSERT INTO items VALUES (1)");
        Wait.until("the row", LIMIT, () -> !beta.sql("SELECT id FROM items").isEmpty());
        beta.site().admin(endOwnConnections());
        alpha.kill();
        Wait.until(
                "the refusal",
                LIMIT,
                () ->
                        beta.engine
                                .observe()
                                .problem()
                                .orElse(Phrase.plain(""))
                                .toString()
                                .contains("refuses the login"));

        beta.promote(2);

        beta.sql("INSERT INTO items VALUES (2)");
        assertEquals(List.of("1", "2"), beta.sql("SELECT id FROM items ORDER BY id"));
    }

    @Test
    void aFullServerIsCountedByClientAndIsNoFailure() throws Exception {
        alpha.site().configure("max_connections = 15\n");
        pair.pair();
        List<Connection> sessions = new ArrayList<>();
        try {
            assertThrows(
                    SQLException.class,
                    () -> {
                        while (sessions.size() < 20) {
                            sessions.add(alpha.connect());
                        }
                    });
            pair.skip(Duration.ofMinutes(1));
            ConnectionUsage usage =
                    awaitConnections(Level.EXHAUSTED, "app@[^,]+: " + sessions.size() + ",.*");
            assertEquals(15, usage.maxConnections());
        } finally {
            for (Connection session : sessions) {
                session.close();
            }
        }
        awaitConnections(Level.NORMAL, ".*");
        assertEquals(List.of(), alpha.reported(DatabaseEvent.Code.DATABASE_DEGRADED));
    }

    /**
     * Observes the primary, which must stay one, until its connections are at a level and its
     * largest clients match. After a query that timed out, the clients are those of the last count.
     */
    ConnectionUsage awaitConnections(Level level, String clients) throws Exception {
        Wait.until(
                level + " with the clients " + clients,
                Duration.ofSeconds(60),
                () -> {
                    assertEquals(DatabaseRole.PRIMARY, alpha.engine.observe().role());
                    try {
                        return alpha.engine
                                .connections()
                                .filter(usage -> usage.level(Level.NORMAL) == level)
                                .filter(usage -> usage.largestClients().matches(clients))
                                .isPresent();
                    } catch (SQLException slow) {
                        return false;
                    }
                });
        return alpha.engine.connections().orElseThrow();
    }

    /** Another order runs with {@code -Dunderstudy.seed=N}. */
    @Test
    void administrationBetweenFailoversLosesNoAcknowledgedRow() throws Exception {
        Path before = directory.resolve("before-adoption.sql");
        Path after = directory.resolve("after-adoption.sql");
        alpha.site().dump(before);
        pair.pair();
        alpha.site().dump(after);
        List<Administration.Task> tasks = new ArrayList<>(administration());
        for (Path dump : List.of(before, after)) {
            tasks.add(
                    new Administration.Task(
                            dump.getFileName().toString(),
                            false,
                            node -> node.site().restore(dump)));
        }

        new Administration(pair, Long.getLong("understudy.seed", 1)).run(tasks);
    }
}
