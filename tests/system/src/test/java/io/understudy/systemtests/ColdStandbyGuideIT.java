package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** docs/operate/cold-standby.md, typed word for word, with Debian's PostgreSQL. */
@Tag("system")
@Tag("slow")
// First: the other pages leave a replicated database on port 5432.
@Order(199)
@ExtendWith(GuidePairExtension.class)
class ColdStandbyGuideIT {

    /** What the package's installation leaves behind on a new host. */
    private static final String FRESH_POSTGRESQL =
            """
            rm -rf /etc/postgresql/* /var/lib/postgresql/*
            pg_createcluster "$(ls /usr/lib/postgresql | sort -n | tail -n 1)" main
            """;

    private static final String CONTROL =
            "pg_ctlcluster --skip-systemctl-redirect $(pg_lsclusters -h | cut -d' ' -f1) main ";

    private static final String PSQL =
            "PGPASSWORD=$(cat /etc/understudy/copier) psql -h 127.0.0.1 -U copier -d config_db -Atc ";

    @Test
    void theFirstBackupReachesTheStandby(GuidePair pair) throws Exception {
        BareHosts hosts = pair.hosts();
        for (String node : Layout.NODES) {
            hosts.type(node, FRESH_POSTGRESQL + CONTROL + "start");
        }
        pair.follow(
                "operate/cold-standby.md",
                "Set up",
                (host, lines) -> {
                    if (lines.contains("understudy backup run ")) {
                        pair.awaitOutput(host, "understudy status", "nms is active on alpha");
                        hosts.type(
                                host,
                                PSQL
                                        + "'CREATE TABLE notes AS SELECT generate_series(1, 1000) id'");
                    }
                    hosts.type(host, lines);
                });

        assertEquals("500500", hosts.type(Layout.BETA, PSQL + "'SELECT sum(id) FROM notes'"));
        for (String node : Layout.NODES) {
            hosts.type(node, CONTROL + "stop");
        }
    }
}
