package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** docs/operate/file-replication.md and its profile, with Debian's nginx. */
@Tag("system")
@Tag("slow")
@Order(280)
@ExtendWith(GuidePairExtension.class)
class FilesGuideIT {

    private static final String GET = "curl -fsS --max-time 2 http://10.77.0.100/";
    private static final String STATUS = "understudy status | tr -s ' \\n' ' '";

    /** The profile with a lag that a test can exceed, and a directory that is added later. */
    private static final String CHANGE =
            """
            understudy config show > nginx.yaml
            sed -i 's|^\\( *\\)- path: "/var/www"|\\1- {path: /var/www, max-lag: 10s}\\n\\1- path: uploads|' nginx.yaml
            understudy config apply -f nginx.yaml
            """;

    private GuidePair pair;
    private BareHosts hosts;

    @Test
    void nginxKeepsItsFilesThroughMovesAndFailures(GuidePair installed) throws Exception {
        pair = installed;
        hosts = pair.hosts();
        pair.emptyGroup();
        for (String node : Layout.NODES) {
            hosts.restoreUnit(node, "nginx.service");
        }
        hosts.type(ALPHA, "systemctl start nginx");
        pair.follow("operate/file-replication.md", "Example: nginx");
        assertEquals("Hello", hosts.type(CLIENT, GET + "hello.txt"));

        failbackLosesNoWrite();
        aDirectoryIsAddedWhileItRuns();
        aclsAndAGrowingLogArrive();
        oldFilesPreventAMove();
        aKilledNodeReturnsAndSetsItsUnsentFileAside();
    }

    /** The stop of nginx writes a file, which only the last round can carry. */
    private void failbackLosesNoWrite() {
        hosts.type(
                BETA,
                """
                mkdir -p /etc/systemd/system/nginx.service.d
                printf '[Service]\\nExecStopPost=/bin/sh -c "echo last > /var/www/html/last.txt"\\n' \\
                    > /etc/systemd/system/nginx.service.d/last.conf
                systemctl daemon-reload
                """);
        pair.awaitOutput(BETA, STATUS, "alpha can take over");
        hosts.type(BETA, "understudy failback web --wait 60s");
        assertEquals("last", hosts.type(CLIENT, GET + "last.txt"));
        hosts.type(BETA, "rm -r /etc/systemd/system/nginx.service.d; systemctl daemon-reload");
        pair.awaitReady("web");
    }

    private void aDirectoryIsAddedWhileItRuns() {
        String nginx = hosts.at(ALPHA).property("nginx", "MainPID");
        hosts.type(ALPHA, CHANGE);
        pair.awaitOutput(
                ALPHA, "echo 1 > /var/lib/understudy/uploads/f && echo written", "written");
        hosts.type(BETA, "understudy instance sync-files web");
        assertEquals("1", hosts.type(BETA, "cat /var/lib/understudy/uploads/f"));
        assertEquals(nginx, hosts.at(ALPHA).property("nginx", "MainPID"));
        pair.awaitReady("web");
    }

    /** In the app server, with its native libraries. */
    private void aclsAndAGrowingLogArrive() {
        hosts.type(
                ALPHA,
                """
                cd /var/www; head -c 5M /dev/urandom > app.log; setfacl -m u:www-data:rw app.log
                systemd-run --unit=appender sh -c 'while sleep 0.05; do date >> /var/www/app.log; done'
                understudy instance sync-files web --wait 60s
                understudy instance sync-files web --wait 60s
                systemctl stop appender
                understudy instance sync-files web --wait 60s
                """);
        String describe = "cd /var/www; sha256sum app.log; getfacl app.log";
        assertEquals(hosts.type(ALPHA, describe), hosts.type(BETA, describe));
        pair.awaitReady("web");
    }

    private void oldFilesPreventAMove() {
        hosts.type(BETA, "mv /var/www/.understudy /var/marker");
        pair.awaitOutput(ALPHA, STATUS, "is not in sync.*/var/www is missing its marker");
        Command refused = hosts.at(ALPHA).type("understudy switchover web --wait 30s");
        assertEquals(1, refused.status(), refused.output());
        assertEquals(
                4, hosts.at(ALPHA).type("understudy instance sync-files web --wait 1s").status());
        hosts.type(BETA, "mv /var/marker /var/www/.understudy");
        pair.awaitReady("web");
    }

    private void aKilledNodeReturnsAndSetsItsUnsentFileAside() {
        hosts.type(
                ALPHA,
                """
                echo synced > /var/www/html/synced.txt
                understudy instance sync-files web
                systemctl kill --signal=KILL understudy-node
                systemctl stop understudy-node
                echo unsent > /var/www/html/synced.txt
                """);
        pair.awaitOutput(CLIENT, GET + "synced.txt", "^synced$");
        pair.awaitOutput(BETA, STATUS, "web is active on beta");
        hosts.type(ALPHA, "systemctl start understudy-node");
        pair.awaitOutput(BETA, STATUS, "alpha can take over");
        assertEquals("synced", hosts.type(ALPHA, "cat /var/www/html/synced.txt"));
        assertEquals("unsent", hosts.type(ALPHA, "cat /var/www/.understudy/set-aside/*/html/*"));
        String events = hosts.type(BETA, "understudy events");
        assertTrue(events.contains("/var/www/.understudy/set-aside/"), events);
        hosts.type(BETA, "understudy failback web --wait 60s");
    }
}
