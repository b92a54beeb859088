package io.understudy.storage.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.understudy.storage.postgresql.QuickDirectory;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.storage.snapshot.server.RealMySql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The engine's own dump of a promoted standby, and of a restore to a random moment, equals the
 * primary's dump of that moment. {@code -Dunderstudy.seed} gives another order and other moments.
 */
@Tag("slow")
class DumpEqualityTest {
    private static final long SEED = Long.getLong("understudy.seed", 1);

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    private Path programs;
    private String client = "psql";
    private String dumper = "pg_dump";

    private record Server(String host, int port, String user, String password) {}

    @Test
    void bundledPostgresql() throws Exception {
        programs =
                Stream.of("/usr/lib/postgresql/18/bin", "/opt/understudy-test-tools/postgresql/bin")
                        .map(Path::of)
                        .filter(Files::isDirectory)
                        .findFirst()
                        .orElseThrow();
        check((home, port) -> Optional.empty(), "");
    }

    @Test
    void adoptedPostgresql() throws Exception {
        programs = PostgresInstallation.distribution().orElseThrow();
        check(
                (home, port) -> Optional.of(new PostgresInstallation(home, port, programs)),
                "wal_compression = on\ntimezone = 'Asia/Seoul'\nrecovery_target_time = '2020-01-01'\n");
    }

    @Test
    void mariaDb() throws Exception {
        programs = Path.of("/usr/bin");
        client = "mariadb";
        dumper = "mariadb-dump";
        check(
                (home, port) -> Optional.of(new MariaDbInstallation(home, port, Path.of("/usr"))),
                "[mysqld]\ninnodb_strict_mode = 0\ndefault_time_zone = '+08:00'\ncollation_server = utf8mb4_bin\ncharacter_set_server = utf8mb4\n");
    }

    @Test
    void mySql() throws Exception {
        programs = RealMySql.programs();
        client = "mysql";
        dumper = "mysqldump";
        check(
                (home, port) -> Optional.of(new MySqlInstallation(home, port)),
                "default_time_zone = '+08:00'\ncollation_server = utf8mb4_bin\ncharacter_set_server = utf8mb4\nbinlog_rows_query_log_events = ON\n");
    }

    private boolean isPostgresql() {
        return client.equals("psql");
    }

    private void check(EnginePair.Installer installer, String settings) throws Exception {
        Random random = new Random(SEED);
        List<ApplicationWorkload.Step> steps = ApplicationWorkload.of(isPostgresql(), random);
        int backupAt = random.nextInt(3);
        int targetAt = backupAt + 1 + random.nextInt(steps.size() - backupAt - 1);
        try (EnginePair pair = new EnginePair(directory, installer)) {
            pair.install();
            if (pair.alpha.installation.isPresent()) {
                pair.alpha.site().configure(settings);
            }
            if (!isPostgresql()) {
                pair.alpha.site().admin("GRANT ALL ON *.* TO app");
            }
            pair.pair();
            Server primary = server(pair.alpha);
            SavedLog log = new SavedLog(pair);
            run(primary, steps.subList(0, backupAt));
            byte[] backup = log.backUp(pair.alpha);
            run(primary, steps.subList(backupAt, targetAt));
            List<String> atTarget = dump(primary);
            Instant target = SavedLog.nextSecond();
            log.save(pair.alpha);
            run(primary, steps.subList(targetAt, steps.size()));
            List<String> atEnd = dump(primary);
            assertNotEquals(atTarget, atEnd);

            pair.alpha.kill();
            pair.beta.promote(2);
            assertSameDump("the promoted standby", atEnd, dump(server(pair.beta)));
            log.save(pair.beta);
            assertSameDump(
                    "the restore to step " + targetAt,
                    atTarget,
                    dump(log.restore(pair.beta, backup, Optional.of(target))));
            assertSameDump(
                    "the newest restore",
                    atEnd,
                    dump(log.restore(pair.beta, backup, Optional.empty())));
        }
    }

    private static Server server(EnginePair.Node node) throws IOException {
        Optional<Path> file = node.engine.access().passwordFile();
        return new Server(
                node.place.host(),
                node.place.database().port(),
                "app",
                file.isPresent() ? Files.readString(file.get()).strip() : "secret");
    }

    private ProcessBuilder command(String program, Server server, String options) {
        String login =
                isPostgresql()
                        ? " -h %s -p %d -U %s "
                        : " --no-defaults --default-character-set=utf8mb4 --loose-get-server-public-key -h %s -P %d -u %s ";
        ProcessBuilder command =
                new ProcessBuilder(
                        (programs.resolve(program)
                                        + login.formatted(server.host, server.port, server.user)
                                        + options)
                                .split(" "));
        command.environment().put(isPostgresql() ? "PGPASSWORD" : "MYSQL_PWD", server.password);
        command.environment().put("PGTZ", "UTC");
        return command;
    }

    private void run(Server server, List<ApplicationWorkload.Step> steps) throws Exception {
        for (ApplicationWorkload.Step step : steps) {
            Path script = Files.writeString(directory.resolve("script.sql"), step.sql());
            String errors =
                    isPostgresql()
                            ? "-Xq -v ON_ERROR_STOP=" + !step.mayFail()
                            : step.mayFail() ? "--force" : "--comments";
            Installation.run(
                    command(client, server, errors + " app").redirectInput(script.toFile()));
        }
    }

    private List<String> dump(RestoredCopy copy) throws Exception {
        try (copy) {
            RestoredCopy.Login login = copy.open(0);
            return dump(new Server("127.0.0.1", login.port(), login.user(), login.password()));
        }
    }

    private List<String> dump(Server server) throws Exception {
        Path file = directory.resolve("dump.sql");
        String options = "--create --file=" + file + " app";
        if (!isPostgresql()) {
            Path query = Files.writeString(directory.resolve("script.sql"), "SHOW DATABASES");
            options =
                    "--skip-comments --hex-blob --events --routines --skip-extended-insert --loose-set-gtid-purged=OFF --result-file="
                            + file
                            + " --databases "
                            + Installation.run(
                                            command(client, server, "-BN")
                                                    .redirectInput(query.toFile()))
                                    .lines()
                                    .filter(name -> name.matches("app|zabbix|cacti|wiki"))
                                    .collect(Collectors.joining(" "));
        }
        Installation.run(command(dumper, server, options));
        // Counters may skip values after a recovery, and psql's key is random.
        return Files.readAllLines(file, ISO_8859_1).stream()
                .filter(line -> !line.matches("(SELECT pg_catalog.setval|\\\\(un)?restrict ).*"))
                .map(line -> line.replaceFirst(" AUTO_INCREMENT=\\d+", ""))
                .toList();
    }

    private static void assertSameDump(String what, List<String> expected, List<String> actual) {
        assertIterableEquals(expected, actual, what + ", seed " + SEED);
    }
}
