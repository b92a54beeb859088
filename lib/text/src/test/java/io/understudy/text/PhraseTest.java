package io.understudy.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PhraseTest {

    private static final List<Locale> TRANSLATED =
            List.of(
                    Locale.SIMPLIFIED_CHINESE,
                    Locale.TRADITIONAL_CHINESE,
                    Locale.KOREA,
                    Locale.JAPAN);

    /** These put other texts together, or consist of names. */
    private static final Pattern LETTERS = Pattern.compile("[a-z]{3}");

    /** Parts name the texts of their refusals, and the console tells them. */
    private static final Pattern SAID =
            Pattern.compile(
                    "(?:Phrase\\s*\\.of\\(|new (?:PhrasedIO|Database)Exception\\(|new ServiceException\\(\\s*(?:ServiceException\\.)?Kind\\.\\w+,"
                            + "|new SheetException\\()\\s*\"([^\"]+)\"");

    /** These exceptions also say the phrase {@code KEY.next}. */
    private static final Pattern SAID_WITH_NEXT =
            Pattern.compile("new PublishException\\(\\s*\"([^\"]+)\"");

    private static final Pattern QUOTED = Pattern.compile("\"([A-Za-z0-9.-]+)\"");

    private static ResourceBundle texts(Locale locale) {
        return Messages.bundle("io.understudy.text.phrases", locale);
    }

    private static Set<String> places(String text) {
        return Pattern.compile("\\{[0-9]\\}")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyLanguageHasEachPhraseWithTheSamePlaces() {
        ResourceBundle english = texts(Locale.ENGLISH);
        for (Locale locale : TRANSLATED) {
            ResourceBundle own = texts(locale);
            assertEquals(english.keySet(), own.keySet(), locale::toString);
            for (String key : english.keySet()) {
                String text = english.getString(key);
                assertEquals(places(text), places(own.getString(key)), locale + " " + key);
                boolean words = LETTERS.matcher(text).find();
                assertFalse(words && text.equals(own.getString(key)), locale + " " + key);
            }
        }
    }

    /** Words that follow one another: a sentence, and no key, command or file. */
    private static final Pattern WORDS = Pattern.compile("[a-z]{2,} [a-z]{2,}");

    /** Where something is made that people read; what peers answer one another is for logs. */
    private static final Pattern TOLD =
            Pattern.compile(
                    "Phrase\\s*\\.(of|plain)\\("
                            + "|new ((?!Peer)\\w+Exception|Problem|Refused)"
                            + "\\(\\s*(ErrorCode|Kind)\\b");

    private static final Pattern TEXT = Pattern.compile("\"((?:\\\\.|[^\"\\\\])*)\"(?!\\.length)");

    /** A refusal with a sentence in its code is in English for everybody. */
    @Test
    void whatPeopleAreToldIsInTheBundles() throws IOException {
        List<String> plain = new ArrayList<>();
        for (Path source : sources()) {
            String text = Files.readString(source);
            Matcher told = TOLD.matcher(text);
            while (told.find()) {
                String arguments = arguments(text, told.end());
                TEXT.matcher(arguments.replaceAll("\\.replace\\([^()]*\\)", ""))
                        .results()
                        .map(literal -> literal.group(1))
                        .filter(literal -> WORDS.matcher(literal).find())
                        .forEach(literal -> plain.add(source.getFileName() + ": " + literal));
            }
        }
        assertEquals(
                List.of(),
                plain,
                "Give these a key in phrases*.properties, in all five languages.");
    }

    /** Returns what stands between a parenthesis, which is open, and the end of it. */
    private static String arguments(String text, int from) {
        int open = 1;
        boolean quoted = false;
        int at = from;
        for (; open > 0 && at < text.length(); at++) {
            char c = text.charAt(at);
            if (quoted && c == '\\') {
                at++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (!quoted) {
                open += c == '(' ? 1 : c == ')' ? -1 : 0;
            }
        }
        return text.substring(from, at);
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> all = Files.walk(Path.of("../.."), 20)) {
            List<Path> sources =
                    all.filter(file -> file.toString().endsWith(".java"))
                            .filter(file -> file.toString().contains("/src/main/java/"))
                            .filter(file -> !file.toString().contains("/target/"))
                            .toList();
            assertTrue(sources.size() > 500, () -> "only " + sources.size() + " sources");
            return sources;
        }
    }

    /** Every module's sources: whatever says a phrase says one that there is. */
    @Test
    void everyPhraseThatIsSaidHasATextAndEveryTextIsSaid() throws IOException {
        Set<String> there = texts(Locale.ENGLISH).keySet();
        List<String> unknown = new ArrayList<>();
        Set<String> unsaid = new TreeSet<>(there);
        for (Path source : sources()) {
            String text = Files.readString(source);
            SAID.matcher(text)
                    .results()
                    .map(said -> said.group(1))
                    .filter(key -> !there.contains(key) && !key.endsWith("."))
                    .forEach(key -> unknown.add(source.getFileName() + ": " + key));
            SAID_WITH_NEXT
                    .matcher(text)
                    .results()
                    .flatMap(said -> Stream.of(said.group(1), said.group(1) + ".next"))
                    .peek(unsaid::remove)
                    .filter(key -> !there.contains(key))
                    .forEach(key -> unknown.add(source.getFileName() + ": " + key));
            QUOTED.matcher(text).results().forEach(quoted -> unsaid.remove(quoted.group(1)));
        }
        // Constants say theirs by their own names.
        unsaid.removeIf(
                key -> key.matches("([a-z]+\\.)?[A-Z][A-Z0-9_]+(\\.(what|why|effect|next))?"));
        assertEquals(List.of(), unknown);
        assertEquals(Set.of(), unsaid);
    }

    /** Of two lines with one key the last counts, and both would be told with its words. */
    @Test
    void noKeyStandsTwice() throws IOException {
        String file = "src/main/resources/io/understudy/text/phrases.properties";
        Set<String> seen = new TreeSet<>();
        assertEquals(
                List.of(),
                Files.readAllLines(Path.of(file)).stream()
                        .filter(line -> line.contains(" = "))
                        .map(line -> line.substring(0, line.indexOf(" = ")))
                        .filter(key -> !seen.add(key))
                        .toList());
    }

    @Test
    void aPhraseInAPhraseIsToldInTheSameLanguage() {
        Phrase said = Phrase.of("and-then", Phrase.of("missing"), Phrase.of("write", "{0}$1\\"));
        assertEquals("is missing; write {0}$1\\", said.toString());
        assertEquals("ありません。{0}$1\\ と書いてください", said.in(Locale.JAPAN));
        assertEquals("is missing; write {0}$1\\", said.in(Locale.FRENCH));
    }

    @Test
    void whatAnotherNodeSaidIsToldAsWellAndItsUnknownTextsAreNoticed() {
        Object inner = Map.of("key", "missing", "values", List.of());
        Phrase read = new Phrase("on-node", List.of("beta", inner));
        assertEquals(Phrase.of("on-node", "beta", Phrase.of("missing")), read);
        assertTrue(read.known());
        assertFalse(Phrase.of("on-node", "beta", Phrase.of("of-a-newer-version")).known());
    }

    /** A missing argument would leave a gap in the sentence, and a surplus one would be lost. */
    @Test
    void everyMessageIsGivenTheArgumentsOfItsText() throws IOException {
        Map<String, String> english = Phrase.texts(Locale.ENGLISH);
        Pattern call =
                Pattern.compile(
                        "(?:Phrase\\s*\\.of|new (?:PhrasedIO|Database)Exception)\\((?=\\s*\"([^\"]+)\"\\s*[,)])");
        List<String> wrong = new ArrayList<>();
        for (Path source : sources()) {
            String text = Files.readString(source);
            for (MatchResult found : call.matcher(text).results().toList()) {
                String flat =
                        TEXT.matcher(
                                        arguments(text, found.end())
                                                .replaceAll("'.'|//[^\"\\n]*\\n", ""))
                                .replaceAll("");
                for (String outer = "";
                        !outer.equals(flat);
                        flat = flat.replaceAll("\\([^()]*\\)|<\\w+, \\w+>", "")) {
                    outer = flat;
                }
                long given = flat.chars().filter(c -> c == ',').count();
                int used =
                        Pattern.compile("\\{(\\d)}")
                                .matcher(english.getOrDefault(found.group(1), ""))
                                .results()
                                .mapToInt(place -> Integer.parseInt(place.group(1)) + 1)
                                .max()
                                .orElse(0);
                if (english.containsKey(found.group(1))
                        && given != used
                        && !flat.contains(".toArray")) {
                    wrong.add(
                            "%s: %s has %d of %d"
                                    .formatted(source.getFileName(), found.group(1), given, used));
                }
            }
        }
        assertEquals(List.of(), wrong);
    }
}
