package io.understudy.core.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.copy.HostFacts.Database;
import io.understudy.core.copy.HostFacts.Engine;
import io.understudy.core.copy.HostFacts.Program;
import io.understudy.core.copy.HostFacts.Room;
import io.understudy.core.copy.LinkFacts.Port;
import io.understudy.core.view.PreflightView.Check;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two nodes that are alike and well connected, with one thing changed in each row: settings of
 * {@code here}, {@code there} and {@code link}; "-" is what could not be found out.
 */
class ComparisonTest {

    private static final Map<String, String> ALIKE =
            Map.ofEntries(
                    Map.entry("system", "Debian"),
                    Map.entry("release", "12"),
                    Map.entry("architecture", "amd64"),
                    Map.entry("version", "1.2.3"),
                    Map.entry("backup", "100"),
                    Map.entry("restore", "100"),
                    Map.entry("product", "PostgreSQL"),
                    Map.entry("engine", "15.4"),
                    Map.entry("gigabytes", "10"),
                    Map.entry("exists", "true"),
                    Map.entry("creates", "true"),
                    Map.entry("grants", "-"),
                    Map.entry("encoding", "UTF8"),
                    Map.entry("locale", "C"),
                    Map.entry("trigrams", "1.6"),
                    Map.entry("tool", "pg_dump"),
                    Map.entry("program", "15.4"));
    private static final Map<String, String> GOOD =
            Map.of(
                    "ahead", "0.2",
                    "roundTrip", "0.5",
                    "sent", "900",
                    "received", "900",
                    "portThere", "open",
                    "portHere", "open");

    @ParameterizedTest(name = "{0}: {1} {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
there.system=Ubuntu       | OS              | FAILED  | Install the same operating system, release and architecture on alpha and beta.
there.release=11          | OS              | FAILED  | Install the same operating system, release and architecture on alpha and beta.
there.architecture=arm64  | OS              | FAILED  | Install the same operating system, release and architecture on alpha and beta.
there.version=1.2.4       | PRODUCT_VERSION | FAILED  | Upgrade alpha and beta to the same version of Understudy.
link.ahead=2              | CLOCK           | PASSED  |
link.ahead=-2             | CLOCK           | PASSED  |
link.ahead=2.1            | CLOCK           | WARNING | Synchronize alpha and beta with the same time source (NTP): their clocks differ by 2.1 s.
link.ahead=-30            | CLOCK           | WARNING | Synchronize alpha and beta with the same time source (NTP): their clocks differ by 30.0 s.
link.ahead=-30.1          | CLOCK           | FAILED  | Synchronize alpha and beta with the same time source (NTP): their clocks differ by 30.1 s.
link.ahead=-              | CLOCK           | UNKNOWN | beta did not respond (it is busy): make sure that it is running and reachable, then check again.
there.restore=25          | SPACE           | PASSED  |
there.restore=24          | SPACE           | FAILED  | Free up 25.0 GB in in on beta: 2.5 times the size of the databases is required.
here.backup=24            | SPACE           | FAILED  | Free up 25.0 GB in out on alpha: 2.5 times the size of the databases is required.
there.backup=0            | SPACE           | PASSED  |
there.restore=-           | SPACE           | UNKNOWN | The free space or the size of a database could not be determined: make sure that the backup directories are readable and the databases respond, then check again.
link.roundTrip=80         | ROUND_TRIP      | PASSED  |
link.roundTrip=81         | ROUND_TRIP      | FAILED  | Reduce the latency between alpha and beta: the round trip takes 81.0 ms, and backups allow at most 80.0 ms.
link.roundTrip=-          | ROUND_TRIP      | FAILED  | beta did not respond (it is busy): make sure that it is running and reachable, then check again.
link.sent=10              | BANDWIDTH       | PASSED  |
link.sent=9               | BANDWIDTH       | FAILED  | Provide more bandwidth for backups from alpha to beta: 9.0 Mbit/s was measured, at least 10.0 Mbit/s is required.
link.received=9           | BANDWIDTH       | FAILED  | Provide more bandwidth for backups from beta to alpha: 9.0 Mbit/s was measured, at least 10.0 Mbit/s is required.
link.received=-           | BANDWIDTH       | UNKNOWN | beta did not respond (it is busy): make sure that it is running and reachable, then check again.
link.portThere=no route   | PORTS           | FAILED  | Allow alpha to connect to TCP port 7003 of beta (no route): open it in the firewalls between them, and make sure that Understudy is running there.
link.portHere=no route    | PORTS           | FAILED  | Allow beta to connect to TCP port 7003 of alpha (no route): open it in the firewalls between them, and make sure that Understudy is running there.
link.portHere=-           | PORTS           | UNKNOWN | beta did not respond (it is busy): make sure that it is running and reachable, then check again.
there.trigrams=1.5        | ENGINE_TRAITS   | WARNING | Install the same version of these extensions on alpha and beta, then run ALTER EXTENSION NAME UPDATE in nms: extension pg_trgm 1.6.
there.trigrams=-          | ENGINE_TRAITS   | PASSED  |
there.engine=15.4 (deb12) | ENGINE_VERSION  | PASSED  |
there.engine=15.6         | ENGINE_VERSION  | WARNING | Run nms on the same version on both nodes: install PostgreSQL 15.4 on beta.
there.engine=14.9         | ENGINE_VERSION  | FAILED  | Run nms on the same version on both nodes: install PostgreSQL 15.4 on beta.
there.product=MariaDB     | ENGINE_VERSION  | FAILED  | Run nms on the same version on both nodes: install PostgreSQL 15.4 on beta.
there.encoding=LATIN1     | ENGINE_TRAITS   | FAILED  | Recreate nms on beta with the same settings as on alpha: encoding UTF8.
there.locale=-            | ENGINE_TRAITS   | PASSED  |
there.exists=false        | DATABASES       | PASSED  |
here.exists=false         | DATABASES       | FAILED  | Create nms on alpha, or remove it from the group file.
there.creates=false       | DATABASES       | FAILED  | Grant the user of nms on beta permission to create, rename and drop databases.
there.creates=-           | DATABASES       | UNKNOWN | Make sure that the user of nms on beta can create, rename and drop databases: the engine did not report its privileges.
there.grants=GRANT ALL    | DATABASES       | WARNING | Run this as a database administrator on the server of nms on beta: GRANT ALL
here.creates=false;here.grants=GRANT ALL | DATABASES | FAILED | Run this as a database administrator on the server of nms on alpha: GRANT ALL
there.program=none        | CLIENT_PROGRAMS | FAILED  | Install pg_dump on beta, at least as new as the engine of nms.
here.program=14.9         | CLIENT_PROGRAMS | FAILED  | Install pg_dump on alpha, at least as new as the engine of nms.
here.program=17.1         | CLIENT_PROGRAMS | PASSED  |
here.tool=pg_restore;here.program=16.9 | CLIENT_PROGRAMS | PASSED |
here.tool=pg_restore;here.program=17.1 | CLIENT_PROGRAMS | FAILED | Install pg_restore 15 on alpha: the newer version there uses settings that the engine of nms does not support.
here.program=-            | CLIENT_PROGRAMS | UNKNOWN | Make sure that the dump and restore programs for nms are installed on alpha: this could not be checked.
""")
    void oneDifferenceDecidesOneCheck(String change, String code, String result, String mend) {
        for (Check check : compare(change)) {
            boolean meant = check.code().equals(code);
            assertEquals(meant ? result : "PASSED", check.result(), check::toString);
            assertEquals(meant ? mend : null, check.mend(), check::toString);
        }
    }

    @ParameterizedTest(name = "{0} {1} and {2}: {3}")
    @CsvSource({
        "PostgreSQL, 9.5.2, 9.6.1, FAILED",
        "PostgreSQL, 16.1, 16.2, WARNING",
        "MariaDB, 10.11.6-MariaDB, 10.11.6-MariaDB-log, PASSED",
        "MariaDB, 10.11.6, 10.11.9, WARNING",
        "MariaDB, 10.6.3, 10.11.9, FAILED",
        "H2, 2.2.224, 2.2.224, PASSED",
        "H2, 2.1.214, 2.2.224, FAILED",
        "H2, 2.2.224, 2.3.232, PASSED"
    })
    void whatIsMajorIsTheEnginesCustom(String product, String one, String other, String result) {
        String both = "here.product=" + product + ";there.product=" + product;
        String programs = ";here.program=99;there.program=99";
        List<Check> checks =
                compare(both + programs + ";here.engine=" + one + ";there.engine=" + other);
        assertEquals(result, named(checks, "ENGINE_VERSION").result());
    }

    /** Both are alike, and still no restored file could be opened. */
    @Test
    void aServiceWithAnOlderH2IsNamed() {
        String both = "here.product=H2;there.product=H2;here.engine=2.1.214;there.engine=2.1.214";
        Check version = named(compare(both), "ENGINE_VERSION");
        assertEquals("FAILED", version.result());
        assertEquals(
                "Use H2 2.2 for the service of nms on alpha: its current version could not open the restored data.",
                version.mend());
    }

    @Test
    void theOrderIsFixed() {
        assertEquals(
                List.of(
                        "OS",
                        "PRODUCT_VERSION",
                        "CLOCK",
                        "SPACE",
                        "ROUND_TRIP",
                        "BANDWIDTH",
                        "PORTS",
                        "ENGINE_VERSION",
                        "ENGINE_TRAITS",
                        "DATABASES",
                        "CLIENT_PROGRAMS"),
                compare("").stream().map(Check::code).toList());
    }

    @Test
    void aSilentNodeFailsAndEveryLineSaysWhy() {
        Side here = side("alpha", settings("here", ""));
        Side there = new Side("beta", Finding.none(Phrase.plain("beta is down.")));
        List<Check> checks =
                new Comparison(here, there, LinkFacts.silent("beta", Phrase.plain("beta is down.")))
                        .of(List.of("nms"));
        assertEquals("FAILED", named(checks, "ROUND_TRIP").result());
        for (Check check : checks) {
            assertTrue(
                    check.mend().startsWith("beta did not respond (beta is down)"), check.mend());
            assertNull(check.there(), check::toString);
            if (!check.code().equals("ROUND_TRIP")) {
                assertEquals("UNKNOWN", check.result(), check::toString);
            }
        }
        assertEquals("Debian 12 amd64", named(checks, "OS").here());
        List<Check> fromThere =
                new Comparison(there, here, LinkFacts.silent("beta", Phrase.plain("beta is down.")))
                        .of(List.of("nms"));
        assertTrue(
                fromThere.stream().allMatch(c -> c.mend().startsWith("beta did not respond")),
                fromThere::toString);
    }

    @Test
    void anEngineThatDoesNotAnswerIsToldOnceAndLeavesItsOtherChecksOpen() {
        Side here = side("alpha", settings("here", ""));
        HostFacts facts = here.facts().value().get();
        Database silent =
                new Database(
                        "nms",
                        null,
                        Phrase.plain("no connection. Start it."),
                        facts.databases().get(0).programs());
        Side there =
                new Side(
                        "beta",
                        Finding.of(
                                new HostFacts(
                                        facts.system(),
                                        facts.release(),
                                        facts.architecture(),
                                        facts.version(),
                                        facts.port(),
                                        facts.backup(),
                                        facts.restore(),
                                        List.of(silent))));
        List<Check> checks = new Comparison(here, there, link("")).of(List.of("nms"));
        assertEquals("FAILED", named(checks, "DATABASES").result());
        assertEquals(
                "Make sure that beta can connect to nms: no connection. Start it.",
                named(checks, "DATABASES").mend());
        assertEquals(
                "First fix the error that the database check reports for nms on beta.",
                named(checks, "ENGINE_VERSION").mend());
        assertEquals("UNKNOWN", named(checks, "ENGINE_TRAITS").result());
        assertEquals("UNKNOWN", named(checks, "CLIENT_PROGRAMS").result());
    }

    @Test
    void aNodeAloneIsCheckedForWhatItDoesAlone() {
        List<Check> good = Comparison.alone(side("alpha", settings("here", "")), List.of("nms"));
        assertEquals(
                List.of("SPACE", "DATABASES", "CLIENT_PROGRAMS"),
                good.stream().map(Check::code).toList());
        assertTrue(good.stream().allMatch(c -> c.result().equals("PASSED")), good::toString);
        Side poor = side("alpha", settings("here", "here.backup=1;here.exists=false"));
        List<Check> bad = Comparison.alone(poor, List.of("nms"));
        assertEquals("FAILED", named(bad, "SPACE").result());
        assertEquals("FAILED", named(bad, "DATABASES").result());
    }

    @Test
    void theOtherNodeTellsTheSameTheOtherWayRound() {
        LinkFacts link = link("link.ahead=3;link.sent=11;link.received=12;link.portHere=shut");
        LinkFacts reversed = link.reversed();
        assertEquals(Optional.of(Duration.ofSeconds(-3)), reversed.ahead().value());
        assertEquals(Optional.of(12_000_000L), reversed.sent().value());
        assertEquals("shut", reversed.portThere().value().get().refusal().toString());
        assertEquals(link, reversed.reversed());
    }

    @Test
    void whatToMendCanBeToldInEveryLanguage() {
        Check failed = named(compare("there.restore=1"), "SPACE");
        assertNotNull(failed.mendKey());
        assertEquals(
                "请在 beta 的 in 中腾出 25.0 GB 空间，即数据库大小的 2.5 倍。",
                Messages.in(Locale.SIMPLIFIED_CHINESE).text(failed.mendKey(), failed.mendValues()));
        assertFalse(failed.mend().contains("{"));
    }

    private static Check named(List<Check> checks, String code) {
        return checks.stream().filter(c -> c.code().equals(code)).findFirst().orElseThrow();
    }

    private static List<Check> compare(String changes) {
        return new Comparison(
                        side("alpha", settings("here", changes)),
                        side("beta", settings("there", changes)),
                        link(changes))
                .of(List.of("nms"));
    }

    /** Returns the usual settings of a side with the changes that are written for it. */
    private static Map<String, String> settings(String of, String changes) {
        Map<String, String> settings = new HashMap<>(of.equals("link") ? GOOD : ALIKE);
        for (String change : changes.split(";")) {
            if (change.startsWith(of + ".")) {
                String[] parts = change.substring(of.length() + 1).split("=", 2);
                assertNotNull(settings.put(parts[0], parts[1]), change);
            }
        }
        return settings;
    }

    private static Side side(String node, Map<String, String> s) {
        Map<String, String> traits = new HashMap<>(Map.of("encoding", s.get("encoding")));
        known(s, "locale").ifPresent(locale -> traits.put("locale", locale));
        known(s, "trigrams").ifPresent(version -> traits.put("extension pg_trgm", version));
        Engine engine =
                new Engine(
                        s.get("product"),
                        s.get("engine"),
                        Long.parseLong(s.get("gigabytes")) * 1_000_000_000,
                        Boolean.parseBoolean(s.get("exists")),
                        known(s, "creates").map(Boolean::valueOf).orElse(null),
                        traits,
                        known(s, "grants").map(List::of).orElse(null));
        String program = s.get("program").equals("none") ? null : s.get("program");
        List<Program> programs =
                "-".equals(program) ? null : List.of(new Program(s.get("tool"), program));
        return new Side(
                node,
                Finding.of(
                        new HostFacts(
                                s.get("system"),
                                s.get("release"),
                                s.get("architecture"),
                                s.get("version"),
                                7003,
                                room("out", known(s, "backup")),
                                room("in", known(s, "restore")),
                                List.of(new Database("nms", engine, null, programs)))));
    }

    private static Room room(String path, Optional<String> gigabytes) {
        return new Room(path, gigabytes.map(g -> Long.parseLong(g) * 1_000_000_000).orElse(null));
    }

    private static LinkFacts link(String changes) {
        Map<String, String> s = settings("link", changes);
        return new LinkFacts(
                "beta",
                known(s, "ahead").map(a -> millis(a, 1000)).orElse(busy()),
                known(s, "roundTrip").map(a -> millis(a, 1)).orElse(busy()),
                known(s, "sent").map(ComparisonTest::megabits).orElse(busy()),
                known(s, "received").map(ComparisonTest::megabits).orElse(busy()),
                known(s, "portThere").map(ComparisonTest::port).orElse(busy()),
                known(s, "portHere").map(ComparisonTest::port).orElse(busy()));
    }

    private static Optional<String> known(Map<String, String> settings, String name) {
        return Optional.of(settings.get(name)).filter(value -> !value.equals("-"));
    }

    private static <T> Finding<T> busy() {
        return Finding.none(Phrase.plain("it is busy."));
    }

    private static Finding<Duration> millis(String number, int unit) {
        return Finding.of(Duration.ofMillis(Math.round(Double.parseDouble(number) * unit)));
    }

    private static Finding<Long> megabits(String number) {
        return Finding.of(Long.parseLong(number) * 1_000_000);
    }

    private static Finding<Port> port(String refusal) {
        return Finding.of(new Port(7003, Phrase.plain(refusal.equals("open") ? "" : refusal)));
    }
}
