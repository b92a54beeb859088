package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.Console;
import io.understudy.cli.Main;
import io.understudy.cli.text.CommandTexts;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import io.understudy.web.browser.Browser;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Somebody who is woken up at night: reads how page, {@code status} and {@code explain} begin, in
 * English and in Chinese, and does what they say. Keeps a picture of each page.
 */
final class WokenReader implements AutoCloseable {

    /** The sign for a time or a number in an expected line. */
    static final String ANY = "…";

    static final List<String> LANGUAGES = List.of("en", "zh-CN");

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path PICTURES = Path.of("target", "pictures", "night-shift");
    private static final Pattern CLOCK = Pattern.compile("[0-9]{2}:[0-9]{2}:[0-9]{2}");

    /** Names of the product's inside, and codes. */
    private static final Pattern INSIDERS_WORD =
            Pattern.compile(
                    "(?i)epoch|voter|seated|quorum|ledger|\\blease|in charge|\\bturn\\b|resync|peer"
                            + "|failed mode|\\b[RL][0-9]+\\b|null|[{}]");

    private static final Pattern CODE = Pattern.compile("[A-Z]+_[A-Z_]+");

    private final Path profiles;
    private final Map<URI, Browser> pages = new HashMap<>();
    private final ExecutorService terminals = Executors.newFixedThreadPool(4);

    /**
     * @param profiles a directory for what browsers keep
     */
    WokenReader(Path profiles) {
        this.profiles = profiles;
    }

    /**
     * Waits for a situation and reads it.
     *
     * @param incident names the pictures
     * @param node where page and commands ask
     * @param english lines that must be read, in this order: who serves, why, what to do
     * @return the command of the next step; empty where it needs none or is not one of Understudy
     */
    String reads(
            String incident,
            Cluster cluster,
            String node,
            String situation,
            String english,
            String chinese)
            throws Exception {
        Headline headline = await(cluster, node, situation);
        Map<String, String> expected = Map.of("en", english, "zh-CN", chinese);
        Browser page = page(cluster, node);
        Map<String, CompletableFuture<String>> said = new HashMap<>();
        for (String language : LANGUAGES) {
            page.choose("#language", language);
            awaitBanner(page, expected.get(language));
            for (String command : List.of("status", "explain")) {
                said.put(
                        command + " " + language,
                        CompletableFuture.supplyAsync(
                                () -> run(cluster, node, "--lang", language, command), terminals));
            }
            page.picture(PICTURES.resolve(incident + "-" + language + ".png"));
        }
        String next = "";
        for (Map.Entry<String, CompletableFuture<String>> one : said.entrySet()) {
            String all = one.getValue().get();
            String[] way = one.getKey().split(" ");
            String first = way[0].equals("status") ? all.substring(all.indexOf('\n') + 1) : all;
            requireSaid(first, expected.get(way[1]), one.getKey());
            if (one.getKey().equals("explain en")) {
                String beginning = first.split("\n\n", 2)[0];
                requirePlain(beginning, headline);
                next = command(beginning);
            }
        }
        return next;
    }

    /** Reads of something that is over, on the page of events and by {@code events}. */
    void readsEvent(String incident, Cluster cluster, String node, String english, String chinese)
            throws Exception {
        Map<String, String> expected = Map.of("en", english, "zh-CN", chinese);
        Browser page = page(cluster, node);
        page.value("void (location.href = '/events.html')");
        page.until("location.pathname === '/events.html' && document.querySelector('tbody')");
        for (String language : LANGUAGES) {
            page.language(language);
            page.value(
                    "(field => { field.focus(); field.select(); })(document.getElementById('text'))");
            String words = expected.get(language);
            page.type(words.substring(words.lastIndexOf(ANY) + 1).strip());
            Supplier<String> shown = () -> page.value("document.body.innerText").asText();
            Await.until(
                    "the page says\n" + expected.get(language),
                    LIMIT,
                    shown,
                    () -> says(shown.get(), expected.get(language)));
            page.picture(PICTURES.resolve(incident + "-" + language + ".png"));
            String told = run(cluster, node, "--lang", language, "events");
            assertTrue(says(told, expected.get(language)), told);
        }
        page.value("void (location.href = '/index.html')");
        page.until("location.pathname === '/index.html' && document.querySelector('.banner h2')");
    }

    /** Waits until a node's headline is of that situation. */
    static Headline await(Cluster cluster, String node, String situation) {
        return Await.value(
                situation + " on " + node,
                LIMIT,
                cluster::describe,
                () ->
                        cluster.status(node)
                                .map(ClusterView::headline)
                                .filter(h -> h.situation().equals(situation)));
    }

    private static void requirePlain(String beginning, Headline headline) {
        String sentences = beginning.replaceAll("understudy[ -][a-z].*", "");
        assertFalse(INSIDERS_WORD.matcher(sentences).find(), beginning);
        assertFalse(CODE.matcher(sentences).find(), beginning);
        assertTrue(headline.sinceMillis() != null, "it does not say since when: " + beginning);
        assertTrue(CLOCK.matcher(beginning).find(), beginning);
    }

    private static String command(String beginning) {
        String whole = beginning.replaceAll("\\s+", " ").strip();
        int at = whole.lastIndexOf("understudy ");
        boolean reading = at >= 0 && whole.startsWith("understudy service log", at);
        return at < 0 || reading ? "" : whole.substring(at);
    }

    /** Lines of a terminal break anywhere in a language without blanks. */
    private static String squeezed(String text) {
        return text.replaceAll("\\s+", "");
    }

    private static boolean says(String text, String expected) {
        String left = squeezed(text);
        for (String part : expected.split("\n|" + ANY)) {
            int at = left.indexOf(squeezed(part));
            if (at < 0) {
                return false;
            }
            left = left.substring(at + squeezed(part).length());
        }
        return true;
    }

    private static void requireSaid(String text, String expected, String where) {
        assertTrue(says(text, expected), () -> where + " does not say\n" + expected + "\n" + text);
        String begins = squeezed(expected).split(ANY)[0];
        String first = squeezed(text);
        assertTrue(first.startsWith(begins.substring(0, Math.min(8, begins.length()))), text);
    }

    private static void awaitBanner(Browser page, String expected) {
        Await.until(
                "the page says\n" + expected,
                LIMIT,
                () -> banner(page),
                () -> says(banner(page), expected));
        assertTrue(CLOCK.matcher(banner(page)).find(), () -> banner(page));
    }

    private static String banner(Browser page) {
        return page.value("document.querySelector('.banner')?.innerText ?? ''").asText();
    }

    /**
     * Runs a command in this process: what is read passes, on a busy host before another process
     * has begun.
     */
    static String run(Cluster cluster, String node, String... command) {
        return run(0, cluster, node, command);
    }

    /** Runs a command that must end with this exit code. */
    static String run(int expected, Cluster cluster, String node, String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of("--url", cluster.layout().url(node), "--token-file"));
        words.add(cluster.layout().token(node).toString());
        int language = words.indexOf("--lang");
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        PrintStream terminal = new PrintStream(written, true, StandardCharsets.UTF_8);
        Console console =
                new Console(
                        terminal,
                        terminal,
                        CommandTexts.of(
                                CommandTexts.locale(language < 0 ? "en" : words.get(language + 1))),
                        Map.of(),
                        false);
        int status = Main.run(words.toArray(String[]::new), console);
        String output = written.toString(StandardCharsets.UTF_8);
        assertEquals(expected, status, () -> words + ": " + output);
        return output;
    }

    /** Returns the page of a node, signed in. */
    Browser page(Cluster cluster, String node) throws Exception {
        URI address = URI.create(cluster.layout().url(node) + "/");
        if (!pages.containsKey(address)) {
            Path profile = Files.createTempDirectory(profiles, node);
            Browser browser = new Browser(Browser.program().orElseThrow(), profile, address);
            pages.put(address, browser);
            browser.size(1440, 900);
            browser.until("document.activeElement?.id === 'token'");
            browser.type(Files.readString(cluster.layout().token(node)).strip());
            browser.press(Browser.Key.ENTER);
            browser.until("document.querySelector('.banner h2')");
        }
        return pages.get(address);
    }

    @Override
    public void close() {
        pages.values().forEach(Browser::close);
        terminals.shutdownNow();
    }
}
