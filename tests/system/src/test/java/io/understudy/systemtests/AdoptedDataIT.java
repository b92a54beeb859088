package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A site's own PostgreSQL, MariaDB and directory on two servers, each of them being written. */
@Tag("system")
@Tag("full")
@Tag("safety")
@Order(16)
class AdoptedDataIT {

    /** The service adds a numbered file to the directory five times a second. */
    private static final String GROUP =
            """
            cat > campus.yaml <<END
            group: campus
            nodes: [alpha, beta]
            instances:
              - name: site
                addresses: ["10.77.0.100/24"]
                databases:
                  - { name: postgresql, engine: postgresql, adopt: $(ls -d /var/lib/postgresql/*/main) }
                  - { name: mariadb, engine: mariadb, adopt: /var/lib/mysql }
                files: [{ path: /srv/site }]
                services:
                  - { name: uploads, kind: process, start: [sh, /srv/upload.sh] }
            END
            understudy apply -f campus.yaml
            """;

    private static final String GROUP_WITHOUT_SERVICES =
            """
            cat > campus.yaml <<END
            group: campus
            nodes: [alpha, beta]
            failover: manual
            timers: { start-limit: 2m }
            instances:
              - name: site
                addresses: ["10.77.0.100/24"]
                databases:
                  - { name: postgresql, engine: postgresql, adopt: $(ls -d /var/lib/postgresql/*/main) }
                files: [{ path: /srv/site }]
            END
            understudy apply -f campus.yaml
            """;

    private static final String UPLOADS =
            """
            mkdir /srv/site
            cat > /srv/upload.sh <<'END'
            while sleep 0.2; do
                name=$(hostname)-$(date +%s%N)
                head -c 4096 /dev/urandom > /srv/next && mv /srv/next /srv/site/$name.dat
            done
            END
            """;

    private BareHosts hosts;

    @Test
    void everyAcknowledgedRowAndSyncedFileSurvivesAFailoverAndAFailback() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (GuidePair pair = GuidePair.on(BareHosts.makeTwoServers())) {
            hosts = pair.hosts();
            adopt(pair);
            try (WriteLoad postgresql = new WriteLoad(hosts, DebianDatabases::connectToPostgresql);
                    WriteLoad mariaDb = new WriteLoad(hosts, DebianDatabases::connectToMariaDb)) {
                flushPrivilegesOnTheStandby(pair);
                assertEquals(ALPHA, pair.awaitRedundancy());
                List<String> synced = files(ALPHA);
                hosts.type(ALPHA, "understudy files sync site");

                hosts.lab().unplug(ALPHA);
                hosts.type(
                        ALPHA,
                        "systemctl kill --signal=KILL understudy-node; systemctl stop understudy-node");

                postgresql.assertNothingLost();
                mariaDb.assertNothingLost();
                assertHasFiles(BETA, synced);

                hosts.lab().plug(ALPHA);
                hosts.type(ALPHA, "systemctl start understudy-node");
                assertEquals(BETA, pair.awaitRedundancy());
                List<String> written = files(BETA);
                assertTrue(written.stream().anyMatch(file -> file.contains("beta-")));

                hosts.type(BETA, "understudy failback site --wait 90s");

                postgresql.assertNothingLost();
                mariaDb.assertNothingLost();
                assertHasFiles(ALPHA, written);
            }
        }
    }

    /** The instance has no services. With manual failover the server is restarted in place. */
    @Test
    void aRestartInPlaceRestoresAddressAndFilesAndASwitchoverWaitsForReplay() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (GuidePair pair = GuidePair.on(BareHosts.makeTwoServers())) {
            hosts = pair.hosts();
            install(pair);
            DebianDatabases.startPostgresql(hosts);
            hosts.type(ALPHA, GROUP_WITHOUT_SERVICES);
            pair.awaitReady("site");
            try (WriteLoad load = new WriteLoad(hosts, DebianDatabases::connectToPostgresql)) {
                hosts.type(ALPHA, "kill -9 $(head -n 1 /var/lib/postgresql/*/main/postmaster.pid)");
                pair.awaitOutput(ALPHA, "understudy events", "has recovered");
                load.assertNothingLost();

                pair.awaitReady("site");
                hosts.type(ALPHA, "echo later > /srv/site/later.dat; understudy files sync site");
                assertHasFiles(BETA, files(ALPHA));

                hosts.type(BETA, DebianDatabases.PSQL + "-c 'SELECT pg_wal_replay_pause()'");
                load.awaitWrites();
                hosts.at(ALPHA).type("understudy switchover site --wait 1s\n");
                pair.awaitOutput(ALPHA, "understudy events", "until beta has caught up");
                load.awaitWrites();
                hosts.type(BETA, DebianDatabases.PSQL + "-c 'SELECT pg_wal_replay_resume()'");
                pair.awaitOutput(BETA, "understudy status", "active on beta");
                load.assertNothingLost();
            }
        }
    }

    private void adopt(GuidePair pair) throws IOException, InterruptedException {
        install(pair);
        DebianDatabases.startPostgresql(hosts);
        DebianDatabases.startMariaDb(hosts);
        hosts.type(ALPHA, GROUP);
        pair.awaitReady("site");
    }

    private void install(GuidePair pair) throws IOException, InterruptedException {
        for (String node : Layout.NODES) {
            hosts.download(node, BuiltPackages.debs());
            hosts.type(node, "apt install -y /tmp/understudy_*.deb\n" + UPLOADS);
        }
        pair.typeSetup(ALPHA, "understudy setup --name alpha --other beta@10.77.0.2 --yes");
        pair.typeSetup(BETA, "understudy join CODE");
        pair.awaitSetup();
    }

    /** The standby logs the statement, so it has to be rebuilt before it can take over. */
    private void flushPrivilegesOnTheStandby(GuidePair pair) {
        hosts.type(BETA, "mariadb -e 'FLUSH PRIVILEGES'");
        // The first copy has set aside the data that beta had before.
        pair.awaitOutput(BETA, "ls -d /var/lib/mysql.aside-* | wc -l", "^2$");
    }

    /** Returns checksum and name of each file. */
    private List<String> files(String node) {
        return hosts.type(node, "sha256sum /srv/site/*.dat").lines().toList();
    }

    private void assertHasFiles(String node, List<String> expected) {
        List<String> present = files(node);
        assertEquals(
                List.of(),
                expected.stream().filter(file -> !present.contains(file)).toList(),
                "files are missing or differ on " + node);
    }
}
