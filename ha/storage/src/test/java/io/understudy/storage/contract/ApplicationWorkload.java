package io.understudy.storage.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;

/** The SQL of Debian's Zabbix, Cacti and MediaWiki packages, mixed with an administrator's. */
final class ApplicationWorkload {
    private static final Path UNPACKED = Path.of("/opt/understudy-test-tools/unpacked");
    private static final Path MEDIAWIKI =
            UNPACKED.resolve("mediawiki/usr/share/mediawiki/maintenance");

    private static final List<String> POSTGRESQL =
            List.of(
                    "CREATE TABLE samples (id serial, at date, v jsonb) PARTITION BY RANGE (at); CREATE TABLE early PARTITION OF samples FOR VALUES FROM ('2026-01-01') TO ('2026-02-01'); CREATE TABLE late PARTITION OF samples DEFAULT;",
                    "INSERT INTO samples (at, v) SELECT date '2026-01-01' + n % 90, jsonb_build_object('名前', random()) FROM generate_series(1, 3000) n;",
                    "CREATE INDEX CONCURRENTLY by_day ON late (at); CLUSTER late USING by_day; VACUUM FULL early; REINDEX TABLE late;",
                    "CREATE MATERIALIZED VIEW days AS SELECT DISTINCT at FROM samples; SELECT lo_from_bytea(0, 'large object'); ALTER TABLE samples DETACH PARTITION early;",
                    "CREATE UNLOGGED TABLE staged AS SELECT gen_random_uuid() FROM early; ALTER TABLE staged SET LOGGED; TRUNCATE early;",
                    "BEGIN; SAVEPOINT s; DELETE FROM late; ROLLBACK TO s; UPDATE late SET v = to_jsonb(clock_timestamp()); COMMIT; ALTER DATABASE app SET work_mem = '8MB';",
                    "CREATE TABLE wide AS SELECT n, repeat(md5(n::text), 30) FROM generate_series(1, 20000) n; DELETE FROM wide WHERE n % 100 <> 0; VACUUM wide;");

    private static final List<String> MYSQL =
            List.of(
                    "CREATE TABLE samples (id int AUTO_INCREMENT PRIMARY KEY, at timestamp(6) NULL, v text CHARACTER SET gbk) PARTITION BY RANGE (id) (PARTITION early VALUES LESS THAN (50), PARTITION late VALUES LESS THAN MAXVALUE);",
                    "SET time_zone = '+09:00'; INSERT INTO samples (at, v) WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 200) SELECT sysdate(6), concat('名字', uuid()) FROM n;",
                    "CREATE TABLE changes (id int, v double); CREATE TRIGGER changed AFTER UPDATE ON samples FOR EACH ROW INSERT INTO changes VALUES (new.id, rand()); UPDATE samples SET v = rand() LIMIT 70;",
                    "SET NAMES utf8mb4 COLLATE utf8mb4_unicode_ci; CREATE EVENT yearly ON SCHEDULE AT '2037-01-01' DO DELETE FROM changes; CREATE VIEW days AS SELECT DISTINCT date(at) FROM samples; FLUSH LOGS;",
                    "CREATE PROCEDURE total() SELECT /* kept */ count(*)\n# also kept\nFROM changes; CREATE TABLE unfilled AS SELECT * FROM changes WHERE false;",
                    "CREATE TEMPORARY TABLE t AS SELECT * FROM changes; CREATE TABLE staged AS SELECT * FROM t; RENAME TABLE staged TO kept; OPTIMIZE TABLE samples; ALTER TABLE samples DROP PARTITION early;",
                    "XA START 'x'; INSERT INTO kept VALUES (0, 0); XA END 'x'; XA PREPARE 'x'; XA COMMIT 'x'; BEGIN; SAVEPOINT s; DELETE FROM kept; ROLLBACK TO s; UPDATE kept SET id = -id; COMMIT;",
                    "CREATE TABLE wide (id int PRIMARY KEY, v mediumtext); INSERT INTO wide SELECT id, repeat(md5(rand()), 4000) FROM samples; UPDATE wide JOIN kept ON kept.id = 0 SET wide.v = md5(wide.v), kept.v = 1;");

    /**
     * A script for the engine's own client.
     *
     * @param mayFail whether it is an upgrade script, parts of which the present schema refuses
     */
    record Step(String sql, boolean mayFail) {}

    private ApplicationWorkload() {}

    /** Interleaves the applications at random, each in its own order. */
    static List<Step> of(boolean postgresql, Random random) throws IOException {
        assumeTrue(Files.isDirectory(MEDIAWIKI), "run bin/install-test-tools --slow");
        String use =
                postgresql
                        ? "CREATE SCHEMA IF NOT EXISTS %1$s; SET search_path = %1$s;\n"
                        : "CREATE DATABASE IF NOT EXISTS %1$s; USE %1$s; SET sql_mode = '';\n";
        Path zabbix =
                postgresql
                        ? UNPACKED.resolve("zabbix-server-pgsql/usr/share/zabbix-server-pgsql")
                        : Path.of("/usr/share/zabbix-server-mysql");
        Path wiki = postgresql ? MEDIAWIKI.resolve("postgres") : MEDIAWIKI;
        List<List<Step>> applications = new ArrayList<>();
        applications.add(
                (postgresql ? POSTGRESQL : MYSQL)
                        .stream().map(sql -> new Step(sql, false)).toList());
        applications.add(
                List.of(
                        new Step(
                                use.formatted("zabbix") + read(zabbix.resolve("schema.sql.gz")),
                                false),
                        new Step(
                                use.formatted("zabbix") + read(zabbix.resolve("images.sql.gz")),
                                false)));
        StringBuilder upgrades = new StringBuilder(use.formatted("wiki"));
        for (Path file : DurableFile.list(wiki.resolve("archives"))) {
            upgrades.append(file.toString().endsWith(".sql") ? read(file) : "");
        }
        applications.add(
                List.of(
                        new Step(
                                use.formatted("wiki") + read(wiki.resolve("tables-generated.sql")),
                                false),
                        new Step(upgrades.toString(), true)));
        if (!postgresql) {
            // MySQL 8.4 lacks that mode, and its client takes no comment before DELIMITER.

            applications.add(
                    List.of(
                            new Step(
                                    use.formatted("cacti")
                                            + read(UNPACKED.resolve(
                                                            "cacti/usr/share/cacti/conf_templates/cacti.sql"))
                                                    .replaceFirst("(?s)^.*?DELIMITER", "DELIMITER")
                                                    .replace(
                                                            "NO_AUTO_CREATE_USER",
                                                            "NO_ENGINE_SUBSTITUTION"),
                                    false)));
        }
        List<Iterator<Step>> turns = new ArrayList<>();
        applications.forEach(
                steps -> turns.addAll(Collections.nCopies(steps.size(), steps.iterator())));
        Collections.shuffle(turns, random);
        return turns.stream().map(Iterator::next).toList();
    }

    private static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file);
                InputStream text = file.toString().endsWith(".gz") ? new GZIPInputStream(in) : in) {
            return new String(text.readAllBytes(), UTF_8) + "\n";
        }
    }
}
