package io.understudy.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Somebody who has never seen Understudy and sets it up in a browser, at a host of their own.
 * Counts what they type, choose and press. Keeps a picture of each page.
 */
final class Newcomer implements AutoCloseable {

    static final String NAME = "ann";
    static final String PASSWORD = "four words in a row";

    private static final Path PICTURES = Path.of("target", "pictures", "set-up");

    /** Writes down what the page says first, whenever that changes. */
    private static final String WATCH =
            """
            (() => {
              window.said = [];
              const look = () => {
                const text = document.querySelector('.banner h2')?.innerText ?? '';
                if (text && text !== window.said.at(-1)?.[1]) {
                  window.said.push([Date.now(), text]);
                }
              };
              new MutationObserver(look).observe(document.body,
                { subtree: true, childList: true, characterData: true, attributes: true });
              look();
            })()
            """;

    /** So often they look again after half a minute. */
    private static final int PATIENCE = 4;

    private final Browser browser;
    private int pictures;
    private int inputs;

    private Newcomer(Browser browser) {
        this.browser = browser;
    }

    /**
     * Opens a page.
     *
     * @param place where the browser runs
     * @param others hosts whose pages are opened later
     */
    static Newcomer at(Place place, Path profile, URI page, String... others) throws IOException {
        Files.createDirectories(profile);
        AtomicReference<Browser> opened = new AtomicReference<>();
        place.run(
                () -> {
                    try {
                        Path program = Browser.program().orElseThrow();
                        opened.set(new Browser(program, profile, page, others));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new IllegalStateException(e);
                    }
                });
        Newcomer newcomer = new Newcomer(opened.get());
        newcomer.browser.size(1440, 900);
        // The browser's own tools open a page without what stands behind the number sign.
        newcomer.awaits("document.getElementById('who')?.checkVisibility()");
        newcomer.browser.value("void (location.hash = '" + page.getFragment() + "')");
        newcomer.inputs++;
        return newcomer;
    }

    /** Returns how many things they have typed, chosen and pressed. */
    int inputs() {
        return inputs;
    }

    /** Types into a field, in the place of what was there. */
    void types(String field, String text) {
        String element = "document.getElementById('" + field + "')";
        awaits(element + "?.checkVisibility()");
        browser.value("(() => { " + element + ".focus(); " + element + ".select?.(); })()");
        browser.type(text);
        inputs++;
    }

    /** Chooses an option of a list, as soon as it is offered. */
    void chooses(String field, String value) {
        finds("#" + field + " option[value=\"" + value + "\"]");
        browser.choose("#" + field, value);
        inputs++;
    }

    /** Returns the texts of all elements that match. */
    List<String> readsAll(String selector) {
        return browser.value(
                        "[...document.querySelectorAll('"
                                + selector
                                + "')].map((one) => one.innerText)")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Presses a button and waits for a text. Enters the password again if the page asks for it. */
    void submits(String button, String result) {
        String asked = "Boolean(document.querySelector('#ask[open] #ask-password'))";
        clicks(button);
        awaits(asked + " || document.body.innerText.includes('" + result + "')");
        if (browser.value(asked).asBoolean()) {
            types("ask-password", PASSWORD);
            pressesEnter();
            reads(result);
        }
    }

    void pressesEnter() {
        browser.press(Browser.Key.ENTER);
        inputs++;
    }

    /** A node takes longer to start than a page to change. */
    private void awaits(String condition) {
        for (int left = PATIENCE; ; left--) {
            try {
                browser.until(condition);
                return;
            } catch (AssertionError notYet) {
                if (left == 0) {
                    throw notYet;
                }
            }
        }
    }

    /** Waits for something that can be pressed. */
    void finds(String selector) {
        awaits("document.querySelector('" + selector + ":not([disabled])')");
    }

    void clicks(String selector) {
        finds(selector);
        browser.click(selector);
        inputs++;
    }

    /** Waits until the page says something. */
    void reads(String text) {
        awaits("document.body.innerText.includes('" + text + "')");
    }

    /** Waits for something and returns its text. */
    String reads(String selector, String text) {
        String element = "document.querySelector('" + selector + "')";
        awaits(element + "?.innerText.includes('" + text + "')");
        return browser.value(element + ".innerText").asText();
    }

    void signsIn() {
        types("user", NAME);
        types("password", PASSWORD);
        pressesEnter();
        awaits("document.getElementById('me').checkVisibility()");
    }

    void goesTo(String page) {
        browser.value("void (location.href = '" + page + "')");
        String path = URI.create(page).getPath();
        awaits(
                "location.pathname.endsWith('"
                        + path
                        + "') && document.readyState === 'complete' &&"
                        + " document.querySelector('header')");
        inputs++;
    }

    /** Keeps what the page looks like. */
    void keeps(String name) throws IOException {
        browser.picture(PICTURES.resolve("%02d-%s.png".formatted(++pictures, name)));
    }

    /** Keeps it wide and narrow, light and dark, and holds it against the rules for pages. */
    void looksAt(String name) throws IOException {
        browser.look("set-up/%02d-%s".formatted(++pictures, name));
    }

    /** Begins to look on; the page changes by itself from now on. */
    void watches() {
        browser.value(WATCH);
    }

    /** Returns what the page has said first since then, by the time at which it did. */
    TreeMap<Instant, String> seen() {
        TreeMap<Instant, String> seen = new TreeMap<>();
        for (JsonNode one : browser.value("window.said")) {
            seen.put(Instant.ofEpochMilli(one.get(0).asLong()), one.get(1).asText());
        }
        return seen;
    }

    @Override
    public void close() {
        browser.close();
    }
}
