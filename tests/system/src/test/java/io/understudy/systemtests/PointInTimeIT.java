package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the manual with a bundled PostgreSQL, an adopted PostgreSQL, MariaDB and MySQL, a
 * directory and a cold SQLite: numbered rows, a failover, dropped tables, the loss of both hosts,
 * and a restore from S3.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(19)
class PointInTimeIT extends AdoptedPair {
    private static final String PAGE = "operate/restore.md";
    private static final String BACK_UP = "operate/backup.md";
    private static final String EXAMPLE_TIME = "2027-01-05T09:41:00+08:00";

    private static final String GROUP =
            """
            echo first > /srv/site/settings.ini
            chown www-data: /srv/site/settings.ini; setfacl -m u:nobody:r /srv/site/settings.ini
            cat > campus.yaml <<END
            group: campus
            nodes: [alpha, beta]
            instances:
              - name: site
                addresses: ["10.77.0.100/24"]
                databases:
                  - { name: postgresql, engine: postgresql, adopt: $(ls -d /var/lib/postgresql/*/main) }
                  - { name: mariadb, engine: mariadb, adopt: /var/lib/mysql }
                  - { name: mysql8, engine: mysql, port: 3307, adopt: /srv/mysql/data, config-file: /srv/mysql/my.cnf, programs: /opt/understudy-test-tools/servers/bin }
                  - { name: bundled, engine: postgresql, port: 5440 }
                files: [{ path: /srv/site }]
              - name: notes
                databases:
                  - name: notes
                    engine: command
                    protection: cold
                    directory: /srv/app-backups
                    user: www-data
                    commands:
                      backup: [sh, /usr/local/bin/sqlite-standby, backup]
                      restore: [sh, /usr/local/bin/sqlite-standby, restore]
                      verify: [sh, /usr/local/bin/sqlite-standby, verify]
                copies: { schedule: "03:00" }
            END
            understudy config apply -f campus.yaml
            """;

    /** Each runs the SQL that follows it on the active node. */
    private static final List<String> CLIENTS =
            List.of(
                    DebianDatabases.PSQL + "app -c",
                    "mariadb -BN app -e",
                    "PGPASSWORD=$(cat /var/lib/understudy/databases/site/bundled/password) psql -XAt -h 10.77.0.100 -p 5440 -U bundled -c",
                    DebianDatabases.MYSQL + " -BN app -e");

    private static final String NOTES = "sqlite3 /srv/app/app.db 'SELECT * FROM notes'";

    private static final String ROWS = "SELECT concat(count(*), ' up to ', max(id)) FROM items";

    @TempDir private Path bucket;

    private GuidePair pair;

    @Test
    @Timeout(value = 35, unit = TimeUnit.MINUTES)
    void exactlyTheRowsBeforeTheMistakeComeBackOnNewHosts() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        Assumptions.assumeTrue(
                Files.isExecutable(S3Server.PROGRAM), "run bin/install-test-tools --slow");
        String time;
        try (ResourceStack site = new ResourceStack()) {
            useHosts(site, PreparedHosts.twoServers());
            setUp();
            recoverWithoutTheTarget();
            time = failOverAndDrop();
            backUpAgainAndRestoreOneFile();
            checkTheStandby();
            undoOnTheRunningPair(time);
        }
        try (ResourceStack site = new ResourceStack()) {
            useHosts(site, GuidePair.on(BareHosts.makeTwoServers()));
            restore(time);
        }
    }

    private void useHosts(ResourceStack site, GuidePair made)
            throws IOException, InterruptedException {
        pair = site.add(made);
        hosts = pair.hosts();
        site.add(new S3Server(hosts, bucket));
    }

    private void setUp() throws IOException, InterruptedException {
        makeDirectory();
        DebianDatabases.startPostgresql(hosts);
        DebianDatabases.startMariaDb(hosts);
        DebianDatabases.startMySql(hosts);
        installSqlite();
        hosts.type(
                ALPHA,
                "runuser -u www-data -- sqlite3 /srv/app/app.db 'CREATE TABLE notes AS SELECT 42'");
        hosts.type(ALPHA, GROUP);
        assertEquals(ALPHA, pair.awaitRedundancy());
        pair.awaitOutput(ALPHA, "understudy status", "Instance notes: active on alpha");
        hosts.type(ALPHA, "understudy backup run notes --watch");
        assertEquals("42", hosts.type(BETA, NOTES));
        sql(ALPHA, "CREATE TABLE items (id int PRIMARY KEY)");
        insert(ALPHA, 1, 100);
        writeKeys();
        Command refused =
                hosts.at(ALPHA)
                        .type(
                                "sed s/the-secret/a-wrong/ rclone.conf > wrong.conf; understudy backup schedule 02:30 --passphrase-file passphrase --off-site vault:backups/campus --rclone-config wrong.conf");
        assertTrue(
                refused.status() == 1
                        && refused.output().matches("(?s).*(SignatureDoesNotMatch|403).*"),
                refused.output());
        pair.follow(BACK_UP, "Off-site target");
        pair.awaitOutput(BETA, "understudy status | grep -c 'any second'", "^4$");
    }

    private void recoverWithoutTheTarget() {
        String time = "'" + hosts.type(ALPHA, "date '+%F %T'") + "'";
        // This saves the log up to now.
        hosts.type(ALPHA, "understudy backup restore bundled");
        hosts.type(ALPHA, "ip route add unreachable 10.77.0.4/32");
        String copy = hosts.type(ALPHA, "understudy backup restore bundled --to-time " + time);
        hosts.type(ALPHA, "ip route del unreachable 10.77.0.4/32");
        assertEquals(
                "100 up to 100", hosts.type(ALPHA, connection(copy) + " -XAtc \"" + ROWS + '"'));
    }

    private void installSqlite() throws IOException {
        String script =
                hosts.section("operate/cold-standby.md", "Other engines")
                        .split("### SQLite", 2)[1]
                        .split("```sh\n", 2)[1]
                        .split("```", 2)[0];
        for (String node : Layout.NODES) {
            hosts.type(
                    node,
                    "install -d -o www-data /srv/app\ncat > /usr/local/bin/sqlite-standby <<'END'\n"
                            + script
                            + "END\n");
        }
    }

    private void writeKeys() throws IOException {
        String configuration =
                hosts.section(BACK_UP, "Off-site target").split("```ini\n")[1].split("```")[0];
        hosts.type(
                ALPHA,
                "echo 'far from the server room' > passphrase\ncat > rclone.conf <<'END'\n"
                        + configuration
                        + "END\n");
        pair.awaitOutput(
                ALPHA,
                "rclone --config rclone.conf --retries 1 --low-level-retries 1 --s3-access-key-id owner mkdir vault:backups && echo ready",
                "ready");
    }

    private void sql(String node, String statement) {
        CLIENTS.forEach(client -> hosts.type(node, client + " \"" + statement + '"'));
    }

    private void insert(String node, int first, int last) {
        sql(
                node,
                "INSERT INTO items VALUES "
                        + IntStream.rangeClosed(first, last)
                                .mapToObj(id -> "(" + id + ")")
                                .collect(Collectors.joining(",")));
    }

    /** Returns the second before which 300 rows were committed. */
    private String failOverAndDrop() {
        insert(ALPHA, 101, 200);
        hosts.lab().unplug(ALPHA);
        hosts.type(
                ALPHA,
                "systemctl kill --signal=KILL understudy-node; systemctl stop understudy-node");
        pair.awaitOutput(
                BETA,
                "understudy status",
                "(?s)Instance site: active on beta.*Instance notes: active on beta");
        insert(BETA, 201, 300);
        String time = hosts.type(BETA, "sleep 1; TZ=Asia/Seoul date -Iseconds");
        insert(BETA, 301, 400);
        sql(BETA, "DROP TABLE items");
        hosts.lab().plug(ALPHA);
        hosts.type(ALPHA, "systemctl start understudy-node");
        assertEquals(BETA, pair.awaitRedundancy());
        return time;
    }

    private void backUpAgainAndRestoreOneFile() throws IOException {
        hosts.type(ALPHA, "understudy backup run");
        JsonNode newest =
                new JsonMapper()
                        .readTree(hosts.type(ALPHA, "understudy backup list --json"))
                        .at("/offSite/0");
        assertTrue(
                newest.get("addedBytes").asLong() < newest.get("bytes").asLong(), newest::toString);
        pair.follow(PAGE, "Restore one file");
        assertEquals(
                "first www-data",
                hosts.type(ALPHA, "echo $(cat settings.ini; stat -c %U settings.ini)"));
    }

    private void checkTheStandby() {
        hosts.type(
                BETA,
                "mariadb app -e 'CREATE TABLE prices (id int PRIMARY KEY, yen int); INSERT INTO prices VALUES (1, 100)'");
        hosts.type(ALPHA, "understudy db compare site");
        hosts.type(
                ALPHA,
                "mariadb app -e 'SET sql_log_bin = 0; UPDATE prices SET yen = 10'; echo other > /srv/site/settings.ini");
        Command differs = hosts.at(ALPHA).type("understudy db compare site");
        assertTrue(
                differs.status() == 1
                        && differs.output()
                                .matches(
                                        "(?s).*app.prices differs.*/srv/site/settings.ini differs.*"),
                differs.output());
        pair.awaitOutput(BETA, "understudy events | tail", "STANDBY_DIFFERS|not in sync");
        pair.awaitOutput(BETA, "understudy alarms --json", "STANDBY_DIFFERS");
        pair.awaitOutput(BETA, GuidePair.curl(BETA, "cluster"), "\"promotable\" ?: ?false");
        assertEquals(1, hosts.at(BETA).type("understudy switchover site --wait 20s").status());
        hosts.type(BETA, "understudy db resync site --wait 120s");
        assertEquals(BETA, pair.awaitRedundancy());
        assertEquals(
                "100 first",
                hosts.type(
                        ALPHA,
                        "echo $(mariadb -BN app -e 'SELECT yen FROM prices'; cat /srv/site/settings.ini)"));
    }

    private void undoOnTheRunningPair(String time) throws IOException {
        assertRefused("restore mariadb --to-time '01/05/2026 09:41'", "is ambiguous");

        String bundled = hosts.type(ALPHA, "understudy backup restore bundled --to-time " + time);
        assertRefused("restore bundled --to-time 2026-01-05T09:41:00Z", "is outside the times");
        assertEquals(
                "300 up to 300", hosts.type(BETA, connection(bundled) + " -XAtc \"" + ROWS + '"'));
        hosts.type(ALPHA, "understudy backup discard bundled");
        pair.follow(BACK_UP, "Restore drill");
        pair.follow(
                PAGE,
                "Undo a mistake",
                (host, lines) -> hosts.type(host, lines.replace(EXAMPLE_TIME, time)));
        assertEquals("300 up to 300", hosts.type(BETA, CLIENTS.get(1) + " \"" + ROWS + '"'));
        assertEquals(BETA, pair.awaitRedundancy());
        assertEquals("300 up to 300", hosts.type(ALPHA, CLIENTS.get(1) + " \"" + ROWS + '"'));
        assertTrue(
                hosts.type(ALPHA, "understudy db set-aside site")
                        .contains("on beta in /var/lib/mysql.aside-"));
    }

    private static String connection(String output) {
        return output.lines().filter(line -> line.startsWith("    ")).findFirst().orElseThrow();
    }

    private void assertRefused(String command, String cause) {
        Command refused = hosts.at(ALPHA).type("understudy backup " + command);
        assertTrue(refused.status() == 1 && refused.output().contains(cause), refused.output());
    }

    private void restore(String time) throws IOException, InterruptedException {
        for (String node : Layout.NODES) {
            hosts.download(node, BuiltPackages.debs());
            hosts.type(node, "apt install -y /tmp/understudy_*.deb");
        }
        hosts.type(BETA, "mkdir /srv/site");
        DebianDatabases.startPostgresql(hosts);
        DebianDatabases.startMariaDb(hosts);
        DebianDatabases.startMySql(hosts);
        installSqlite();
        writeKeys();
        List<CompletableFuture<Void>> restoring = new ArrayList<>();
        pair.follow(
                PAGE,
                "Restore on new hosts",
                (host, lines) ->
                        restoring.add(hosts.beginSetup(host, lines.replace(EXAMPLE_TIME, time))));
        pair.awaitOutput(ALPHA, "cat shown", "understudy join|understudy: ");
        hosts.type(BETA, "understudy join " + hosts.awaitCode(ALPHA));
        restoring.get(0).join();
        assertEquals(ALPHA, pair.awaitRedundancy());
        assertEquals("42", hosts.type(ALPHA, NOTES));
        pair.switchOver("site");
        for (String client : CLIENTS) {
            assertEquals("300 up to 300", hosts.type(BETA, client + " \"" + ROWS + '"'), client);
        }
        assertEquals(
                "first www-data user:nobody:r--",
                hosts.type(
                        BETA,
                        "cd /srv/site; echo $(cat settings.ini; stat -c %U settings.ini; getfacl settings.ini | grep nobody)"));
    }
}
