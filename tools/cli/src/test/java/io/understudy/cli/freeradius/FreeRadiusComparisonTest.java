package io.understudy.cli.freeradius;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Policy;
import io.understudy.part.store.PartPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Imports sites, and sends the same logins to the imported rows and to the real FreeRADIUS. {@code
 * -Dunderstudy.import-seeds=N} sets how many are generated, from {@code -Dunderstudy.seed=S} on.
 */
@Tag("full")
class FreeRadiusComparisonTest {

    private static final String REJECT = "reject";

    @TempDir private static Path data;
    private static PartPostgres postgres;
    private static int sites;

    private final LoginRequests requests = new LoginRequests();

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Files.isExecutable(SourceSite.PROGRAM), "FreeRADIUS is not installed");
        assumeTrue(Files.isReadable(Path.of("/etc/freeradius/3.0/policy.d")), "needs root");
        postgres = new PartPostgres();
    }

    @AfterAll
    static void stop() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    private static SourceSite start(List<String> lines) throws IOException {
        sites++;
        return new SourceSite(data.resolve("site" + sites), lines);
    }

    private static ImportedSite importFrom(SourceSite source) throws Exception {
        return importFrom(source, source.directory().resolve("users"));
    }

    private static ImportedSite importFrom(SourceSite source, Path users) throws Exception {
        String schema = source.directory().getFileName().toString();
        postgres.query(
                "CREATE SCHEMA %1$s; SET search_path = %1$s;".formatted(schema) + source.sql());
        return new ImportedSite(
                "--users",
                users.toString(),
                "--database",
                "postgresql://part@"
                        + postgres.place().addresses()
                        + "/postgres?currentSchema="
                        + schema);
    }

    private static String answer(Packet answer) {
        return answer.code() == Packet.ACCESS_ACCEPT ? accept(answer.attributes()) : REJECT;
    }

    private static String answer(LoginVerdict verdict) {
        return verdict.outcome() == LoginVerdict.Outcome.ACCEPTED
                ? accept(verdict.answer())
                : REJECT;
    }

    private static String accept(List<Attribute> attributes) {
        Stream<String> rights =
                attributes.stream()
                        .map(Dictionary::shown)
                        .filter(shown -> shown.matches("(Filter-Id|Mikrotik-).*"));
        return Stream.concat(Stream.of("accept"), rights.map(shown -> shown.split(" = ", 2)[1]))
                .collect(Collectors.joining(" "));
    }

    @Test
    void aLoginToAGeneratedSiteIsRejectedOrGetsTheAnswerOfFreeRadius() throws Exception {
        long first = Long.getLong("understudy.seed", 1);
        int count = Integer.getInteger("understudy.import-seeds", 30);
        int acceptedThere = 0;
        int acceptedHere = 0;
        for (long seed = first; seed < first + count; seed++) {
            System.out.println("-Dunderstudy.seed=" + seed);
            List<String> lines = new SiteGenerator(seed).generate();
            String site =
                    lines.stream()
                            .filter(line -> !line.startsWith("login"))
                            .collect(
                                    Collectors.joining(
                                            "\n", "-Dunderstudy.seed=" + seed + "\n", "\nlogin "));
            try (SourceSite source = start(lines)) {
                Policy policy = importFrom(source).policy();
                for (String login : source.after("login").toList()) {
                    byte[] request = requests.encode(login);
                    String theirs = answer(source.ask(request));
                    String ours = answer(ImportedSite.ask(policy, request));
                    acceptedThere += theirs.equals(REJECT) ? 0 : 1;
                    if (!ours.equals(REJECT)) {
                        acceptedHere++;
                        assertEquals(theirs, ours, site + login);
                    }
                }
            }
        }
        String accepted = "accepted " + acceptedHere + " of FreeRADIUS's " + acceptedThere;
        System.out.println(accepted);
        assertTrue(count < 20 || acceptedHere * 2 > acceptedThere, accepted);
    }

    @Test
    void debiansConfigurationWithSqlAndCountersHasNothingToReport() throws Exception {
        Path copy = data.resolve("stock");
        String enable =
                """
                cp -R /etc/freeradius/3.0 "$0" && cd "$0" &&
                ln -s ../mods-available/sql ../mods-available/sqlcounter ../mods-available/sqlippool mods-enabled &&
                sed -i 's/^\\tdialect = ".*/dialect = "postgresql"/' mods-available/sql mods-available/sqlippool &&
                sed -i 's/^\\tlogintime/logintime\\ndailycounter\\nmonthlycounter\\nnoresetcounter\\nexpire_on_login/' sites-available/default
                """;
        assertEquals(0, new ProcessBuilder("sh", "-c", enable, copy.toString()).start().waitFor());
        assertTrue(
                Files.readString(copy.resolve("sites-enabled/default"))
                        .contains("\nexpire_on_login"));
        try (SourceSite rows = start(List.of("radcheck ann Cleartext-Password := one"))) {
            ImportedSite imported = importFrom(rows, copy.resolve("mods-config/files/authorize"));
            assertEquals(
                    List.of("proxied-realm", "dial-up", "realms"),
                    imported.findings().stream().map(Findings.Finding::code).toList(),
                    imported.findings()::toString);
        }
    }

    @TestFactory
    Stream<DynamicTest> writtenSitesGiveTheExpectedAnswersAndFindings() throws IOException {
        try (InputStream file = getClass().getResourceAsStream("sites.txt")) {
            return Stream.of(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n\n"))
                    .skip(1)
                    .map(text -> text.lines().toList())
                    .map(lines -> DynamicTest.dynamicTest(lines.get(0), () -> compare(lines)));
        }
    }

    private void compare(List<String> lines) throws Exception {
        try (SourceSite source = start(lines)) {
            ImportedSite imported = importFrom(source);
            Policy policy = imported.policy();
            for (String line : source.after("login").toList()) {
                String[] parts = line.split(" -> | / ", -1);
                byte[] request = requests.encode(parts[0]);
                assertEquals(parts[1], answer(source.ask(request)), "FreeRADIUS: " + line);
                LoginVerdict verdict = ImportedSite.ask(policy, request);
                String terms =
                        verdict.terms().quotas().stream()
                                        .map(quota -> " quota=" + quota.limit())
                                        .collect(Collectors.joining())
                                + verdict.limit()
                                        .map(limit -> " sessions=" + limit.most())
                                        .orElse("");
                assertEquals(
                        parts[parts.length - 1],
                        answer(verdict) + terms,
                        line + ": " + verdict.why());
            }
            List<String> found =
                    imported.findings().stream()
                            .flatMap(
                                    finding ->
                                            finding.rows().stream()
                                                    .map(
                                                            row ->
                                                                    finding.effect()
                                                                            + " "
                                                                            + finding.code()
                                                                            + " "
                                                                            + row.source()
                                                                                    .replaceFirst(
                                                                                            ".*/",
                                                                                            "")))
                            .toList();
            source.after("finding")
                    .forEach(
                            expected ->
                                    assertTrue(
                                            found.contains(expected), expected + " in " + found));
        }
    }
}
