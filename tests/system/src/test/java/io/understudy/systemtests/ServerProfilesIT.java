package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Debian 13's servers on one booted pair, judged by their own clients: each is protected without
 * its profile and then with it, is moved, and is administered as usual.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(282)
class ServerProfilesIT extends ApplicationPair {

    private static final String SERVERS = script("servers.sh") + " ";
    private static final String PROFILES = "cd /var/cache/understudy/*/config; ";
    private static final Pattern FIX = Pattern.compile("Run `([^`]+)`");

    private record Server(String profile, String unit, String address) {
        String client(String action, String word) {
            return SERVERS + String.join(" ", action, profile, address, word);
        }

        String instance() {
            return "own-" + profile;
        }
    }

    private static final Server LDAP = new Server("openldap", "slapd", "10.77.0.103");
    private static final Server REDIS = new Server("redis", "redis-server", "10.77.0.105");
    private static final Server NGINX = new Server("nginx", "nginx", "10.77.0.108");
    private static final List<Server> ALL =
            List.of(
                    new Server("mail", "postfix", "10.77.0.101"),
                    new Server("bind", "named", "10.77.0.102"),
                    LDAP,
                    new Server("samba", "smbd", "10.77.0.104"),
                    REDIS,
                    new Server("mosquitto", "mosquitto", "10.77.0.106"),
                    new Server("openvpn", "openvpn-server@office", "10.77.0.107"),
                    NGINX);

    @Test
    @Timeout(value = 45, unit = TimeUnit.MINUTES)
    void serversHaveTheirDataOnTheOtherNode() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (BareHosts made = BareHosts.makeClient()) {
            hosts = made;
            bootAndRun(SERVERS + "install");
            run(ALPHA, SERVERS + "configure");
            write(ALPHA, "10.77.0.1", "first");
            pairHosts();
            protectWithoutProfiles();
            switchOverAndRead(ALPHA, true, "first");
            unprotect();
            write(BETA, "10.77.0.2", "second");
            protectWithProfiles();
            switchOverAndRead(BETA, false, "second");
            packagesAreUpdatedUnderLoad();
            aStopIsNoFailure();
            aHangIsNoticed();
            protectOwnUnits();
            aLaterWriteIsNoticed();
            aSlowStopIsAwaitedAndAKillTurnsBack();
        }
    }

    private void write(String host, String address, String word) {
        for (Server server : ALL) {
            await(host, new Server(server.profile(), "", address).client("write", word));
        }
    }

    private String protect(String application, Server server, String options) {
        return "understudy protect %s --address %s/24 --yes %s"
                .formatted(application, server.address(), options);
    }

    private void protectWithoutProfiles() {
        run(ALPHA, PROFILES + "mv profiles hidden");
        for (Server server : ALL) {
            run(ALPHA, protect(server.unit(), server, "--name " + server.instance()));
        }
        assertContains(
                refused(ALPHA, "understudy protect dovecot --yes"),
                "--path /home",
                "--local /home");
        assertContains(
                run(ALPHA, "understudy protect dovecot --path /home --yes"),
                "added to the instance own-mail");
        run(ALPHA, PROFILES + "mv hidden profiles");
    }

    /** The clients run on the node that has given the servers up. */
    private void switchOverAndRead(String from, boolean own, String word) {
        for (Server server : ALL) {
            run(from, server.client("write", word + "late"));
            run(from, "understudy switchover " + (own ? server.instance() : server.profile()));
            assertEquals(3, attempt(from, "systemctl is-active " + server.unit()).status());
            await(from, server.client("read", word));
            await(from, server.client("read", word + "late"));
        }
        assertNoAlarm(from, "DATA_NOT_REPLICATED", "PATHS_NOT_WATCHED", "HOSTS_DIFFER");
    }

    private void assertNoAlarm(String host, String... codes) {
        String alarms = run(host, "understudy alarms");
        for (String code : codes) {
            assertFalse(alarms.contains(code), alarms);
        }
    }

    private void unprotect() {
        for (Server server : ALL) {
            run(BETA, "understudy instance unprotect " + server.instance() + " --yes");
        }
        for (Server server : ALL) {
            await(ALPHA, "! systemctl is-enabled " + server.unit());
        }
        await(ALPHA, "test -e /etc/cron.d/certbot.disabled");
        run(ALPHA, "systemctl enable --now certbot.timer");
    }

    private void protectWithProfiles() {
        for (Server server : ALL) {
            String command =
                    protect(
                            server.profile(),
                            server,
                            server.profile().equals("mail") ? "--local /home" : "");
            if (List.of("samba", "redis", "mosquitto").contains(server.profile())) {
                Matcher fix = FIX.matcher(refused(BETA, command));
                assertTrue(fix.find());
                run(BETA, fix.group(1));
            }
            assertContains(run(BETA, command), "is protected");
        }
    }

    private void assertUndisturbed(String instance, String since) {
        assertEquals(
                List.of(),
                events(instance)
                        .lines()
                        .filter(
                                line ->
                                        !since.contains(line)
                                                && line.matches(".*(SERVICE|LEASE)_.*"))
                        .toList());
    }

    private String events(String instance) {
        awaitStandby(ALPHA);
        return run(ALPHA, "understudy events --instance " + instance + " --json");
    }

    private void packagesAreUpdatedUnderLoad() {
        String before = events("openldap");
        run(
                BETA,
                "systemd-run --unit load sh -c 'for i in $(seq 900); do %s && echo load$i >>/run/written; sleep 0.1; done'"
                        .formatted(LDAP.client("write", "load$i")));
        run(BETA, SERVERS + "update slapd; ! systemctl is-active slapd");
        run(ALPHA, SERVERS + "update slapd; systemctl is-active slapd");
        await(BETA, LDAP.client("write", "updated"));
        run(BETA, "systemctl stop load");
        assertUndisturbed("openldap", before);
        run(ALPHA, "understudy switchover openldap");
        run(
                BETA,
                "test -s /run/written; for word in updated $(cat /run/written); do %s; done"
                        .formatted(LDAP.client("read", "$word")));
    }

    /** As certbot's hooks do for a standalone renewal. */
    private void aStopIsNoFailure() {
        String before = events("nginx");
        run(ALPHA, "systemctl stop nginx");
        await(ALPHA, GuidePair.curl(ALPHA, "alarms") + " | grep service-stopped");
        run(ALPHA, "sleep 12; ! systemctl is-active nginx; systemctl start nginx");
        await(BETA, NGINX.client("read", "second"));
        await(ALPHA, "! " + GuidePair.curl(ALPHA, "alarms") + " | grep service-stopped");
        assertUndisturbed("nginx", before);
    }

    private void aHangIsNoticed() {
        run(ALPHA, "systemctl kill -s STOP redis-server");
        await(BETA, "timeout 2 " + REDIS.client("read", "second"));
    }

    private void protectOwnUnits() {
        onBoth(script("site-units.sh"));
        assertContains(
                run(
                        ALPHA,
                        "understudy protect desk --job intake.path --save-plan ~/desk.yaml; cat ~/desk.yaml"),
                "desk.socket",
                "/var/spool/cron/crontabs/desk");
        run(ALPHA, "understudy protect ~/desk.yaml --unit queue --yes");
        onBoth("rm -f /var/log/queue /var/log/intake");
        // Cron may have started the job before it was protected.
        onBoth("pgrep -u desk --cgroup /system.slice/cron.service | xargs -r kill");
        run(BETA, "systemctl start desk desk.socket intake.path queue");
        run(ALPHA, "rm -f /var/lib/desk/cron; echo >/var/lib/desk/intake");
        await(ALPHA, "grep 'desk, the desk, 100%' /var/lib/desk/cron");
        await(ALPHA, "test -s /var/log/intake -a -s /var/log/queue");
        run(
                BETA,
                "test ! -e /var/log/intake -a ! -e /var/log/queue -a -z \"$(ss -Hltn sport 7000)\"");
        assertFalse(events("desk").contains("SERVICE_"));
    }

    private void aLaterWriteIsNoticed() {
        run(
                ALPHA,
                "echo exported >/var/lib/desk/note; systemctl kill --kill-whom=main -s USR2 desk");
        await(ALPHA, GuidePair.curl(ALPHA, "alarms") + " | grep DATA_NOT_REPLICATED");
        assertContains(
                run(ALPHA, "understudy alarms"), "understudy protect desk --path /srv/exports");
        assertContains(refused(ALPHA, "understudy switchover desk"), "/srv/exports");
        run(ALPHA, "understudy protect desk --path /srv/exports --yes");
        await(ALPHA, "! " + GuidePair.curl(ALPHA, "alarms") + " | grep DATA_NOT_REPLICATED");
    }

    private void aSlowStopIsAwaitedAndAKillTurnsBack() {
        run(
                ALPHA,
                "echo 15 >/var/lib/desk/seconds; echo saved >/run/note; systemctl kill --kill-whom=main -s USR1 desk; understudy switchover desk");
        run(BETA, "grep saved /var/lib/desk/note; grep exported /srv/exports/note");
        assertEquals("", run(ALPHA, "ps -u desk -o args=,cgroup= || true"));
        onBoth("sed -i s/=infinity/=2/ /etc/systemd/system/desk.service; systemctl daemon-reload");
        awaitStandby(BETA);
        assertContains(refused(BETA, "understudy switchover desk"), "was killed");
        await(BETA, "systemctl is-active desk");
    }
}
