package io.understudy.testsupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict of {@code bin/verify}, with a stand-in for Maven that plays back test results. */
class VerifyScriptTest {

    /** The n-th test run reports the records in the file {@code run-n}, or fails without it. */
    private static final String MAVEN =
            """
            #!/bin/sh
            for word; do case $word in -Dunderstudy.results=*) results=${word#*=} ;; esac; done
            case $* in
                *groups=simulator*) printf 'passed\\ta.SimulationTest\\tx\\t\\n' >>"$results" ;;
                *understudy.results*)
                    echo "$*" >>calls
                    cat "run-$(grep -c . calls)" >>"$results"
                    ;;
            esac
            """;

    @TempDir private Path root;
    private String output;

    @BeforeEach
    void copyScripts() throws IOException {
        for (String file :
                List.of(
                        "bin/verify",
                        "bin/understudy",
                        "lint/unchecked.txt",
                        "tests/support/report.awk",
                        "tests/support/shards",
                        "tests/support/areas.txt")) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.copy(
                    Path.of("../..", file), root.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        script("mvn", MAVEN);
        script("id", "echo 0");
        script("install-test-tools", "true");
        script("lint", "touch linted");
        for (String file : List.of("ejb/%s/OneTest", "ha/core/%s/TwoTest", "ha/core/%s/ZeroTest")) {
            Path source = root.resolve(file.formatted("src/test/java/a") + ".java");
            Files.createDirectories(source.getParent());
            Files.writeString(source, "package a;\n");
        }
        Files.writeString(
                durations(), "# seconds\na.OneTest 1500\na.TwoTest 800\na.ZeroTest 700\n");
    }

    private void script(String name, String text) throws IOException {
        assertTrue(
                Files.writeString(root.resolve("bin/" + name), text).toFile().setExecutable(true));
    }

    private Path durations() {
        return root.resolve("tests/support/durations.txt");
    }

    @ParameterizedTest
    @CsvSource({"aaaaaaa0, 1/2, a.OneTest", "aaaaaab0, 2/2, 'a.TwoTest,a.ZeroTest'"})
    void ciRunsTheSafetySetLintAndTheShardOfItsCommit(String commit, String shard, String classes)
            throws Exception {
        script("git", "echo " + commit);
        for (int run = 1; run <= 3; run++) {
            results(run, "passed a.OneTest");
        }

        assertEquals(0, verify("--ci"), output);

        assertTrue(output.contains("bin/verify --shard " + shard), output);
        assertTrue(Files.exists(root.resolve("linted")));
        assertTrue(calls().get(0).contains("-Dgroups=safety -DexcludedGroups= "), output);
        assertFalse(calls().get(0).contains("-Dtest="), output);
        assertTrue(calls().get(1).contains("-Dtest=" + classes + " "), output);

        assertEquals(0, verify("--shard", shard), output);
        assertEquals(calls().get(1).replace("verify/ci/", "verify/shard/"), calls().get(2));
    }

    @ParameterizedTest
    @CsvSource({"failed, passed", "passed, failed"})
    void aFailureInTheSafetySetOrInTheShardFailsCi(String safety, String shard) throws Exception {
        script("git", "echo 0000000");
        results(1, safety + " a.SafetyIT");
        results(2, shard + " a.OneTest");
        results(3, "passed a.OneTest");

        assertEquals(1, verify("--ci"), output);
        assertEquals(0, verify("--failed"), output);

        assertEquals(3, calls().size());
        assertEquals(safety.equals("failed"), calls().get(2).contains("-Dgroups=safety"));
    }

    @Test
    void recordReplacesTheDurationsOfTheShardOnly() throws Exception {
        Files.writeString(root.resolve("run-1"), "passed\ta.OneTest\nclass\ta.OneTest\t41500\n");

        assertEquals(0, verify("--shard", "1/2", "--record"), output);

        assertEquals(
                "# seconds\na.OneTest 42\na.TwoTest 800\na.ZeroTest 700\n",
                Files.readString(durations()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2", "0/2", "3/2", "1/2/3", "one/2", "1/99"})
    void aShardThatDoesNotExistIsRefused(String shard) throws Exception {
        assertEquals(2, verify("--shard", shard), output);

        assertTrue(output.contains("shard"), output);
        assertFalse(Files.exists(root.resolve("calls")));
    }

    @Test
    void aTimeoutIsRetriedOnceAndReportedAsFlaky() throws Exception {
        results(1, "passed a.OneTest", "passed a.TwoIT", "timeout a.TwoIT");
        results(2, "passed a.TwoIT", "passed a.TwoIT");

        assertEquals(0, verify(), output);

        assertTrue(output.matches("(?s).*FLAKY.*timeout: a.TwoIT.*"), output);
        assertTrue(output.contains("Tests: 4 passed, 0 failed, 0 skipped"), output);
        assertTrue(calls().get(1).contains("-Dtest=none -Dit.test=a.TwoIT "), calls()::toString);
    }

    @Test
    void theReportNamesTheFirstFailureOfEachClassAndCountsTheOthers() throws Exception {
        results(1, "failed a.TwoIT cause", "failed a.TwoIT effect", "failed a.OneTest other");

        assertEquals(1, verify(), output);

        assertTrue(output.contains("a.TwoIT, cause: x\n    and 1 more in this class"), output);
        assertTrue(output.contains("a.OneTest, other"), output);
        assertFalse(output.contains("effect"), output);
        assertTrue(output.contains("3 failed"), output);
    }

    @Test
    void aSecondTimeoutFails() throws Exception {
        results(1, "timeout a.TwoIT");
        results(2, "timeout a.TwoIT");

        assertEquals(1, verify(), output);
        assertEquals(2, calls().size());
    }

    @Test
    void aClassWithAnotherFailureIsNotRetried() throws Exception {
        results(1, "timeout a.TwoIT", "failed a.TwoIT");

        assertEquals(1, verify(), output);
        assertEquals(1, calls().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "skipped"})
    void failedRepeatsOnlyTheClassThatDidNotPass(String status) throws Exception {
        results(1, "passed a.OneTest", status + " a.TwoTest");
        results(2, "passed a.TwoTest");

        assertEquals(1, verify(), output);
        assertEquals(0, verify("--failed"), output);

        assertTrue(calls().get(1).contains("-Dtest=a.TwoTest -Dit.test=none"), calls()::toString);
        assertEquals(2, verify("--failed"), output);
    }

    @Test
    void failedRepeatsEverythingAfterABrokenBuild() throws Exception {
        results(2, "passed a.OneTest");

        assertEquals(1, verify("--quick"), output);
        assertEquals(0, verify("--failed"), output);

        assertEquals(calls().get(0), calls().get(1));
    }

    @Test
    void aRunWithoutTestsFails() throws Exception {
        results(1);

        assertEquals(1, verify(), output);
    }

    @Test
    void anUnknownAreaIsRefusedWithTheKnownOnes() throws Exception {
        assertEquals(2, verify("--area", "radios"), output);

        assertTrue(output.contains("aaa, devices"), output);
        assertFalse(Files.exists(root.resolve("calls")));
    }

    private void results(int run, String... records) throws IOException {
        Files.write(
                root.resolve("run-" + run),
                List.of(records).stream().map(one -> one.replace(' ', '\t') + "\tx\t").toList());
    }

    private List<String> calls() {
        try {
            return Files.readAllLines(root.resolve("calls"));
        } catch (IOException e) {
            throw new AssertionError("Maven was not called: " + output, e);
        }
    }

    private int verify(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(root.resolve("bin/verify").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().merge("PATH", root + "/bin:", (path, first) -> first + path);
        Process script = builder.start();
        output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return script.waitFor();
    }
}
