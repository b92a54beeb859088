package io.understudy.cli.help;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.CommandTexts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelpTest {

    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);
    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    explode                      | Unknown command or argument "explode".
                    switchove nms                | Unknown command or argument "switchove nms". Did you mean switchover?
                    node show                    | Unknown command or argument "show". Did you mean list?
                    user add                     | Unknown command or argument "user add". Did you mean understudy access users add / understudy radius users add / understudy chat users add?
                    maintenance on               | Unknown command or argument "maintenance on". Did you mean understudy instance maintenance on?
                    upgrade                      | Unknown command or argument "upgrade". Did you mean understudy cluster upgrade
                    witness add                  | Unknown command or argument "witness add". Did you mean understudy cluster witness add?
                    status --jsn                 | Unknown option "--jsn". Did you mean --json?
                    switchover                   | INSTANCE is missing.
                    switchover nms --comment     | The option --comment requires a value.
                    config apply                 | --file is missing.
                    status --url a --url b       | --url is specified more than once.
                    events --after soon          | Invalid value "soon" for --after.
                    """)
    void whatIsWrongIsSaid(String arguments, String said) {
        assertEquals(ExitCode.USAGE, terminal.run(arguments.split(" ")));
        assertTrue(terminal.errors().get(0).startsWith("understudy: " + said), terminal.err());
        assertTrue(terminal.errors().get(1).contains("--help"), terminal.err());
    }

    @ParameterizedTest
    @CsvSource({
        "zh_CN,未知的命令或参数“explode”。",
        "zh_TW,未知的命令或參數「explode」。",
        "ko,알 수 없는 명령 또는 인수: \"explode\".",
        "ja,不明なコマンドまたは引数です：「explode」。"
    })
    void inTheUsersLanguage(String language, String said) {
        Terminal user = new Terminal(Map.of(), CommandTexts.locale(language));
        assertEquals(ExitCode.USAGE, user.run("explode"));
        assertTrue(user.errors().get(0).contains(said), user.err());
    }

    @ParameterizedTest
    @CsvSource({
        "en,Failover and maintenance:",
        "zh_CN,故障转移与维护：",
        "zh_TW,容錯移轉與維護：",
        "ko,장애 조치 및 유지 관리:",
        "ja,フェールオーバーとメンテナンス:"
    })
    void helpListsEveryVisibleCommandOnceUnderAHeading(String language, String heading) {
        Terminal user = new Terminal(Map.of(), CommandTexts.locale(language));
        assertEquals(ExitCode.DONE, user.run("manual"), user.err());
        List<String> documented = names("^\\.SS \"([a-z-]+)(?! [a-z])[ \"]", user.out());
        assertEquals(ExitCode.DONE, user.run("--help"), user.err());
        List<String> listed = names("^  ([a-z][a-z-]+)  +\\S", user.out());
        assertEquals(
                documented.stream()
                        .filter(name -> !name.matches("help|completion|manual"))
                        .toList(),
                listed);
        assertTrue(listed.size() <= 24, listed::toString);
        assertTrue(documented.contains("failback"), documented::toString);
        assertTrue(user.out().contains("\n\n" + heading + "\n  switchover "), user.out());
        user.out().lines().forEach(line -> assertTrue(Columns.width(line) <= 80, line));
    }

    @ParameterizedTest
    @CsvSource({"''", "status", "config diff", "backup"})
    void helpCommandPrintsTheSameAsTheOption(String command) {
        terminal.run((command + " --help").strip().split(" ", -1));
        String expected = terminal.out();
        assertEquals(ExitCode.DONE, terminal.run(("help " + command).strip().split(" ", -1)));
        assertEquals(expected, terminal.out());
    }

    @Test
    void helpForAnUnknownCommandSuggestsOne() {
        assertEquals(ExitCode.USAGE, terminal.run("help", "config", "rolback"));
        assertTrue(terminal.err().contains("Did you mean rollback?"), terminal.err());
    }

    @ParameterizedTest
    @CsvSource({"node, top", "service, top", "node, move", "db, lease"})
    void aHarmlessWordIsNotTakenForOneThatStopsOrDeletes(String noun, String word) {
        assertEquals(ExitCode.USAGE, terminal.run(noun, word));
        assertFalse(terminal.err().matches("(?s).*(stop|remove|release).*"), terminal.err());
    }

    @Test
    void theWholeTreeFitsHalfTheHeapOfACommand() throws Exception {
        Process command =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-Xmx32m",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "io.understudy.cli.Main",
                                "explode")
                        .redirectErrorStream(true)
                        .start();
        String output = new String(command.getInputStream().readAllBytes(), UTF_8);
        assertEquals(ExitCode.USAGE, command.waitFor(), output);
    }

    private static List<String> names(String pattern, String text) {
        Matcher lines = Pattern.compile(pattern, Pattern.MULTILINE).matcher(text);
        return lines.results().map(found -> found.group(1)).sorted().toList();
    }

    @Test
    void bashTakesTheCompletionAndItKnowsTheCommands() throws Exception {
        assertEquals(ExitCode.DONE, terminal.run("completion"), terminal.err());
        Path script = Files.writeString(directory.resolve("understudy"), terminal.out());
        String tried =
                "source "
                        + script
                        + "; COMP_WORDS=(understudy switcho); COMP_CWORD=1;"
                        + " _complete_understudy understudy switcho understudy 2>/dev/null;"
                        + " echo \"${COMPREPLY[@]}\"";
        Process bash =
                new ProcessBuilder("bash", "-c", tried)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("said").toFile())
                        .start();
        assertTrue(bash.waitFor(20, TimeUnit.SECONDS));
        assertEquals("switchover", Files.readString(directory.resolve("said")).strip());
    }

    @Test
    void theManualNamesEveryCommandAndNothingHidden() {
        for (String language : List.of("en", "zh_CN", "zh_TW", "ko", "ja")) {
            Terminal user = new Terminal(Map.of(), CommandTexts.locale(language));
            assertEquals(ExitCode.DONE, user.run("manual"), user.err());
            for (String command : List.of("switchover INSTANCE", "db resync INSTANCE", "events")) {
                assertTrue(user.out().contains(".SS \"" + command + "\""), user.out());
            }
            assertTrue(user.out().contains("\\-\\-accept\\-loss"), user.out());
            assertFalse(user.out().contains("demo-writer"), user.out());
            user.out()
                    .lines()
                    .filter(line -> line.startsWith("."))
                    .forEach(
                            line ->
                                    assertTrue(
                                            line.matches("\\.(TH|SH|SS|TP|B|I)( .*)?"),
                                            "no request of man(7): " + line));
        }
    }
}
