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
class AdoptedDataIT extends AdoptedPair {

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
            understudy config apply -f campus.yaml
            """;

    @Test
    void everyAcknowledgedRowAndSyncedFileSurvivesAFailoverAndAFailback() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (GuidePair pair = PreparedHosts.twoServers()) {
            hosts = pair.hosts();
            adopt(pair);
            try (WriteLoad postgresql = new WriteLoad(hosts, DebianDatabases::connectToPostgresql);
                    WriteLoad mariaDb = new WriteLoad(hosts, DebianDatabases::connectToMariaDb)) {
                flushPrivilegesOnTheStandby(pair);
                assertEquals(ALPHA, pair.awaitRedundancy());
                List<String> synced = files(ALPHA);
                hosts.type(ALPHA, "understudy instance sync-files site");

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

    private void adopt(GuidePair pair) throws IOException, InterruptedException {
        makeDirectory();
        DebianDatabases.startPostgresql(hosts);
        DebianDatabases.startMariaDb(hosts);
        hosts.type(ALPHA, GROUP);
        pair.awaitReady("site");
    }

    /** The standby logs the statement, so it has to be rebuilt before it can take over. */
    private void flushPrivilegesOnTheStandby(GuidePair pair) {
        hosts.type(BETA, "mariadb -e 'FLUSH PRIVILEGES'");
        // The first copy has set aside the data that beta had before.
        pair.awaitOutput(BETA, "ls -d /var/lib/mysql.aside-* | wc -l", "^2$");
    }
}
