package io.understudy.web;

import static io.understudy.web.CommandRunner.assertContains;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.aaa.RadiusFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code aaa quotas}, {@code pools} and {@code vouchers}, through REST and the database to the
 * daemon.
 */
@Tag("servers")
@Tag("full")
class QuotaCommandsTest {

    @TempDir private static Path data;
    private static RadiusFixture radius;
    private static RestServer server;
    private static CommandRunner command;

    @BeforeAll
    static void start() throws Exception {
        radius = new RadiusFixture(data.resolve("run"));
        radius.startDaemon();
        Path token = Files.writeString(data.resolve("token"), RestServer.TOKEN);
        server = new RestServer(token);
        command = new CommandRunner(server.page(), token);
        // On a busy host the persistence unit takes longer to start than a command waits.
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> server.get("/aaa/pools").statusCode() == 200);
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            server.close();
        } finally {
            radius.close();
        }
    }

    private static void addSession(String user, long bytes, String column, String address)
            throws SQLException {
        radius.query(
                "INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctsessiontime, acctoutputoctets, %s) VALUES ('1', random(), '%s', '127.0.0.1', now(), 60, %d, %s)"
                        .formatted(column, user, bytes, address));
    }

    private static void addSession(String user, long bytes) throws SQLException {
        addSession(user, bytes, "framedipaddress", "NULL");
    }

    private static void awaitOutput(String arguments, String... parts) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertContains(command.run(arguments), parts));
    }

    private static String createBatch(String arguments) {
        return command.run("radius vouchers create " + arguments).split(" ", 4)[2];
    }

    @Test
    void aUsersOwnQuotaReplacesTheGroupsAndOtherEditsKeepBoth() throws Exception {
        command.run(
                "radius quotas set --group home --quota Max-All-Octets=50GB --quota Max-Daily-Session=2h --throttle Filter-Id=slow");
        command.run("radius groups set home --vlan 7");
        command.run(0, "secret", "radius users add ann --groups home");
        addSession("ANN@campus", 1);
        addSession("ann@campus", 60_000_000_000L);
        awaitOutput(
                "radius quotas show ann",
                "Max-All-Octets 60.0 GB 50.0 GB",
                "0:01:00 2:00:00",
                "throttled");

        command.run(
                "radius quotas set --user ann --quota max-all-octets=0.1TB --send-remaining Max-All-Octets=Mikrotik-Total-Limit");
        command.run("radius users set ann --note raised");
        awaitOutput("radius quotas show ann", "60.0 GB 100.0 GB");
        command.run("radius quotas set --group home --quota Max-Daily-Session= --throttle=");
        assertContains(command.run("radius quotas list"), "home Max-All-Octets=50 GB - -");
        command.awaitLogin("ann", "secret", true, "Tunnel-Private-Group-Id = 7");
    }

    @ParameterizedTest
    @CsvSource({
        "--quota Max-All-Octets=5, not a data volume",
        "--quota Max-All-Octets=-1GB, not a data volume",
        "--quota Max-All-Octets=99999999999TB, not a data volume",
        "--quota Expire-After=1GB, not a time",
        "--quota Max-Yearly-Octets=1GB, not a quota",
        "--quota Max-All-Octets=1GB --send-remaining Max-All-Octets=Filter-Id, cannot carry",
        "--quota Max-All-Octets=1GB --throttle Rate=1, is not known",
        "--quota Max-All-Octets=1GB --pool missing, no IPv4 addresses"
    })
    void invalidLimitsAreRefusedWhole(String options, String cause) throws Exception {
        assertContains(command.run(1, "", "radius quotas set --group wrong " + options), cause);
        assertNull(radius.query("SELECT id FROM radgroupcheck WHERE groupname = 'wrong'"));
    }

    @Test
    void poolsShowTheirUseAndKeepPrefixesApart() throws Exception {
        command.run("radius pools add vpn 10.8.0.0/24");
        command.run("radius pools add vpn \uff11\uff10.8.0.250-10.8.1.4");
        command.run("radius pools remove vpn 10.8.0.1-10.8.0.9");
        assertContains(
                command.run(1, "", "radius pools add homes 2001:db8:100::/48"), "prefix length");
        command.run("radius pools add homes 2001:db8:100::/48 --prefix-length 56");
        assertContains(
                command.run(
                        1, "", "radius pools add links 2001:db8:100:300::/60 --prefix-length 64"),
                "overlaps 2001:db8:100:300::/56");
        assertContains(
                command.run(1, "", "radius pools add links 2001:db8::/32 --prefix-length 64"),
                "more than 65536");
        assertContains(command.run(1, "", "radius pools add vpn 10.9.0.7/24"), "not a range");

        addSession("bob", 0, "delegatedipv6prefix", "'2001:db8:100:200::/56'");
        radius.query(
                "UPDATE radippool SET username = 'eve', expiry_time = now() + interval '1 day' WHERE framedipaddress = '10.8.0.77'");
        assertContains(
                command.run("radius pools list"),
                "vpn 251 0 1 10.8.0.10-10.8.1.4",
                "homes 256 1 0 2001:db8:100::/56-2001:db8:100:ff00::/56");
        assertContains(command.run("radius pools leases homes"), "2001:db8:100:200::/56 bob yes");

        assertContains(
                command.run(1, "", "radius quotas set --group isp --delegated-prefix-pool vpn"),
                "no IPv6 prefixes");
        command.run("radius quotas set --group isp --delegated-prefix-pool homes");
        assertContains(command.run(1, "", "radius pools remove homes"), "'isp' gets addresses");
        command.run("radius quotas set --group isp --delegated-prefix-pool=");
        assertContains(command.run("radius pools remove homes"), "Removed homes");
    }

    @Test
    void vouchersLogInKeepTheirValueAndAreRevoked() throws Exception {
        assertContains(command.run(1, "", "radius vouchers create pass --count 5"), "has no quota");
        command.run(
                "radius quotas set --group pass --quota Max-All-Octets=1GB --quota Expire-After=7d");
        assertContains(
                command.run(1, "", "radius vouchers create pass --count 5 --expires 2020-01-01"),
                "has passed");
        String id = createBatch("pass --count 1000 --title =1+1 --expires 2099-01-01");
        String first = "v" + id + "-0001";
        List<String[]> rows =
                command.run("radius vouchers export " + id)
                        .lines()
                        .skip(1)
                        .map(line -> line.replace("\"", "").split(",", -1))
                        .toList();
        Set<String> codes = rows.stream().map(row -> row[1]).collect(Collectors.toSet());
        assertEquals(1000, codes.size());
        assertEquals("'=1+1", rows.get(0)[2]);
        String code = rows.get(0)[1];
        command.awaitLogin(first, code, true);
        command.awaitLogin(first.toUpperCase(Locale.ROOT), code.toUpperCase(Locale.ROOT), true);
        command.awaitLogin(rows.get(0)[6].strip(), "any", true);
        command.awaitLogin(first, rows.get(1)[1], false);

        command.run("radius quotas set --group pass --quota Max-All-Octets=1MB");
        addSession(first, 500_000_000);
        addSession("v" + id + "-0002", 1_000_000_000);
        command.run(0, "private", "radius users password v" + id + "-0003");
        command.run("radius users remove v" + id + "-0004");
        assertContains(
                command.run("radius vouchers show " + id),
                "0001 in use",
                "500.0 MB",
                "0002 used up",
                "0004 deleted",
                "0005 unused");
        String unused = command.run("radius vouchers export " + id);
        assertEquals(1 + 996, unused.lines().count());
        assertFalse(unused.contains("private") || unused.contains(code));

        command.run(2, "", "radius vouchers revoke " + id);
        command.run("radius vouchers revoke " + id + " " + first);
        command.awaitLogin(first, code, false, "lets nobody in");
        radius.awaitValue(
                first,
                "SELECT string_agg(DISTINCT username, ',') FROM understudy_session_order JOIN radacct ON radacctid = session");
        command.awaitLogin(rows.get(4)[0], rows.get(4)[1], true);

        String recorded =
                server.node.audit.records
                        + radius.query("SELECT string_agg(value, ' ') FROM radcheck");
        assertTrue(recorded.contains("/codes") && codes.stream().noneMatch(recorded::contains));
        command.run("radius vouchers remove " + id + " --yes");
        assertEquals(
                "0",
                radius.query(
                        "SELECT count(*) FROM (SELECT username FROM radcheck UNION ALL SELECT username FROM radusergroup UNION ALL SELECT username FROM understudy_voucher) t WHERE username LIKE 'v%'"));
    }

    @Test
    void aQuotaIsToppedUpRenewedAndNotInherited() throws Exception {
        command.run(
                "radius quotas set --group rooms --quota Max-All-Octets=1GB --quota Expire-After=1d");
        command.run(0, "secret", "radius users add room12 --groups rooms");
        addSession("room12@hotel", 3_000_000_000L);
        command.awaitLogin("room12", "secret", false, "Max-All-Octets");
        assertContains(command.run(1, "", "radius quotas top-up room12 5"), "Expire-After");
        assertContains(command.run(1, "", "radius quotas renew room13"), "no quota");
        assertContains(command.run("radius quotas top-up room12 2GB"), "3.0 GB 5.0 GB");
        command.awaitLogin("room12", "secret", true);

        command.run("radius quotas renew room12");
        radius.query(
                "UPDATE radacct SET acctoutputoctets = 4200000000, acctupdatetime = now() WHERE username = 'room12@hotel'");
        awaitOutput("radius quotas show room12", "1.2 GB 1.0 GB");

        radius.query("UPDATE radacct SET acctstoptime = now() WHERE username = 'room12@hotel'");
        command.run("radius users remove room12");
        command.run(0, "other", "radius users add room12 --groups rooms");
        command.awaitLogin("room12", "other", true, "Session-Timeout = 86400");
    }

    @Test
    void aPlanThatNeedsNoPasswordGetsNoVouchers() throws Exception {
        command.run("radius quotas set --group open --quota Max-All-Octets=1GB");
        radius.query(
                "INSERT INTO radgroupcheck (groupname, attribute, op, value) VALUES ('open', 'Auth-Type', ':=', 'Accept')");
        assertContains(
                command.run(1, "", "radius vouchers create open --count 1"),
                "would not be checked");
    }

    @Test
    void aVoucherIsRejectedWhereItsPlanDoesNotApply() throws Exception {
        command.run("radius quotas set --group lobby --quota Max-All-Octets=1GB");
        command.run("radius groups set lobby --vlan 99");
        String id = createBatch("lobby --count 1");
        String[] card =
                command.run("radius vouchers export " + id)
                        .lines()
                        .toList()
                        .get(1)
                        .replace("\"", "")
                        .split(",", -1);
        command.awaitLogin(card[0], card[1], true, "Tunnel-Private-Group-Id = 99");

        radius.query(
                "INSERT INTO radgroupcheck (groupname, attribute, op, value) VALUES ('lobby', 'NAS-Identifier', '==', 'hotspot')");

        command.awaitLogin(card[0], card[1], false, "lobby");
        command.run("radius vouchers remove " + id + " --yes");
    }

    @Test
    void aGroupsFirstRuleDoesNotHideALaterGroupUnlessItWasImported() throws Exception {
        radius.query(
                "INSERT INTO radgroupcheck (groupname, attribute, op, value) VALUES ('suspended', 'Auth-Type', ':=', 'Reject'), ('imported', 'Simultaneous-Use', ':=', '3')");
        command.run("radius groups set students --vlan 5");
        command.run("radius groups set imported --vlan 6");
        command.run("radius quotas set --group capped --quota Max-All-Octets=1GB");
        command.run(0, "secret", "radius users add dee --groups students,capped,suspended");
        command.run(0, "secret", "radius users add eli --groups imported,suspended");

        command.awaitLogin("dee", "secret", false, "lets nobody in");
        command.awaitLogin("eli", "secret", true, "Tunnel-Private-Group-Id = 6");
    }
}
