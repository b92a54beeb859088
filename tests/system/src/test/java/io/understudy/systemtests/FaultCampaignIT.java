package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.CampaignSite.Roles;
import io.understudy.systemtests.lab.ClientLoop;
import io.understudy.systemtests.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/**
 * Seeded random faults on packaged hosts, judged by their clients; see docs/internals/testing.md. A
 * run continues after the last fault in its journal.
 */
@Tag("system")
@Tag("slow")
@Tag("campaign")
@Order(16)
@Timeout(value = 48, unit = TimeUnit.HOURS)
class FaultCampaignIT {

    private static final long SEED = Long.getLong("understudy.seed", 1);

    /** For each of the two kinds of cluster. */
    private static final int FAULTS = Integer.getInteger("understudy.faults", 500);

    private static final Duration TIME =
            Duration.ofMinutes(Long.getLong("understudy.minutes", 24 * 60));

    /** Faults that come once each, before the random ones. They are not in the journal. */
    private static final String NAMED = System.getProperty("understudy.row", "");

    private static final int NAMED_SECONDS = 12;
    private static final int WITH_OVERLAP_PERCENT = 30;

    /** 144 MB, which PostgreSQL keeps anyway. The trials would take 40 minutes to write as much. */
    private static final String FILL_RETAINED_WAL =
            "understudy db shell radius -c \"SELECT count(pg_logical_emit_message(true, 'fill',"
                    + " repeat('x', 1048576))) FROM generate_series(1, 144)\"";

    /** One fault on one host. */
    private record Hit(CampaignFault fault, String host, int seconds) {}

    @Test
    void twoServers() throws Exception {
        campaign("two-servers", false);
    }

    @Test
    void withAWitness() throws Exception {
        campaign("witness", true);
    }

    private void campaign(String name, boolean witness) throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        Path journal =
                Files.createDirectories(
                                Path.of(
                                        System.getProperty(
                                                "understudy.journal", "target/campaign")))
                        .resolve(name + "-" + SEED + ".tsv");
        int done = Files.exists(journal) ? Files.readAllLines(journal).size() : 0;
        List<CampaignFault> named =
                Stream.of(NAMED.toUpperCase(Locale.ROOT).split(",", -1))
                        .filter(word -> !word.isEmpty())
                        .map(CampaignFault::valueOf)
                        .toList();
        assertTrue(
                done < FAULTS || !named.isEmpty(),
                "all faults are in " + journal + "; delete it, or choose another seed");
        try (CampaignSite site = CampaignSite.install(witness)) {
            site.hosts().type(ALPHA, FILL_RETAINED_WAL);
            CampaignUsage usage = new CampaignUsage(site.hosts());
            long end = System.nanoTime() + TIME.toNanos();
            try {
                if (!witness && named.isEmpty()) {
                    cutThenPowerLoss(site, usage);
                }
                for (CampaignFault fault : named) {
                    namedTrial(site, fault, usage);
                }
                for (int next = done + 1; next <= FAULTS && System.nanoTime() - end < 0; next++) {
                    Files.writeString(
                            journal,
                            randomTrial(site, next, usage) + "\n",
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
                }
                new CampaignFinalCheck(site).run();
            } catch (IOException | RuntimeException | AssertionError e) {
                site.printState();
                throw e;
            } finally {
                usage.print();
            }
            usage.assertNoGrowth();
        }
    }

    /** The active node goes on alone and then fails, which the random trials seldom do. */
    private static void cutThenPowerLoss(CampaignSite site, CampaignUsage usage)
            throws IOException {
        Roles roles = site.awaitRedundancy();
        List<Hit> hits =
                List.of(
                        new Hit(CampaignFault.FIREWALL, Layout.other(roles.active()), 3),
                        new Hit(CampaignFault.POWER_LOSS, roles.active(), NAMED_SECONDS));
        report(describe("alone", roles, hits), trial(site, hits, new Random(SEED)), usage);
    }

    /** Hits the active node, or else the standby. */
    private static void namedTrial(CampaignSite site, CampaignFault fault, CampaignUsage usage)
            throws IOException {
        Roles roles = site.awaitRedundancy();
        String host =
                Stream.of(roles.active(), Layout.other(roles.active()))
                        .filter(node -> fault.canHit(site, roles, node))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new AssertionError(
                                                fault + " needs the other kind of cluster"));
        List<Hit> hits = List.of(new Hit(fault, host, NAMED_SECONDS));
        report(describe("named", roles, hits), trial(site, hits, new Random(SEED)), usage);
    }

    /** Returns the trial's line for the journal. */
    private static String randomTrial(CampaignSite site, int number, CampaignUsage usage)
            throws IOException {
        long seed = SEED * 1_000_003 + 2L * number + (site.members().contains(WITNESS) ? 1 : 0);
        // Neighbouring seeds give Random nearly the same first values.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Roles roles = site.awaitRedundancy();
        List<Hit> hits = choose(site, roles, random);
        String what = describe(Integer.toString(number), roles, hits);
        return report(what, trial(site, hits, random), usage);
    }

    /** Prints and returns what a trial is about to do. */
    private static String describe(String name, Roles roles, List<Hit> hits) {
        String faults =
                hits.stream()
                        .map(hit -> hit.fault() + " " + hit.host() + " " + hit.seconds() + "s")
                        .collect(Collectors.joining(", "));
        String what =
                "%s\tactive %s, notes %s\t%s"
                        .formatted(name, roles.active(), roles.notesActive(), faults);
        System.out.printf("%tT %s%n", LocalTime.now(ZoneId.systemDefault()), what);
        return what;
    }

    private static String report(String what, String outcome, CampaignUsage usage) {
        String result = outcome + "\t" + usage.sample();
        System.out.println("\t" + result);
        return what + "\t" + result;
    }

    /** Chooses by role, so that a resumed run meets the same faults. Two faults hit two hosts. */
    private static List<Hit> choose(CampaignSite site, Roles roles, Random random) {
        List<String> hosts = new ArrayList<>(Collections.nCopies(3, roles.active()));
        hosts.addAll(Collections.nCopies(2, Layout.other(roles.active())));
        if (site.members().contains(WITNESS)) {
            hosts.add(WITNESS);
        }
        List<Hit> hits = new ArrayList<>();
        int count = random.nextInt(100) < WITH_OVERLAP_PERCENT ? 2 : 1;
        while (hits.size() < count) {
            String host = hosts.get(random.nextInt(hosts.size()));
            hosts.removeIf(host::equals);
            List<CampaignFault> faults =
                    Stream.of(CampaignFault.values())
                            .filter(fault -> fault.canHit(site, roles, host))
                            .filter(fault -> count == 1 || !fault.comesAlone())
                            .toList();
            hits.add(
                    new Hit(
                            faults.get(random.nextInt(faults.size())),
                            host,
                            List.of(1, 3, 6, 12, 25).get(random.nextInt(5))));
        }
        return hits;
    }

    /** Returns what the clients saw. */
    private static String trial(CampaignSite site, List<Hit> hits, Random random)
            throws IOException {
        RadiusLogins logins = RadiusLogins.start(site.start().pair());
        String outcome;
        try (CampaignSessions sessions = new CampaignSessions(site);
                ClientLoop notes = site.notes().startWriting();
                WriteLoad load = site.start().startWriting()) {
            sessions.awaitServed();
            CampaignChecker checker = new CampaignChecker(site, pausedHosts(hits));
            long began = System.nanoTime();
            try (checker) {
                injectAndRepair(site, hits, random);
                Await.withoutRetry(site::awaitRedundancy);
                load.assertNothingLost();
                long repaired = System.nanoTime();
                Await.withoutRetry(() -> notes.awaitServed(repaired));
            }
            assertEquals(List.of(), checker.violations(load));
            Hit first = hits.get(0);
            boolean alone = hits.size() == 1;
            if (alone
                    && first.fault() == CampaignFault.CLOCK_STEP
                    && !first.host().equals(WITNESS)
                    && first.seconds() > 3) {
                assertTrue(checker.clockShift() > 60, "the node has not seen the clock step");
            }
            if (hitsBothNodes(hits)) {
                // The list of the connections to reset is only in the nodes' memory.
                sessions.awaitServedWithKeepalive();
            } else {
                sessions.awaitServed();
            }
            site.notes().assertReadBack();
            outcome =
                    "no write for %d ms\tno note for %d ms"
                            .formatted(
                                    load.outageSince(began).toMillis(),
                                    site.notes().outageSince(began).toMillis());
        }
        deleteMostRows(site);
        site.notes().deleteOld();
        return outcome
                + "\t"
                + logins.stop().stream().filter(login -> !login.startsWith("accepted ")).count()
                + " failed logins";
    }

    private static void injectAndRepair(CampaignSite site, List<Hit> hits, Random random)
            throws IOException {
        List<CampaignFault.Repair> repairs = new ArrayList<>();
        for (Hit hit : hits) {
            repairs.add(hit.fault().begin(site, hit.host(), random));
            Await.pass(Duration.ofSeconds(hit.seconds()));
        }
        Collections.shuffle(repairs, random);
        for (CampaignFault.Repair repair : repairs) {
            repair.run();
        }
    }

    private static List<String> pausedHosts(List<Hit> hits) {
        return hits.stream()
                .filter(hit -> hit.fault() == CampaignFault.PAUSE)
                .map(Hit::host)
                .toList();
    }

    private static boolean hitsBothNodes(List<Hit> hits) {
        return hits.get(0).fault() == CampaignFault.POWER_LOSS_OF_BOTH
                || hits.stream().map(Hit::host).toList().containsAll(Layout.NODES);
    }

    /**
     * The disks must not grow by the test's own rows. One in a hundred stays, so that the final
     * check has rows of every trial.
     */
    private static void deleteMostRows(CampaignSite site) throws IOException {
        IncreasingWriter.Connector database = site.start().database(Lab.VIRTUAL_4);
        site.lab()
                .asClient(
                        () -> {
                            try (Connection connection = database.open();
                                    Statement statement = connection.createStatement()) {
                                connection.setNetworkTimeout(Runnable::run, 30_000);
                                return statement.execute("DELETE FROM writes WHERE id % 100 <> 0");
                            }
                        });
    }

    @Test
    void theCheckerCatchesPlantedBugs() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (CampaignSite site = CampaignSite.install(false)) {
            plantLostNote(site);
            plantApplicationOnStandby(site);

            // Commits that wait neither for the standby nor for the disk.
            String shell = "understudy db shell radius -c ";
            site.hosts().type(ALPHA, shell + "'ALTER ROLE radius SET synchronous_commit = off'");
            List<Hit> powerLoss =
                    List.of(new Hit(CampaignFault.POWER_LOSS, site.awaitRedundancy().active(), 3));
            assertCaught(
                    "acknowledged rows are lost", () -> trial(site, powerLoss, new Random(SEED)));

            // A standby that is promoted without the lease.
            String standby = Layout.other(site.start().awaitRedundancy());
            try (WriteLoad load = site.start().startWriting()) {
                CampaignChecker checker = new CampaignChecker(site, List.of());
                try (checker) {
                    Await.pass(Duration.ofSeconds(2));
                    String server = site.start().process(standby, "bin/postgres -D");
                    site.hosts()
                            .type(
                                    standby,
                                    "touch /proc/%1$s/cwd/promote; kill -USR1 %1$s"
                                            .formatted(server));
                    Await.pass(Duration.ofSeconds(5));
                }
                List<String> violations = checker.violations(load);
                assertTrue(
                        violations.stream().anyMatch(one -> one.startsWith("two primaries")),
                        violations::toString);
            }
        }
    }

    private static void plantLostNote(CampaignSite site) throws IOException {
        site.notes().startWriting().close();
        CampaignNotes.Note note = site.notes().acknowledged().get(0);
        String file = CampaignNotes.DIRECTORY + "/" + note.number();
        site.hosts().type(note.host(), "mv " + file + " moved");
        assertCaught("acknowledged notes are lost", () -> site.notes().assertReadBack());
        site.hosts().type(note.host(), "mv moved " + file);
    }

    /** Another unit, which has no gate. */
    private static void plantApplicationOnStandby(CampaignSite site) {
        String standby = Layout.other(site.awaitRedundancy().notesActive());
        site.hosts()
                .type(
                        standby,
                        "systemd-run --unit=stray -p StateDirectory=stray "
                                + CampaignNotes.PROGRAM);
        assertCaught(
                "serves on the standby",
                () -> CampaignFault.RESTART_ON_STANDBY.begin(site, standby, new Random(SEED)));
        site.hosts().type(standby, "systemctl stop stray");
    }

    private static void assertCaught(String finding, Executable check) {
        String message = assertThrows(AssertionError.class, check).getMessage();
        assertTrue(message.contains(finding), message);
    }
}
