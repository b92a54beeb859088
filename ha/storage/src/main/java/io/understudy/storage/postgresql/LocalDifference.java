package io.understudy.storage.postgresql;

import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Upstream;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares what the two nodes' {@code local.conf} say: a database should behave alike wherever it
 * is served, and nobody looks at the standby's file before it matters.
 */
record LocalDifference(DatabasePlace place, Sessions own) {

    private static final Duration ANSWER = Duration.ofSeconds(2);

    private static final String LOCAL =
            "SELECT name, current_setting(name) FROM pg_settings WHERE sourcefile LIKE '%/"
                    + OperatorSettings.LOCAL_ACCEPTED
                    + "' UNION ALL SELECT 'pg_hba.conf', coalesce(current_setting('"
                    + AdoptedSettings.CLIENT_RULES
                    + "', true), '')";

    /** Returns in one sentence what differs from the primary; empty: nothing does. */
    Optional<Phrase> find(Upstream upstream) throws SQLException {
        Map<String, String> here = own.run(ANSWER, LocalDifference::read);
        Map<String, String> there;
        try (Sessions primary = Sessions.other(place, upstream.hosts(), upstream.port())) {
            there = primary.run(ANSWER, LocalDifference::read);
        }
        TreeSet<String> names = new TreeSet<>(here.keySet());
        names.addAll(there.keySet());
        names.removeIf(name -> here.getOrDefault(name, "").equals(there.getOrDefault(name, "")));
        if (names.isEmpty()) {
            return Optional.empty();
        }
        if (place.isAdopted()) {
            return Optional.of(
                    Phrase.of(
                            "heard.adopt-differs",
                            place,
                            upstream.node(),
                            String.join(", ", names)));
        }
        String first = names.first();
        return Optional.of(
                Phrase.of(
                        "storage.local-conf-differs",
                        place,
                        String.join(", ", names),
                        first,
                        here.getOrDefault(first, "-"),
                        there.getOrDefault(first, "-"),
                        upstream.node()));
    }

    private static Map<String, String> read(Connection connection) throws SQLException {
        Map<String, String> settings = new TreeMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(LOCAL)) {
            while (rows.next()) {
                settings.put(rows.getString(1), rows.getString(2));
            }
        }
        return settings;
    }
}
