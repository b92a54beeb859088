package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Postfix, BIND, OpenLDAP, Redis and an SQLite application on mirrors. Whatever one of them has
 * acknowledged to its client is there after each fault.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(283)
class MirrorPowerLossIT extends ApplicationPair {

    private static final int POWER_LOSSES = Integer.getInteger("understudy.power-losses", 50);
    private static final String SERVERS = script("servers.sh") + " ";
    private static final String STORES = script("stores.sh") + " ";
    private static final List<String> INSTANCES =
            List.of("mail", "bind", "openldap", "redis", "ledger");
    private static final String ADDRESSES =
            " 10.77.0.101 10.77.0.102 10.77.0.103 10.77.0.104 10.77.0.105";
    private static final String LEDGERS_MIRROR = "$(pgrep -f 'MirrorMain .*/ledge[r]/')";

    private final Random random = new Random(1);
    private final Set<String> acknowledged = new TreeSet<>();
    private String active = ALPHA;
    private String standby = BETA;

    @TempDir Path directory;

    private interface Fault {
        void inject() throws IOException;
    }

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void nothingAcknowledgedIsLost() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (BareHosts made = BareHosts.makeClient()) {
            hosts = made;
            bootAndRun(SERVERS + "install; " + STORES + "install");
            run(ALPHA, SERVERS + "configure");
            pairHosts();
            protect();
            underWrites("convert", this::convertTheCopiedInstance);
            underWrites("kill", () -> loseTheMirror("KILL"));
            underWrites("hang", () -> loseTheMirror("STOP"));
            aBackupRestoresTheDatabaseInPlace();
            for (int number = 1; number <= POWER_LOSSES; number++) {
                underWrites(
                        "cut" + number,
                        number % 5 == 0
                                ? this::cutBoth
                                : number % 5 == 3 ? this::cutStandby : this::cutActive);
            }
        }
    }

    private void protect() {
        run(
                ALPHA,
                "printf '%s\\n' 'auth of-this-test' 'config set appendonly yes' 'config set appendfsync always' 'config rewrite' | redis-cli");
        for (int i = 0; i < INSTANCES.size(); i++) {
            String options =
                    Map.of("mail", "--local /home", "ledger", "--copy all")
                            .getOrDefault(INSTANCES.get(i), "");
            run(
                    ALPHA,
                    "understudy protect %s --address 10.77.0.10%d/24 --yes %s"
                            .formatted(INSTANCES.get(i), i + 1, options));
        }
    }

    private void convertTheCopiedInstance() {
        await(ALPHA, GuidePair.curl(ALPHA, "alarms") + " | grep DATABASE_FILE_COPIED");
        assertContains(run(ALPHA, "understudy protect ledger --mirror all --yes"), "is protected");
        run(ALPHA, "mountpoint /var/lib/ledger");
    }

    private void loseTheMirror(String signal) {
        run(active, "kill -" + signal + " " + LEDGERS_MIRROR);
        await(standby, "systemctl is-active ledger");
        awaitStandby(active);
        await(active, "understudy switchover ledger");
    }

    private void aBackupRestoresTheDatabaseInPlace() throws IOException {
        run(active, "echo a-long-passphrase-of-this-test >~/passphrase");
        underWrites(
                "backup",
                () ->
                        run(
                                active,
                                "understudy backup create ~/site.backup --passphrase-file ~/passphrase"));
        assertContains(
                run(
                        active,
                        "understudy backup restore-files ~/site.backup ledger --passphrase-file ~/passphrase --yes"),
                "before-restore-");
        acknowledged.removeIf(word -> word.startsWith("backupxsqlite"));
        assertAllPresent("the restore");
        assertContains(run(active, "understudy db compare ledger"), "has the same");
    }

    private void cutActive() throws IOException {
        hosts.server(active).losePower();
        await(
                standby,
                "systemctl is-active postfix named slapd redis-server ledger | grep -cx active | grep 5");
        assertFileSystemsClean(active);
        hosts.server(active).powerOn();
        String former = active;
        active = standby;
        standby = former;
    }

    private void cutStandby() throws IOException {
        hosts.server(standby).losePower();
        assertFileSystemsClean(standby);
        hosts.server(standby).powerOn();
    }

    private void cutBoth() throws IOException {
        hosts.lab().unplug(active);
        hosts.server(active).losePower();
        hosts.server(standby).losePower();
        hosts.server(active).powerOn();
        hosts.server(standby).powerOn();
    }

    /** Checks a copy of each image of a host that is off. */
    private void assertFileSystemsClean(String host) throws IOException {
        for (String instance : INSTANCES) {
            CommandResult check =
                    Command.of(
                                    "sh",
                                    "-ec",
                                    "cp --sparse=always \"$0\" \"$1\"; e2fsck -pE journal_only \"$1\"; e2fsck -fn \"$1\"",
                                    hosts.server(host).dataDisk().where()
                                            + "/databases/"
                                            + instance
                                            + "/mirror/data/image",
                                    directory.resolve("image").toString())
                            .run(Duration.ofMinutes(5));
            assertTrue(check.succeeded(), check::output);
        }
    }

    private void underWrites(String name, Fault fault) throws IOException {
        String file = "/tmp/" + name;
        String writers = script("writers.py").replaceFirst("^sh", "timeout 900 python3");
        String process =
                run(
                        CLIENT,
                        "%s %sx%s >%s 2>/dev/null </dev/null & echo $!"
                                .formatted(writers, name, ADDRESSES, file));
        try {
            await(
                    CLIENT,
                    "test $(sed 's/^"
                            + name
                            + "x//; s/[0-9]*$//' "
                            + file
                            + " | sort -u | wc -l) = 5");
            run(CLIENT, "sleep " + random.nextInt(2_000) / 1_000.0);
            fault.inject();
        } finally {
            run(CLIENT, "kill " + process);
        }
        acknowledged.addAll(run(CLIENT, "cat " + file).lines().toList());
        gather();
        assertAllPresent(name);
    }

    /** After a power loss of both hosts, either may have an instance. */
    private void gather() {
        await(
                active,
                GuidePair.curl(active, "cluster")
                        + " | grep -o '\"promotable\":true' | wc -l | grep -x "
                        + INSTANCES.size());
        for (String instance : INSTANCES) {
            await(
                    active,
                    "test -d /run/understudy/active/%1$s || understudy switchover %1$s"
                            .formatted(instance));
        }
        awaitStandby(active);
    }

    private void assertAllPresent(String after) {
        Set<String> missing = new TreeSet<>(acknowledged);
        Stream.of(run(active, STORES + "check").split("\\s+", -1)).forEach(missing::remove);
        assertEquals(Set.of(), missing, "after " + after);
        System.out.println(
                after + ": all " + acknowledged.size() + " acknowledged writes are there");
    }
}
