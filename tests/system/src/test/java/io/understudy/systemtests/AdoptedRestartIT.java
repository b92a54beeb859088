package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An adopted PostgreSQL that is killed, and one whose standby has paused its replay. */
@Tag("system")
@Tag("full")
@Order(16)
class AdoptedRestartIT extends AdoptedPair {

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
            understudy config apply -f campus.yaml
            """;

    /** The instance has no services. With manual failover the server is restarted in place. */
    @Test
    void aRestartInPlaceRestoresAddressAndFilesAndASwitchoverWaitsForReplay() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (GuidePair pair = PreparedHosts.twoServers()) {
            hosts = pair.hosts();
            makeDirectory();
            DebianDatabases.startPostgresql(hosts);
            hosts.type(ALPHA, GROUP_WITHOUT_SERVICES);
            pair.awaitReady("site");
            try (WriteLoad load = new WriteLoad(hosts, DebianDatabases::connectToPostgresql)) {
                hosts.type(ALPHA, "kill -9 $(head -n 1 /var/lib/postgresql/*/main/postmaster.pid)");
                pair.awaitOutput(ALPHA, "understudy events", "has recovered");
                load.assertNothingLost();

                pair.awaitReady("site");
                hosts.type(
                        ALPHA,
                        "echo later > /srv/site/later.dat; understudy instance sync-files site");
                assertHasFiles(BETA, files(ALPHA));

                hosts.type(BETA, DebianDatabases.PSQL + "-c 'SELECT pg_wal_replay_pause()'");
                pair.awaitOutput(
                        ALPHA, GuidePair.curl(ALPHA, "cluster"), "\"promotable\" ?: ?false");
                pair.awaitOutput(ALPHA, "understudy status", "replay is paused");
                hosts.type(BETA, DebianDatabases.PSQL + "-c 'SELECT pg_wal_replay_resume()'");
                pair.awaitReady("site");

                String replay =
                        hosts.type(
                                BETA,
                                DebianDatabases.PSQL
                                        + "-c \"SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup'\"");
                hosts.type(BETA, "kill -STOP " + replay);
                load.awaitWrites();
                hosts.at(ALPHA).type("understudy switchover site --wait 1s\n");
                pair.awaitOutput(ALPHA, "understudy events", "until beta has caught up");
                load.awaitWrites();
                hosts.type(BETA, "kill -CONT " + replay);
                pair.awaitOutput(BETA, "understudy status", "active on beta");
                load.assertNothingLost();
            }
        }
    }
}
