package io.understudy.web.presence;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceFixture;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.PartPostgres;
import io.understudy.presence.store.PresenceTables;
import io.understudy.presence.view.ServerReport;
import io.understudy.presence.view.SessionCount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Presence data with long names, large numbers and a broken server, for the layout of pages. */
public final class PresenceFixture implements AutoCloseable {

    private final PartPostgres postgres = new PartPostgres();

    public PresenceFixture(Path run) throws Exception {
        try (Connection connection = postgres.place().connect(PartDatabase.Wanted.WRITABLE)) {
            PresenceTables.SCHEMA.bringUpToDate(connection);
        }
        postgres.query(
                """
                UPDATE understudy_presence_setting SET assignment = 'BALANCED';
                INSERT INTO understudy_presence_home VALUES
                    ('chat-a', 'alpha', '10.77.0.101', 0), ('chat-b', 'beta', '10.77.0.102', 1);
                INSERT INTO understudy_presence_user VALUES
                    ('night-shift.研发部', '', 'chat-a', true), ('new', 'hash', '', false);
                INSERT INTO understudy_presence_user
                    SELECT 'user' || i, 'hash', 'chat-b' FROM generate_series(1, 15000) i;
                """);
        String error = "ejabberd has ended with status 1; see the service's log";
        report(
                "alpha",
                new ServerReport(
                        ServerReport.State.BROKEN, "", error, false, List.of(), SessionCount.NONE));
        report(
                "beta",
                new ServerReport(
                        ServerReport.State.READY,
                        "23.01-1",
                        "",
                        false,
                        List.of("chat-a", "chat-b"),
                        new SessionCount(
                                14_200, 310, 2_150, Map.of("chat-a", 6_700, "chat-b", 7_500))));
        Files.writeString(
                Files.createDirectories(run).resolve("presence-state"),
                """
                UNDERSTUDY_PRESENCE_1_GROUP=campus
                UNDERSTUDY_PRESENCE_1_NODES=alpha@10.77.0.1,beta@10.77.0.2
                UNDERSTUDY_PRESENCE_1_FAILOVER=manual
                """);
        ServiceFixture.publish(
                run,
                BuiltInService.PRESENCE,
                new ServiceDescriptor(
                        postgres.place(),
                        run.resolve("presence-state"),
                        Map.of(
                                "domain",
                                "chat.example.org",
                                "port",
                                "5222",
                                "link-port",
                                "22004")));
    }

    private void report(String node, ServerReport report) throws Exception {
        postgres.query(
                "INSERT INTO understudy_presence_server VALUES ('%s', now() + '1 day', $$%s$$, %s, 0, 0, $$%s$$)"
                        .formatted(
                                node,
                                new ObjectMapper().writeValueAsString(report),
                                !report.trouble().isEmpty(),
                                report.trouble()));
    }

    public String longestName() throws SQLException {
        return postgres.query(
                "SELECT name FROM understudy_presence_user ORDER BY length(name) DESC");
    }

    @Override
    public void close() throws IOException {
        postgres.close();
    }
}
