package io.understudy.testsupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Every test of the project belongs to something that {@code bin/verify} runs. */
class TestSelectionTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern TAG = Pattern.compile("(?m)^ *@Tag\\(\"(.*)\"\\)");
    private static final Pattern TEST =
            Pattern.compile(
                    "(?m)^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory|ArchTest)\\b");
    private static final Set<String> TAGS =
            Set.of("system servers full slow safety release campaign simulator".split(" "));

    private static final long ROUTINE_CPU_MINUTES = 281;

    private static final List<Source> SOURCES = new ArrayList<>();

    private record Source(String module, String name, String text) {

        String simpleName() {
            return name.substring(name.lastIndexOf('.') + 1);
        }

        boolean hasTestName() {
            return name.endsWith("Test") || name.endsWith("IT");
        }

        List<String> tags() {
            return TAG.matcher(text).results().map(tag -> tag.group(1)).toList();
        }

        /** Returns whether it inherits or includes the tests of {@code other}. */
        boolean includes(Source other) {
            String use = "(extends|implements|ArchTests.in)[^{;]*\\b%s\\b";
            return text.contains(other.simpleName())
                    && Pattern.compile(use.formatted(other.simpleName())).matcher(text).find();
        }
    }

    @BeforeAll
    static void readSources() throws IOException {
        String pom = Files.readString(ROOT.resolve("pom.xml"));
        for (String module : MODULE.matcher(pom).results().map(one -> one.group(1)).toList()) {
            Path tests = ROOT.resolve(module).resolve("src/test/java");
            try (Stream<Path> files = Files.exists(tests) ? Files.walk(tests) : Stream.empty()) {
                for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
                    String name = tests.relativize(file).toString().replaceAll("\\.java$", "");
                    SOURCES.add(new Source(module, name.replace('/', '.'), Files.readString(file)));
                }
            }
        }
    }

    @Test
    void eachTestIsInAClassThatMavenFinds() {
        assertEquals(
                List.of(),
                names(source -> TEST.matcher(source.text()).find() && !isRun(source)),
                "end the name in Test or IT, or inherit the tests in such a class");
    }

    private static boolean isRun(Source source) {
        boolean isAbstract = source.text().contains("abstract class " + source.simpleName());
        return (source.hasTestName() && !isAbstract)
                || SOURCES.stream()
                        .anyMatch(
                                other ->
                                        !other.equals(source)
                                                && other.includes(source)
                                                && isRun(other));
    }

    @Test
    void integrationTestsAreInModulesThatRunThem() throws IOException {
        for (Source source : SOURCES) {
            if (source.name().endsWith("IT")) {
                String pom = Files.readString(ROOT.resolve(source.module()).resolve("pom.xml"));
                assertTrue(
                        pom.contains("<goal>integration-test</goal>"),
                        source.module() + " does not run " + source.name());
            }
        }
    }

    @Test
    void noTagKeepsATestFromRunning() {
        assertEquals(List.of(), names(source -> !TAGS.containsAll(source.tags())), "unknown tag");
        assertEquals(
                List.of(),
                names(one -> one.tags().contains("simulator") && !one.module().equals("ha/core")),
                "only ha/core runs the tag simulator");
        assertEquals(
                List.of(),
                names(one -> one.tags().contains("campaign") && !one.tags().contains("slow")),
                "a campaign also needs the tag slow");
        assertEquals(
                List.of(),
                names(one -> one.tags().contains("release") && !one.tags().contains("slow")),
                "the release tier also needs the tag slow");
    }

    @Test
    void theManualListsEachClassThatCiLeavesOutOrAlwaysRuns() throws IOException {
        String manual = Files.readString(ROOT.resolve("docs/internals/testing.md"));
        for (String tag : List.of("campaign", "release", "safety")) {
            assertEquals(
                    List.of(),
                    names(
                            source ->
                                    source.tags().contains(tag)
                                            && !manual.contains("`" + source.simpleName() + "`")),
                    "docs/internals/testing.md must list the classes with the tag " + tag);
        }
    }

    @Test
    void theManualListsNoOtherClassInTheSafetySet() throws IOException {
        String manual = Files.readString(ROOT.resolve("docs/internals/testing.md"));
        String table =
                manual.substring(
                        manual.indexOf("### Safety set"), manual.indexOf("### Release tier"));

        assertEquals(
                names(source -> source.tags().contains("safety")),
                names(source -> table.contains("| `" + source.simpleName() + "` |")));
    }

    @Test
    void eachRecordedDurationIsOfAnExistingClass() throws IOException {
        List<String> classes = names(Source::hasTestName);

        assertEquals(
                List.of(),
                Files.readAllLines(ROOT.resolve("tests/support/durations.txt")).stream()
                        .filter(line -> !line.startsWith("#"))
                        .filter(line -> !classes.contains(line.split(" ", 2)[0]))
                        .toList(),
                "rename or delete these in tests/support/durations.txt");
    }

    @Test
    void theRoutineRunStaysWithinItsBudget() throws IOException {
        long minutes =
                Files.readAllLines(ROOT.resolve("tests/support/durations.txt")).stream()
                                .map(line -> line.split(" "))
                                .filter(words -> words[1].matches("default|safety|extended"))
                                .mapToLong(words -> Long.parseLong(words[3]))
                                .sum()
                        / 60;

        assertTrue(
                minutes <= ROUTINE_CPU_MINUTES,
                minutes + " CPU minutes are recorded: make a test cheaper, or tag it release");
    }

    private static List<String> names(Predicate<Source> condition) {
        return SOURCES.stream().filter(condition).map(Source::name).sorted().toList();
    }
}
