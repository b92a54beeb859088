package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Debian 13's packages on one booted pair: each is filled with data, protected with one command,
 * and used after a power loss.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(281)
class ApplicationProfilesIT extends ApplicationPair {

    private static final String API =
            "curl -fsS --max-time 20 'http://%s/mediawiki/api.php?format=json' ";
    private static final String WIKI = API.formatted("10.77.0.100");
    private static final String ALARMS = "understudy alarms --json";
    private static final String POLL =
            "su www-data -s /bin/sh -c 'php /usr/share/cacti/site/poller.php --force'";
    private static final String GRAPH = "rrdtool last /var/lib/cacti/rra/*proc*.rrd";

    /** The DHCP clients' addresses, by client number. */
    private final List<String> leases = new ArrayList<>();

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void applicationsAreProtectedAndSurviveAdministrationAndPowerLoss() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (BareHosts made = BareHosts.makeClient()) {
            hosts = made;
            bootAndRun(script("install.sh"));
            fillWithData();
            pairHosts();
            obstaclesAreListedTogether();
            aFailedStartIsUndone();
            protectProfiles();
            protectOtherUnits();
            nothingStartsOnTheStandby();
            differencesAreReported();
            powerLoss();
            unsentFilesComeBack();
            aFailureOnBothNodesMovesOnlyOnce();
            databaseRestartAndRehearsal();
            unprotectLeavesTheWikiRunning();
            nginxSurvivesAPowerLoss();
            removalLeavesUnitsThatStart();
        }
    }

    private String refused(String lines) {
        return refused(ALPHA, lines);
    }

    private void fillWithData() {
        run(ALPHA, script("configure.sh"));
        edit(API.formatted("10.77.0.1"), "Before");
        run(ALPHA, POLL + "; " + GRAPH + "; mosquitto_pub -r -t door -m open");
        await(CLIENT, "zabbix_sender -z 10.77.0.1 -s switch -k errors -o 41");
        newClientGetsAFreeAddress();
    }

    private void edit(String wiki, String title) {
        assertContains(
                run(CLIENT, wiki + "-d action=edit -d text=Text -d token=%2B%5C -d title=" + title),
                "Success");
    }

    /** Kea offers the next address for each repeated request, so the number is not fixed. */
    private void newClientGetsAFreeAddress() {
        String address = lease(leases.size());
        assertTrue(address.startsWith("10.77.0.1"), () -> "no lease from the pool: " + address);
        assertFalse(leases.contains(address), () -> address + " is already in " + leases);
        leases.add(address);
    }

    /** The last client asks first, because a server without leases would give it the first one. */
    private void clientsKeepTheirAddresses() {
        for (int client = leases.size() - 1; client >= 0; client--) {
            assertEquals(leases.get(client), lease(client));
        }
    }

    private String lease(int client) {
        return run(
                CLIENT,
                "busybox udhcpc -fnq -t 20 -T 1 -s /bin/true -i %s -x 0x3d:00aa0%d 2>&1 | sed -n 's/.*lease of \\([0-9.]*\\).*/\\1/p'"
                        .formatted(hosts.lab().device(CLIENT), client));
    }

    private void obstaclesAreListedTogether() {
        assertContains(
                refused("understudy protect mediawki --address 10.77.0.4/24 --yes"),
                "neither a profile",
                "mediawiki",
                "in use");
        String process = hosts.at(ALPHA).property("mosquitto", "MainPID");
        run(BETA, "apt-get -qq remove mosquitto");
        assertContains(
                refused(
                        "understudy protect mosquitto --address 10.77.0.4/24 --probe 127.0.0.1:9 --job no.timer --yes"),
                "apt install mosquitto",
                "in use",
                "fails on alpha already",
                "no.timer",
                "Nothing was changed");
        run(BETA, "apt-get -qq install mosquitto; sync");
        assertEquals(process, hosts.at(ALPHA).property("mosquitto", "MainPID"));
    }

    private void aFailedStartIsUndone() {
        onBoth(script("own-units.sh"));
        assertContains(
                refused("understudy protect fragile --database none --yes"),
                "StateDirectory",
                "run on alpha as before");
        run(
                ALPHA,
                "systemctl is-active fragile; test ! -e /etc/systemd/system/fragile.service.d/understudy-gate.conf");
    }

    private void protectProfiles() {
        assertContains(
                run(ALPHA, "understudy protect cacti --address 10.77.0.100/24 --name web --yes"),
                "converted to InnoDB",
                "wiki.searchindex",
                "is protected");
        // The job runner may be between two runs after the restart of its database.
        run(ALPHA, "systemctl restart mediawiki-jobrunner");
        assertContains(
                run(
                        ALPHA,
                        "understudy protect mediawiki --address 10.77.0.100/24 --copy all --yes"),
                "added to the instance web");
        // As the manual warns, Zabbix exits if it reconnects while MariaDB is still read-only.
        await(ALPHA, "systemctl start zabbix-server && ss -Hltn sport 10051 | grep -q .");
        assertContains(
                run(ALPHA, "understudy protect zabbix --yes"),
                "zabbix-server.service is connected to it");
        assertContains(
                run(ALPHA, "understudy protect kea --address 10.77.0.101/24 --yes"),
                "The mirror takes 1 GiB");
        assertContains(run(ALPHA, "understudy protect kea --yes"), "already protected");
    }

    private void protectOtherUnits() {
        assertContains(
                run(
                        ALPHA,
                        "echo 'autosave_interval 1' >/etc/mosquitto/conf.d/save.conf; understudy protect mosquitto --address 10.77.0.102/24 --yes"),
                "/etc/mosquitto",
                "/var/lib/mosquitto",
                "tcp: 127.0.0.1:1883");
        run(
                ALPHA,
                "understudy protect worker --job report.timer --job /etc/cron.d/minute --database none --yes; understudy protect limited --name worker --database none --yes");
        onBoth("rm -f /var/log/worker /var/log/report /var/log/minute");
    }

    private void nothingStartsOnTheStandby() {
        String units = "kea-dhcp4-server apache2 zabbix-server mosquitto worker";
        run(
                BETA,
                "systemctl restart "
                        + units
                        + "; DEBIAN_FRONTEND=noninteractive apt-get -qq install --reinstall kea-dhcp4-server cacti; sync");
        assertEquals(3, attempt(BETA, "systemctl is-active " + units).status());
        run(BETA, "test -h /etc/cron.d/cacti; test ! -e /etc/cron.d/cacti");

        // Somebody gets around the gate.
        await(
                BETA,
                "mkdir -p /run/understudy/active/mosquitto; systemctl start mosquitto; systemctl is-active mosquitto");
        await(BETA, "! systemctl is-active mosquitto");
        await(BETA, "understudy events | grep 'mosquitto.service .* on the standby'");
        run(ALPHA, "systemctl restart kea-dhcp4-server");
    }

    private void differencesAreReported() {
        run(ALPHA, "echo '# only here' >/etc/apache2/conf-enabled/site.conf");
        String process = hosts.at(ALPHA).property("kea-dhcp4-server", "MainPID");
        run(BETA, "mv /usr/sbin/kea-dhcp4 /tmp");
        assertContains(
                refused("understudy switchover kea"), "/usr/sbin/kea-dhcp4", "Nothing was stopped");
        assertEquals(process, hosts.at(ALPHA).property("kea-dhcp4-server", "MainPID"));
        await(
                ALPHA,
                GuidePair.curl(ALPHA, "cluster?instance=kea")
                        + " | grep -q '\"promotable\":false'");
        run(BETA, "mv /tmp/kea-dhcp4 /usr/sbin");
        await(ALPHA, GuidePair.curl(ALPHA, "alarms") + " | grep -q site.conf");
        assertContains(
                run(ALPHA, ALARMS),
                "HOSTS_DIFFER",
                "These differ: /etc/apache2/conf-enabled/site.conf.",
                "rsync");
        run(ALPHA, "rm /etc/apache2/conf-enabled/site.conf; sync");

        await(
                ALPHA,
                "test -s /var/log/minute -a -s /var/log/report -a $(wc -l </var/log/worker) -gt 9");
        run(BETA, "test ! -e /var/log/minute -a ! -e /var/log/report -a ! -e /var/log/worker");
        String events = run(ALPHA, "understudy events --instance worker --json");
        assertFalse(events.contains("SERVICE_"), events);
        awaitStandby(ALPHA);
    }

    private void upload(String name) {
        assertContains(
                run(
                        CLIENT,
                        "echo %1$s | %2$s -F action=upload -F 'token=+\\' -F filename=%1$s.txt -F 'file=@-;filename=%1$s.txt'"
                                .formatted(name, WIKI)),
                "Success");
    }

    private String download(String name) {
        return "curl -fsSL http://10.77.0.100/mediawiki/index.php/Special:FilePath/"
                + name
                + ".txt";
    }

    private void powerLoss() throws IOException {
        edit(WIKI, "Protected");
        upload("Sent");
        newClientGetsAFreeAddress();
        run(ALPHA, "understudy instance sync-files web");
        // Keeps the next upload from being sent.
        run(BETA, "mv /var/lib/mediawiki/.understudy /var/lib/marker");
        upload("Unsent");
        run(ALPHA, "sync -f /var/lib/mediawiki");
        hosts.lab().unplug(ALPHA);
        run(BETA, "mv /var/lib/marker /var/lib/mediawiki/.understudy");
        hosts.server(ALPHA).losePower();

        await(CLIENT, WIKI + "-d action=query -d list=allpages | grep 'Before.*Protected'");
        edit(WIKI, "After");
        assertEquals("Sent", run(CLIENT, download("Sent")));
        assertContains(run(CLIENT, "curl -fsS http://10.77.0.100/cacti/"), "login_username");
        long polled = Long.parseLong(run(BETA, GRAPH));
        await(BETA, POLL + "; test $(" + GRAPH + ") -gt " + polled);
        await(CLIENT, "zabbix_sender -z 10.77.0.100 -s switch -k errors -o 42");
        await(
                BETA,
                "mariadb zabbix -Ne 'SELECT sum(DISTINCT value) FROM history_uint' | grep -x 83");
        newClientGetsAFreeAddress();
        clientsKeepTheirAddresses();
        assertEquals("open", run(BETA, "mosquitto_sub -h 10.77.0.102 -t door -C 1 -W 20"));
        String events = run(BETA, "understudy events --instance web");
        assertContains(events, "may be missing");
        String sinceTakeover = events.substring(events.indexOf("may be missing"));
        // Only an outage of more than five seconds has an event, and a fast host stays below that.
        if (sinceTakeover.contains("web was down from")) {
            assertContains(sinceTakeover, "the active node was lost");
        }
    }

    private void unsentFilesComeBack() throws IOException {
        hosts.server(ALPHA).powerOn();
        await(BETA, "test -s /var/log/minute -a -s /var/log/report");
        awaitStandby(BETA);
        assertEquals(
                3,
                attempt(ALPHA, "systemctl is-active apache2 kea-dhcp4-server mosquitto worker")
                        .status());
        assertNotEquals(0, attempt(CLIENT, download("Unsent")).status());
        run(ALPHA, "understudy instance recover-files web");
        assertEquals("Unsent", run(CLIENT, download("Unsent")));
        assertEquals("", run(BETA, "find /var/lib/mediawiki/images/? ! -user www-data"));
    }

    private void aFailureOnBothNodesMovesOnlyOnce() {
        onBoth(
                "sed -i 's|/bin/sleep infinity|/bin/sh -c \"sleep 1; exit 3\"|' /etc/systemd/system/limited.service; systemctl daemon-reload");
        await(
                ALPHA,
                GuidePair.curl(ALPHA, "cluster?instance=worker")
                        + " | tr '{' '\\n' | grep '\"critical\":false' | grep FAILED");
        await(ALPHA, "systemctl is-active worker");
    }

    private void databaseRestartAndRehearsal() {
        List<String> servers =
                Layout.NODES.stream().map(node -> run(node, "pgrep -x mariadbd")).toList();
        // Units are also stopped while D-Bus is down, as late in a shutdown.
        run(BETA, "systemctl stop dbus.socket dbus");
        assertContains(run(ALPHA, "understudy db restart web"), "active on alpha");
        for (int i = 0; i < servers.size(); i++) {
            assertNotEquals(servers.get(i), run(Layout.NODES.get(i), "pgrep -x mariadbd"));
        }
        assertContains(
                run(
                        ALPHA,
                        "understudy instance rehearse run web --stay 1s --max-outage 60s --yes --json"),
                "PASSED",
                "\"WRITE\"",
                "\"HTTP\"");
    }

    private void unprotectLeavesTheWikiRunning() {
        run(BETA, "understudy instance unprotect web --yes");
        edit(API.formatted("10.77.0.1"), "Released");
        assertContains(
                refused(
                        "systemctl start fragile; understudy protect fragile --database /var/lib/mysql --yes"),
                "run on alpha as before");
        edit(API.formatted("10.77.0.1"), "Undone");
        run(
                ALPHA,
                "systemctl is-active mariadb; systemctl is-enabled apache2; test -f /etc/cron.d/cacti -a ! -h /etc/cron.d/cacti");
        await(
                BETA,
                "test -f /etc/cron.d/cacti.disabled && ! systemctl is-enabled apache2 && systemctl start apache2 && systemctl is-active apache2");
        onBoth("systemctl disable --now apache2; systemctl stop zabbix-server mediawiki-jobrunner");
    }

    private void nginxSurvivesAPowerLoss() throws IOException {
        run(
                ALPHA,
                "echo Hello >/var/www/html/hello.txt; systemctl enable --now nginx; understudy protect nginx --address 10.77.0.100/24 --database none --yes");
        hosts.server(ALPHA).losePower();
        await(CLIENT, "curl -fsS --max-time 2 http://10.77.0.100/hello.txt | grep Hello");
    }

    private void removalLeavesUnitsThatStart() throws IOException {
        assertContains(attempt(BETA, "apt-get -y remove understudy").output(), "is in a mirror");
        hosts.server(ALPHA).powerOn();
        awaitStandby(BETA);
        for (String instance : List.of("kea", "mosquitto", "nginx")) {
            run(BETA, "understudy instance unprotect " + instance + " --yes");
        }
        assertContains(run(BETA, "apt-get -y remove understudy"), "systemctl enable --now worker");
        run(
                BETA,
                "systemctl start worker; test -f /etc/cron.d/minute.disabled -a ! -h /etc/cron.d/minute");
        clientsKeepTheirAddresses();
    }
}
