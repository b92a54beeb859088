package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.DebianDatabases.PSQL;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new user protects Debian's nginx in a browser, sees it fail over, and unpairs the nodes. */
@Tag("system")
@Tag("slow")
@Order(17)
class ProtectApplicationIT extends AdoptedPair {

    private static final Pattern LINK = Pattern.compile("https://\\S+#first=\\S+");

    private static final String CONSOLE = "https://10.77.0.2:8443/";
    private static final String GET = "curl -fsS --max-time 2 http://10.77.0.100/page.txt";
    private static final String NEXT = "#next";
    private static final String CONFIRM = "#ask[open] button.main";

    private GuidePair pair;
    private Newcomer user;

    @Test
    void nginxIsProtectedFailsOverAndIsUnpaired() throws Exception {
        Assumptions.assumeTrue(Browser.program().isPresent(), "this host has no Chromium");
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (GuidePair made = PreparedHosts.twoServers()) {
            pair = made;
            hosts = pair.hosts();
            makeDirectory();
            for (String node : Layout.NODES) {
                hosts.restoreUnit(node, "nginx.service");
                hosts.type(
                        node,
                        "echo " + node + " > /var/www/html/page.txt; systemctl enable --now nginx");
            }
            try (Newcomer opened = openConsole()) {
                user = opened;
                user.reads("Create the first administrator");
                user.signsIn();
                protectNginx();
                failOver();
                String nginx = hosts.at(BETA).property("nginx", "MainPID");
                String postgresql = DebianDatabases.startPostgresql(hosts);
                protectCommandWithDatabase();
                stopProtecting(postgresql);
                unpair();
                assertEquals(nginx, hosts.at(BETA).property("nginx", "MainPID"));
            }
        }
    }

    private Newcomer openConsole() throws IOException {
        String shown = hosts.type(BETA, "understudy access users link");
        Matcher link = LINK.matcher(shown);
        assertTrue(link.find(), shown);
        return Newcomer.at(
                hosts.lab().place(CLIENT),
                hosts.directory().resolve("browser"),
                URI.create(link.group()),
                "10.77.0.2");
    }

    private void protectNginx() throws IOException {
        user.clicks("main a[href=\"protect.html\"]");
        user.chooses("field-unit", "nginx.service");
        user.keeps("protect-unit");
        user.clicks(NEXT);

        user.types("field-directories", "/var/www\nsrv/shop");
        user.clicks(NEXT);
        user.reads("#about-directories", "srv/shop cannot be replicated");
        user.types("field-directories", "/var/www\n/etc/nginx");
        user.types("field-address", "10.77.0.4/24");
        user.submits(NEXT, "is in use by another host");
        user.types("field-address", "10.77.0.100/24");
        user.submits(NEXT, "The data on alpha is kept");
        user.keeps("protect-review");
        user.submits(NEXT, "nginx is protected: it runs on alpha");
        user.keeps("protected");

        assertEquals(ALPHA, hosts.type(CLIENT, GET));
        assertEquals(BETA, hosts.type(BETA, "cat /var/www/html/page.txt"));
    }

    private void failOver() {
        user.clicks("main .banner a");
        hosts.lab().unplug(ALPHA);
        user.reads("nginx is active on beta");
        pair.awaitOutput(CLIENT, GET, "^alpha$");
        hosts.lab().plug(ALPHA);
        user.reads("alpha is in sync");
    }

    /** The group exists now, and this application's data is on its second node. */
    private void protectCommandWithDatabase() throws IOException {
        hosts.type(BETA, PSQL + "-c 'CREATE TABLE orders AS SELECT 42'");
        describeCommand();
        user.clicks(NEXT);
        user.chooses("field-database", hosts.type(BETA, "ls -d /var/lib/postgresql/*/main"));
        user.submits(NEXT, "The data on beta is kept");
        user.keeps("protect-database");
        user.submits(NEXT, "shop is protected: it runs on beta");
        pair.awaitOutput(ALPHA, PSQL + "-c 'TABLE orders'", "^42$");
    }

    private void describeCommand() {
        user.goesTo(CONSOLE + "protect.html");
        user.chooses("field-home", BETA);
        user.chooses("field-kind", "process");
        user.chooses("field-probe", "tcp");
        user.types("field-command", "sleep infinity");
        user.types("field-name", "shop");
        user.types("field-target", "127.0.0.1:5432");
    }

    private void stopProtecting(String databaseUnit) {
        user.clicks("main .banner a");
        user.submits("[data-teardown=remove]", "handed back to the operating system on beta");
        user.submits(CONFIRM, "shop is no longer protected");
        pair.awaitOutput(BETA, "systemctl is-active " + databaseUnit, "^active$");
        pair.awaitOutput(BETA, PSQL + "-c 'TABLE orders'", "^42$");
    }

    private void unpair() {
        user.goesTo(CONSOLE + "pairing.html");
        user.submits("[data-teardown=unpair]", "beta keeps serving nginx");
        user.submits(CONFIRM, "is now standalone on beta");
        pair.awaitOutput(ALPHA, GuidePair.curl(ALPHA, "cluster"), "\"nodes\":\\[\"beta\"]");
        assertEquals(ALPHA, hosts.type(CLIENT, GET));
        assertEquals(ALPHA, hosts.type(ALPHA, "cat /var/www/html/page.txt"));
    }
}
