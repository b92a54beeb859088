package io.understudy.web.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The console, the core and the command line use one standard term for a thing in each language.
 */
class OneWordTest {

    private static final List<String> DIRECTORIES =
            List.of(
                    "lib/text/src/main/resources/io/understudy/text",
                    "tools/terminal/src/main/resources/io/understudy/cli/text",
                    "web/src/main/resources/io/understudy/web");

    /** The name of a bundle file. The group is its language, absent for English in Java bundles. */
    private static final Pattern BUNDLE =
            Pattern.compile("(?:messages|phrases|texts)[a-z-]*(?:_([\\w-]+))?\\.properties");

    /** Keys of state names and field labels that are copied from the replaced systems. */
    private static final Set<String> VENDOR_LABELS =
            Set.of(
                    "reason.AUTOMATIC_FALLBACK",
                    "info.failback-type",
                    "timer-before.fallback-healthy");

    /** Placeholders, commands and quoted names: identifiers, which keep their spelling. */
    private static final Pattern IDENTIFIER =
            Pattern.compile("\\{[\\w-]+}|understudy [a-z-]+|'[\\w-]+'|[\\w-]+\\.md");

    /** Regular expressions for non-standard English terms, each with the term to use. */
    private static final Map<String, String> ENGLISH =
            Map.ofEntries(
                    Map.entry("who is there", "sign in"),
                    Map.entry("hardware address(es)?", "MAC address"),
                    Map.entry("(?<!local |[.-])fallbacks?(?![:-])", "failback"),
                    Map.entry("away from home", "failed over"),
                    Map.entry("(sends? it|go(es)?) home", "fail back"),
                    Map.entry("(held|hold) for maintenance|is held(?! by)", "maintenance mode"),
                    Map.entry("(not|last) heard|is silent", "online, unreachable or offline"),
                    Map.entry("votes too|any one member may fail", "quorum"),
                    Map.entry("(?<![.-])voters?", "voting member"),
                    Map.entry("holds everything", "is in sync"),
                    Map.entry("anew", "again, or rebuilt"),
                    Map.entry("notices", "alerts"),
                    Map.entry("people|somebody|anybody|nobody", "user, administrator or node"),
                    Map.entry("tokens of programs", "API tokens"),
                    Map.entry("bring (a spreadsheet|in|it in)", "import"),
                    Map.entry("find it out", "auto-detect"),
                    Map.entry("let in", "accepted"),
                    Map.entry("try (a login|it) out", "test"),
                    Map.entry("what holds for", "policies"),
                    Map.entry("narrow down", "filters"),
                    Map.entry("mend(s|ed|ing)?", "fix"),
                    Map.entry("last words", "log"),
                    Map.entry("download the authority", "CA certificate"),
                    Map.entry("as a file says", "applies a configuration file"),
                    Map.entry("say (failover|failback|switchover|recover)", "run"),
                    Map.entry("way back", "rollback"),
                    Map.entry("patience", "timeout"),
                    Map.entry("lacks a row", "is missing committed data"));

    /** By language: synonyms and literal translations, each with the term to use. */
    private static final Map<String, Map<String, String>> TRANSLATED =
            Map.of(
                    "zh_CN",
                    Map.of(
                            "故障切换", "故障转移",
                            "回退", "回切 (failback) or 回滚 (rollback)",
                            "投票者", "投票成员",
                            "见证者", "见证节点",
                            "活动节点", "主用节点",
                            "归属节点", "首选节点",
                            "硬件地址", "MAC 地址"),
                    "zh_TW",
                    Map.of(
                            "故障轉移", "容錯移轉",
                            "切回", "容錯回復",
                            "投票者", "投票成員",
                            "見證者", "見證節點",
                            "待命節點", "備用節點",
                            "歸屬節點", "首選節點",
                            "硬體位址", "MAC 位址"),
                    "ko",
                    Map.of(
                            "페일오버", "장애 조치",
                            "페일백", "장애 복구",
                            "투표 구성원", "투표자",
                            "멤버", "구성원",
                            "증인", "감시 노드",
                            "임대", "리스",
                            "하드웨어 주소", "MAC 주소"),
                    "ja",
                    Map.of(
                            "フェイルオーバー", "フェールオーバー",
                            "フェイルバック", "フェールバック",
                            "フォールバック", "フェールバック",
                            "投票者", "投票メンバー",
                            "証人", "ウィットネス",
                            "ハードウェアアドレス", "MAC アドレス"));

    private static final Map<Pattern, String> ENGLISH_PATTERNS =
            ENGLISH.entrySet().stream()
                    .collect(
                            Collectors.toMap(
                                    term -> Pattern.compile("(?i)\\b(?:" + term.getKey() + ")\\b"),
                                    Map.Entry::getValue));

    private record Text(String file, String key, String value) {}

    @Test
    void englishBundlesUseStandardTerms() throws IOException {
        List<String> found = new ArrayList<>();
        for (Text text : texts("en")) {
            englishReplacements(text.value())
                    .forEach(term -> found.add("write '%s' in %s".formatted(term, text)));
        }
        assertEquals(List.of(), found);
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh_CN", "zh_TW", "ko", "ja"})
    void translatedBundlesUseOneTermForAThing(String language) throws IOException {
        List<String> found = new ArrayList<>();
        for (Text text : texts(language)) {
            TRANSLATED.get(language).entrySet().stream()
                    .filter(term -> text.value().contains(term.getKey()))
                    .forEach(term -> found.add("write %s in %s".formatted(term.getValue(), text)));
        }
        assertEquals(List.of(), found);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Mend what failed. | [fix]",
                "Start a fallback. | [failback]",
                "See the recommended settings. | []",
                "Set fallback: manual in cluster.voters. | []",
                "Run understudy access users link on {voters}. | []"
            })
    void termsAreFoundInProseButNotInIdentifiers(String text, String replacements) {
        assertEquals(replacements, englishReplacements(text).toString());
    }

    private static List<String> englishReplacements(String text) {
        String prose = IDENTIFIER.matcher(text).replaceAll("_");
        return ENGLISH_PATTERNS.entrySet().stream()
                .filter(term -> term.getKey().matcher(prose).find())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns the texts of all bundles in a language, except the vendors' labels. */
    private static List<Text> texts(String language) throws IOException {
        List<Text> texts = new ArrayList<>();
        for (String directory : DIRECTORIES) {
            List<Path> bundles;
            try (Stream<Path> files = Files.walk(Path.of("..", directory))) {
                bundles = files.filter(file -> isBundle(file, language)).sorted().toList();
            }
            assertFalse(bundles.isEmpty(), "no " + language + " bundle in " + directory);
            for (Path file : bundles) {
                Properties bundle = new Properties();
                try (Reader reader = Files.newBufferedReader(file)) {
                    bundle.load(reader);
                }
                for (String key : new TreeSet<>(bundle.stringPropertyNames())) {
                    if (!VENDOR_LABELS.contains(key)) {
                        texts.add(new Text(file.toString(), key, bundle.getProperty(key)));
                    }
                }
            }
        }
        return texts;
    }

    private static boolean isBundle(Path file, String language) {
        Matcher name = BUNDLE.matcher(file.getFileName().toString());
        return name.matches()
                && language.equals(name.group(1) == null ? "en" : name.group(1).replace('-', '_'));
    }
}
