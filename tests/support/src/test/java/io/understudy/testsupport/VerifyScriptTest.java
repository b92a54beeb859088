package io.understudy.testsupport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code bin/verify} with its runner and JUnit on a small project. A script stands in for Maven.
 */
class VerifyScriptTest {

    private static final String MAVEN =
            """
            #!/bin/sh
            for word; do case $word in -Dunderstudy.results=*) results=${word#*=} ;; esac; done
            case $* in
                *groups=simulator*) printf 'passed\\ta.SimulationTest\\tx\\t\\n' >>"$results" ;;
                *build-classpath*) echo "$*" >target/build && test ! -e broken ;;
                *spotless*) touch target/formatted ;;
            esac
            """;

    /** Notes each run; {@code first} says whether it is the first one. */
    private static final String SOURCE =
            """
            package a;
            import java.nio.file.*;
            import org.junit.jupiter.api.*;
            final @Tag("%2$s") class %1$s {
                @Test @DisplayName("case [1]") void test() throws Exception {
                    Path runs = Path.of("target/runs");
                    boolean first = !Files.readString(runs).contains("%1$s");
                    Files.writeString(runs, "%1$s ", StandardOpenOption.APPEND);
                    %3$s
                }
            }
            """;

    private static final String FAIL = "Assertions.fail(\"wrong\");";
    private static final String TIME_OUT = "throw new java.util.concurrent.TimeoutException();";
    private static final String DURATIONS = "tests/support/durations.txt";
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir private Path root;
    private String output;

    @BeforeEach
    void makeProject() throws IOException {
        for (String file :
                List.of(
                        "bin/verify",
                        "bin/understudy",
                        "lint/unchecked.txt",
                        "tests/support/report.awk",
                        "tests/support/areas.txt")) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.copy(
                    Path.of("../..", file), root.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        script("mvn", MAVEN);
        script("id", "echo 0");
        script("install-test-tools", "true");
        script("lint", "touch target/linted");
        write("pom.xml", "<module>ejb</module>");
        write(".gitignore", "target/\n");
        write(DURATIONS, "");
        write("target/dist/.built", "");
        write("ejb/target/runs", "");
        write("ejb/target/classpath", CLASS_PATH);
        write("tests/support/target/classpath", CLASS_PATH);
    }

    @Test
    void aFailureASkipAndACrashAreNamedAndOnlyTheyAreRepeated() throws Exception {
        add("ATest", "any", "if (first) " + FAIL);
        add("BTest", "any", "Assumptions.assumeFalse(first);");
        add("CTest", "any", "if (first) Runtime.getRuntime().halt(0);");
        add("DTest", "any", "");
        add("ETest", "full", FAIL);

        verify(1, "");
        assertShows(
                "failed: a.ATest, case [1]",
                "skipped: a.BTest",
                "failed: a.CTest, its JVM",
                "1 passed, 3 failed and 0 did not run");
        verify(0, "--failed");

        assertEquals("ATest BTest CTest DTest ATest BTest CTest ", runs());
        verify(2, "--failed");
        assertFalse(Files.readString(root.resolve("target/build")).contains("understudy.lint"));
        assertFalse(Files.exists(root.resolve("target/formatted")));
    }

    @Test
    @Tag("full")
    void aTimeoutIsRetriedOnceAndReportedAsFlaky() throws Exception {
        add("ATest", "any", "if (first) " + TIME_OUT);
        verify(0, "");
        assertShows("FLAKY", "timeout: a.ATest", "Tests: 2 passed, 0 failed, 0 skipped");

        add("BTest", "any", TIME_OUT);
        add("CTest", "any", TIME_OUT + "} @Test void other() {" + FAIL);
        verify(1, "--class BTest,CTest");
        assertShows("and 1 more in this class", "0 passed, 2 failed and");
        assertEquals("ATest ATest BTest CTest BTest ", runs());
    }

    @Test
    @Tag("full")
    void aFailedClassThatIsRenamedIsStillRepeatedAlone() throws Exception {
        Path old = add("ATest", "any", FAIL);
        add("BTest", "any", "");
        verify(1, "");
        Files.delete(old);
        add("CTest", "any", "");

        verify(0, "--failed");

        assertEquals("ATest BTest CTest ", runs());
    }

    @Test
    @Tag("full")
    void aBrokenBuildAndARunWithoutTestsFail() throws Exception {
        Path broken = write("broken", "");
        verify(1, "--quick");
        assertShows("the step tests did not run");
        Files.delete(broken);
        verify(1, "--failed");
        assertShows("the step tests ran no test");

        add("ATest", "any", "");
        add("BTest", "servers", FAIL);
        verify(0, "--failed");
        verify(1, "--class ATest,MissingTest");
        assertShows("no test class is named MissingTest");
    }

    @Test
    @Tag("full")
    void allResumesAfterAnInterruptionUnlessTheSourcesHaveChanged() throws Exception {
        add("ATest", "any", "");
        add("BTest", "slow", "if (first) Thread.sleep(600_000);");
        add("CTest", "safety", FAIL);
        add("DTest", "campaign", "");
        commit("2027-01-01T00:00:00");
        Process run = start("exec bin/verify --all --jobs 1");
        await().atMost(Duration.ofMinutes(2)).until(() -> runs().contains("BTest"));
        List<ProcessHandle> started = run.descendants().toList();
        run.destroy();
        awaitExit(1, run);
        assertShows(
                "1 passed, 0 failed and 2 did not run",
                "Commit: " + Files.readString(root.resolve(".git/refs/heads/main")));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> started.stream().allMatch(one -> one.info().command().isEmpty()));

        write(DURATIONS, "# as after --record\n");
        verify(1, "--all");
        assertEquals("ATest BTest BTest CTest ", runs());

        add("CTest", "safety", "");
        verify(0, "--all --jobs 1");
        assertEquals("ATest BTest BTest CTest ATest BTest CTest ", runs());
        assertShows("with changes");

        add("ETest", "slow", "");
        verify(0, "--all --failed");
        assertTrue(runs().endsWith(" ATest BTest CTest ETest "), runs());
    }

    @Test
    @Tag("full")
    void ciRunsTheSafetySetThenTheAreaThatAFileHasLeftAndNamesTheRest() throws Exception {
        add("ATest", "full", "");
        add("LongTest", "slow", FAIL);
        add("RadiusTest", "full", "");
        add("SafeTest", "full\") @Tag(\"safety", "if (first) " + FAIL);
        write(
                DURATIONS,
                "a.ATest extended 1 1 0 0 0 0\na.RadiusTest extended 1 1 0 0 0 0\na.LongTest extended 9000 9000 0 0 0 0\n");
        Path moved = write("services/radius/notes", "text");
        commit("2027-01-01T00:00:00");
        Files.move(moved, root.resolve("notes.md"));
        commit("2027-01-02T00:00:00");

        verify(1, "--ci --jobs 1");
        verify(0, "--failed");

        assertEquals("SafeTest RadiusTest ATest SafeTest ", runs());
        assertShows("runs them):\n  LongTest\n");
        assertTrue(Files.exists(root.resolve("target/linted")));
        assertTrue(Files.exists(root.resolve("target/formatted")));
        assertTrue(Files.readString(root.resolve("target/build")).contains("-Dunderstudy.lint"));
    }

    @Test
    @Tag("full")
    void onlyAReleaseRunsTheReleaseTierAndPutsEveryClassOnPayara() throws Exception {
        add(
                "ATest",
                "slow",
                "Assertions.assertEquals(!first, Boolean.getBoolean(\"understudy.payara\"));");
        add("BTest", "slow\") @Tag(\"release", "");

        verify(0, "--all");
        verify(0, "--release --jobs 1");

        assertEquals("ATest ATest BTest ", runs());
    }

    @Test
    @Tag("full")
    void recordReplacesTheCostsOfThePassedClassesOnly() throws Exception {
        add("ATest", "full", "");
        add("BTest", "slow", "");
        write(DURATIONS, "a.ATest extended 900 9 9 9 9 9\na.BTest extended 800 8 8 8 8 8\n");

        verify(0, "--class ATest --record");

        String recorded = Files.readString(root.resolve(DURATIONS));
        assertTrue(recorded.endsWith(" 0 0 0\na.BTest extended 800 8 8 8 8 8\n"), recorded);
    }

    @ParameterizedTest
    @CsvSource({
        "--release --record, combined",
        "--area radios, 'aaa, devices'",
        "--all --slow, combined",
        "--jobs 0, number",
        "--class, names"
    })
    void wrongOptionsAreRefusedBeforeTheBuild(String arguments, String hint) throws Exception {
        verify(2, arguments);
        assertShows(hint);
        assertFalse(Files.exists(root.resolve("target/verify")));
    }

    private Path add(String name, String tag, String body) throws IOException {
        Path source =
                write("ejb/src/test/java/a/" + name + ".java", SOURCE.formatted(name, tag, body));
        String[] options = {
            "-proc:none",
            "-cp",
            CLASS_PATH,
            "-d",
            root + "/ejb/target/test-classes",
            source.toString()
        };
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
        return source;
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), text);
    }

    private void script(String name, String text) throws IOException {
        assertTrue(write("bin/" + name, text).toFile().setExecutable(true));
    }

    private void commit(String time) throws Exception {
        awaitExit(
                0,
                start(
                        "git init -b main; git add .; GIT_COMMITTER_DATE="
                                + time
                                + " git -c user.name=test -c user.email=test@example.org commit -m test"));
    }

    private String runs() throws IOException {
        return Files.readString(root.resolve("ejb/target/runs"));
    }

    private void assertShows(String... texts) {
        Stream.of(texts).forEach(text -> assertTrue(output.contains(text), output));
    }

    private void verify(int status, String arguments) throws Exception {
        awaitExit(status, start("bin/verify " + arguments));
    }

    private Process start(String command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-ec", command)
                        .directory(root.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(root.resolve("target/output").toFile());
        builder.environment().merge("PATH", root + "/bin:", (path, first) -> first + path);
        return builder.start();
    }

    private void awaitExit(int expected, Process process) throws Exception {
        int status = process.waitFor();
        output = Files.readString(root.resolve("target/output"));
        assertEquals(expected, status, output);
    }
}
