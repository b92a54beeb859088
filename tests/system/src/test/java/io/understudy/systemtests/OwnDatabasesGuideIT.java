package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.DebianDatabases.PSQL;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** docs/operate/adopt-database.md and its profile, with Debian's PostgreSQL, MariaDB and Zabbix. */
@Tag("system")
@Tag("slow")
@Order(270)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@ExtendWith(GuidePairExtension.class)
class OwnDatabasesGuideIT {

    private static final String PAGE = "operate/adopt-database.md";

    /** As the package's README.Debian describes it, and an item that accepts values. */
    private static final String ZABBIX =
            """
            mariadb <<END
            CREATE DATABASE zabbix CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
            GRANT ALL ON zabbix.* TO zabbix@localhost IDENTIFIED BY 'its secret';
            CREATE TABLE app.cache (id int) ENGINE = MEMORY;
            END
            cd /usr/share/zabbix-server-mysql
            zcat schema.sql.gz images.sql.gz data.sql.gz | mariadb zabbix
            echo 'DBPassword=its secret' > /etc/zabbix/zabbix_server.conf.d/password.conf
            # Debian 12's Zabbix is older than its MariaDB.
            echo AllowUnsupportedDBVersions=1 > /etc/zabbix/zabbix_server.conf.d/version.conf
            mariadb zabbix <<END
            INSERT INTO items (itemid, type, hostid, name, key_, value_type, params, description, posts, headers)
              VALUES (900000, 2, 10084, 'Orders', 'orders', 3, '', '', '', '');
            INSERT INTO item_rtdata (itemid) VALUES (900000);
            END
            """;

    private static final String ORDERS =
            "mariadb -BNe 'SELECT group_concat(value ORDER BY value) FROM history_uint WHERE itemid = 900000' zabbix";

    private GuidePair pair;
    private BareHosts hosts;

    @BeforeEach
    void use(GuidePair installed) {
        pair = installed;
        hosts = pair.hosts();
    }

    @Test
    void postgresqlIsAdoptedSurvivesEachFaultAndIsReleased() throws Exception {
        pair.emptyGroup();
        for (String node : Layout.NODES) {
            pair.awaitOutput(node, "pidof postgres || echo none", "none");
        }
        String unit = DebianDatabases.startPostgresql(hosts);
        hosts.type(ALPHA, PSQL + "-c 'CREATE UNLOGGED TABLE cache ()'");

        StringBuilder shown = new StringBuilder();
        pair.follow(PAGE, "PostgreSQL", (host, lines) -> shown.append(hosts.type(host, lines)));
        assertTrue(shown.toString().contains("postgres.public.cache"), shown::toString);
        pair.awaitReady("shop");
        assertTrue(hosts.type(ALPHA, "understudy db set-aside shop").contains("main.aside-"));

        IncreasingWriter.Connector client = DebianDatabases::connectToPostgresql;
        new AdoptedFaults(pair, new AdoptedFaults.Server("shop", unit, "postgres", client)).run();

        hosts.type(BETA, "understudy db release shop --yes");
        assertEquals("active", hosts.at(ALPHA).property(unit, "ActiveState"));
        assertEquals("t", hosts.type(ALPHA, PSQL + "-d app -c 'SELECT count(*) > 0 FROM writes'"));
        pair.awaitOutput(BETA, "systemctl start " + unit + "; pidof postgres || echo none", "none");
        hosts.type(ALPHA, "systemctl stop " + unit);
    }

    @Test
    void zabbixAndItsMariaDbSurviveEachFault() throws Exception {
        pair.emptyGroup();
        DebianDatabases.startMariaDb(hosts);
        for (String node : Layout.NODES) {
            hosts.restoreUnit(node, "zabbix-server.service");
            hosts.type(node, "install -d -o zabbix -g zabbix /run/zabbix");
        }
        hosts.type(ALPHA, ZABBIX);
        hosts.type(ALPHA, "systemctl start zabbix-server");
        pair.awaitOutput(ALPHA, "ss -Htl sport 10051", "LISTEN");
        pair.follow(
                PAGE,
                "MariaDB, with Zabbix",
                (host, lines) -> {
                    if (lines.contains("understudy protect")) {
                        String refused = hosts.at(host).type(lines).output();
                        assertTrue(refused.contains("app.cache"), refused);
                        hosts.type(host, "mariadb -e 'ALTER TABLE app.cache ENGINE = InnoDB'");
                    }
                    hosts.type(host, lines);
                });
        pair.awaitReady("zabbix");
        send(ALPHA, 1, "1");
        pair.switchOver("zabbix");
        send(BETA, 2, "1,2");
        pair.awaitOutput(BETA, "understudy status", "alpha can take over");
        hosts.type(BETA, "understudy failback zabbix --wait 90s");
        pair.awaitReady("zabbix");

        IncreasingWriter.Connector client = DebianDatabases::connectToMariaDb;
        new AdoptedFaults(pair, new AdoptedFaults.Server("zabbix", "mariadb", "mariadbd", client))
                .run();
        send(ALPHA, 3, "1,2,3");

        pair.follow(PAGE, "Release");
        assertEquals("active", hosts.at(ALPHA).property("mariadb", "ActiveState"));
        assertEquals("1,2,3", hosts.type(ALPHA, ORDERS));
        assertEquals(
                "0\t0", hosts.type(ALPHA, "mariadb -BNe 'SELECT @@read_only + 0, @@log_bin + 0'"));
        hosts.type(ALPHA, "systemctl stop mariadb");
    }

    /** Sends a value as an agent would, and waits until the active node's history has it. */
    private void send(String active, int value, String history) {
        pair.awaitOutput(
                CLIENT,
                "zabbix_sender -z 10.77.0.100 -s 'Zabbix server' -k orders -o " + value,
                "processed: 1");
        pair.awaitOutput(active, ORDERS, "^" + history + "$");
    }
}
