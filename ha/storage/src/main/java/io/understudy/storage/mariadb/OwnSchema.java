package io.understudy.storage.mariadb;

import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.RepairTask;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;

/** Understudy's tables. They are written on the primary and replicated. */
record OwnSchema(DatabasePlace place, AdoptedServer host, Connections own)
        implements RepairTask.Target {

    private static final String SCHEMA = MariaDbSettings.SCHEMA;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** Returns whether the tables exist and name the copy's {@link Lineage}. */
    @Override
    public boolean isIntact() throws IOException, SQLException {
        String tables =
                "SELECT count(*) FROM information_schema.tables WHERE table_schema = '%s' AND table_name IN ('state', 'disabled_events')"
                        .formatted(SCHEMA);
        return own.value(tables).equals("2")
                && own.value("SELECT value FROM " + SCHEMA + ".state WHERE name = 'adoption'")
                        .equals(host.id());
    }

    @Override
    public void repair() throws IOException, SQLException {
        own.execute(
                LIMIT,
                "CREATE DATABASE IF NOT EXISTS "
                        + SCHEMA
                        + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin",
                "CREATE TABLE IF NOT EXISTS "
                        + SCHEMA
                        + ".state (name varchar(64) PRIMARY KEY, value text) ENGINE = InnoDB",
                "CREATE TABLE IF NOT EXISTS "
                        + SCHEMA
                        + ".disabled_events (name varchar(190) PRIMARY KEY) ENGINE = InnoDB",
                "REPLACE INTO "
                        + SCHEMA
                        + ".state VALUES ('adoption', "
                        + Connections.literal(host.id())
                        + ")");
    }

    @Override
    public Phrase repaired() {
        return Phrase.of("heard.mariadb-tables-repaired", place, SCHEMA);
    }
}
