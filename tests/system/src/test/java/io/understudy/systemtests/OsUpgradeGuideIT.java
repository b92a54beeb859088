package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Upgrades both hosts from Debian 12 to 13 by docs/operate/maintenance.md, under writes and logins.
 * They run the quick start's RADIUS pair, and an adopted PostgreSQL that sorts text with glibc.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(16)
class OsUpgradeGuideIT {

    private static final Duration APT_LIMIT = Duration.ofMinutes(15);
    private static final String STATUS = "understudy status 2>&1 | tr -s ' \\n' ' '";
    private static final String ADOPTED = "runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1";
    private static final String BUNDLED = "understudy db shell radius";

    private static final String INSTALL_POSTGRESQL =
            """
            echo 'deb [trusted=yes] file:/srv/packages/bookworm ./' > /etc/apt/sources.list
            echo 'APT::Get::Assume-Yes "true"; APT::Install-Recommends "false";' > /etc/apt/apt.conf.d/99test
            printf 'force-unsafe-io\\nforce-confold\\n' > /etc/dpkg/dpkg.cfg.d/test
            apt update
            apt install locales
            echo 'en_US.UTF-8 UTF-8' > /etc/locale.gen
            locale-gen
            update-locale LANG=en_US.UTF-8
            LANG=en_US.UTF-8 apt install postgresql
            """;

    private static final String ADOPT =
            """
            understudy config show > site.yaml
            cat >> site.yaml <<END
                  - name: shop
                    databases:
                      - name: postgresql
                        engine: postgresql
                        adopt: /var/lib/postgresql/15/main
                        port: $(pg_conftool 15 main show port --short)
            END
            understudy config apply -f site.yaml --yes
            """;

    /** Latin, kana, Han, Hangul, and the letters whose case only Debian 13 knows. */
    private static final String FILL =
            """
            CREATE TABLE words (word text PRIMARY KEY);
            CREATE INDEX ON words (lower(word));
            INSERT INTO words SELECT chr(first + n) FROM generate_series(0, 255) n,
                unnest(ARRAY[33, 7168, 12353, 19968, 42752, 44032, 68864]) first;
            """;

    private static final String LOOK_UP =
            """
            SET enable_seqscan = off;
            SELECT 'found ' || count(*) || '.' FROM words w
                WHERE word IN (SELECT word FROM words WHERE word = w.word OFFSET 0)
                AND word IN (SELECT word FROM words WHERE lower(word) = lower(w.word) OFFSET 0);
            """;

    private static final String ALL_FOUND = "found 1792.";

    private BareHosts hosts;
    private QuickStart site;
    private GuidePair pair;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void bothHostsGoFromDebian12To13WithCorrectIndexes() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (BareHosts booted = BareHosts.makeClient()) {
            hosts = booted;
            install();

            try (WriteLoad load = site.startWriting()) {
                RadiusLogins logins = RadiusLogins.start(pair);
                pair.follow("operate/maintenance.md", "Upgrade Debian 12 to 13", this::type);
                assertUpgraded(BETA);

                for (String instance : List.of("radius", "shop")) {
                    hosts.type(ALPHA, "understudy failback " + instance + " --wait 60s");
                }
                assertUpgraded(ALPHA);
                load.assertNothingLost();
                logins.assertAllAccepted("an upgrade to Debian 13", Duration.ofSeconds(3));
            }
        }
    }

    private void install() throws IOException, InterruptedException {
        for (String node : Layout.NODES) {
            hosts.newServer(node, "12").powerOn();
        }
        site = QuickStart.follow(hosts);
        pair = site.pair();
        site.bringHome();
        Layout.NODES.forEach(node -> runApt(node, INSTALL_POSTGRESQL));
        assertEquals("en_US.UTF-8", sql(ALPHA, ADOPTED, "SHOW lc_collate"));
        sql(ALPHA, ADOPTED, FILL);
        sql(ALPHA, BUNDLED, FILL);
        hosts.type(ALPHA, ADOPT);
        awaitBothReady(ALPHA);
    }

    private void type(String host, String block) {
        for (String line : block.lines().toList()) {
            if (line.equals("reboot")) {
                reboot(host);
            } else if (line.startsWith("apt")) {
                runApt(host, line);
            } else {
                hosts.type(host, line);
            }
        }
    }

    private void reboot(String host) {
        try {
            hosts.server(host).reboot();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitBothReady(Layout.other(host));
    }

    private void awaitBothReady(String active) {
        assertEquals(active, site.awaitRedundancy());
        Await.until(
                "shop can move",
                Duration.ofSeconds(150),
                () -> hosts.at(active).type(STATUS).output(),
                () -> pair.cluster(active).at("/groups/0/instances/1/promotable").asBoolean());
    }

    private void assertUpgraded(String active) {
        awaitBothReady(active);
        assertTrue(hosts.type(active, "cat /etc/debian_version").startsWith("13."));
        assertEquals("15", hosts.type(active, "ls /usr/lib/postgresql"));
        for (String shell : List.of(ADOPTED, BUNDLED)) {
            String found = sql(active, shell, LOOK_UP);
            assertTrue(found.contains(ALL_FOUND), shell + ": " + found);
        }
        hosts.type(active, "runuser -u postgres createdb on_" + active);
    }

    private String sql(String host, String shell, String statements) {
        return hosts.type(host, "cd /\n" + shell + " <<'END'\n" + statements + "\nEND\n");
    }

    private void runApt(String host, String lines) {
        Command done =
                hosts.at(host).type("export DEBIAN_FRONTEND=noninteractive\n" + lines, APT_LIMIT);
        assertEquals(0, done.status(), done::output);
    }
}
