package io.understudy.web.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.testsupport.WaitTimeoutError;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real browser without a window, by its DevTools protocol: only keys that a browser itself has
 * taken from its keyboard do what they do for a person. It reaches the test's server and nothing
 * else.
 */
public final class Browser implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The browser's answers if it went to another page meanwhile, or has only begun to. */
    private static final Pattern GONE =
            Pattern.compile(
                    "context was destroyed|default execution context|target navigated or closed");

    /** The browser asks whether the page may be left; the answer to it has this number. */
    private static final String QUESTION = "Page.javascriptDialogOpening";

    private static final int LEAVE = 0;

    private static final class PageLeft extends IllegalStateException {
        private static final long serialVersionUID = 1;
    }

    /** The codes that tell a browser which key it is: name, code of the key, text. */
    public enum Key {
        DOWN("ArrowDown", 40, ""),
        SLASH("/", 191, "/"),
        ENTER("Enter", 13, "\r"),
        ESCAPE("Escape", 27, ""),
        TAB("Tab", 9, "");

        private final String name;
        private final int code;
        private final String text;

        Key(String name, int code, String text) {
            this.name = name;
            this.code = code;
            this.text = text;
        }
    }

    private final Process process;
    private final WebSocket socket;
    private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();
    private int asked;

    /** Returns the program, if this host has one. */
    public static Optional<Path> program() {
        return Stream.of(System.getenv("PATH").split(":"))
                .flatMap(
                        dir ->
                                Stream.of("chromium", "chromium-browser", "google-chrome")
                                        .map(n -> Path.of(dir, n)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Opens a page.
     *
     * @param profile an empty directory for what the browser keeps
     * @param others hosts of the test's own that it may go to later
     */
    public Browser(Path program, Path profile, URI page, String... others)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.addAll(
                List.of(
                        program.toString(),
                        "--headless",
                        "--disable-gpu",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        Stream.concat(Stream.of(page.getHost()), Stream.of(others))
                                .map(host -> ", EXCLUDE " + host)
                                .collect(
                                        Collectors.joining(
                                                "", "--host-resolver-rules=MAP * ~NOTFOUND", "")),
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox");
        }
        if (page.getScheme().equals("https")) {
            // The test's own server, whose certificate nobody else trusts.
            command.add("--ignore-certificate-errors");
        }
        command.add("about:blank");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(profile.resolve("browser.log").toFile());
        // Its sockets too: nothing is left of it when the directory is gone.
        builder.environment().put("TMPDIR", profile.toString());
        process = builder.start();
        HttpClient http = HttpClient.newHttpClient();
        int port = port(profile.resolve("DevToolsActivePort"));
        HttpResponse<String> tab =
                http.send(
                        HttpRequest.newBuilder(
                                        URI.create(
                                                "http://127.0.0.1:" + port + "/json/new?" + page))
                                .timeout(LIMIT)
                                .PUT(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        URI address = URI.create(JSON.readTree(tab.body()).get("webSocketDebuggerUrl").asText());
        socket = http.newWebSocketBuilder().buildAsync(address, new Answers()).join();
        ask("Page.enable", Map.of());
    }

    private final class Answers implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                try {
                    JsonNode message = JSON.readTree(text.toString());
                    if (message.path("id").asInt() > LEAVE) {
                        answers.add(message);
                    } else if (message.path("method").asText().equals(QUESTION)) {
                        // A test that failed with something typed must not hold up the next one.
                        from.sendText(
                                JSON.writeValueAsString(
                                        Map.of(
                                                "id",
                                                LEAVE,
                                                "method",
                                                "Page.handleJavaScriptDialog",
                                                "params",
                                                Map.of("accept", true))),
                                true);
                    }
                } catch (IOException e) {
                    throw new IllegalStateException("the browser said " + text, e);
                }
                text.setLength(0);
            }
            from.request(1);
            return null;
        }
    }

    private int port(Path file) throws IOException, InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (System.nanoTime() < end && process.isAlive()) {
            if (Files.exists(file)) {
                List<String> lines = Files.readAllLines(file);
                if (lines.size() >= 2) {
                    return Integer.parseInt(lines.get(0));
                }
            }
            pause();
        }
        close();
        throw new IOException(
                "the browser did not start: see " + file.resolveSibling("browser.log"));
    }

    private JsonNode ask(String method, Map<String, ?> parameters) {
        int id = ++asked;
        try {
            String message =
                    JSON.writeValueAsString(
                            Map.of("id", id, "method", method, "params", parameters));
            socket.sendText(message, true).join();
            JsonNode answer = answers.poll(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            if (answer != null
                    && GONE.matcher(answer.path("error").path("message").asText()).find()) {
                throw new PageLeft();
            }
            if (answer == null || answer.get("id").asInt() != id || answer.has("error")) {
                throw new IllegalStateException(method + " was answered by " + answer);
            }
            return answer.get("result");
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns the value of an expression in the page. */
    public JsonNode value(String expression) {
        JsonNode result =
                ask(
                        "Runtime.evaluate",
                        Map.of(
                                "expression", expression,
                                "returnByValue", true,
                                "awaitPromise", true,
                                "userGesture", true));
        if (result.has("exceptionDetails")) {
            throw new IllegalStateException(expression + ": " + result.get("exceptionDetails"));
        }
        return result.get("result").path("value");
    }

    /** Waits until a condition holds in the page. */
    public void until(String condition) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!holds(condition)) {
            if (System.nanoTime() > end) {
                throw new WaitTimeoutError(
                        condition + " never held in: " + value("document.body.innerText").asText());
            }
            pause();
        }
    }

    /** Between two looks. */
    public static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }

    /** Nothing holds on a page that is being left, or that has no body yet. */
    private boolean holds(String condition) {
        try {
            return value("Boolean(document.body && (" + condition + "))").asBoolean();
        } catch (PageLeft left) {
            return false;
        }
    }

    /** Waits for an element that can be used, and clicks it. */
    public void click(String selector) {
        String element = "document.querySelector(" + JSON.valueToTree(selector) + ")";
        // A page that is drawn anew meanwhile may take the element away for a moment.
        String click =
                "(() => { const one = %s; one?.click(); return one !== null; })()"
                        .formatted(element);
        do {
            until(element + " && !" + element + ".disabled");
        } while (!value(click).asBoolean());
    }

    /** Opens a tab of the page. */
    public void tab(String name) {
        click("[data-tab=" + name + "]");
    }

    /** Enters text that an input method has yet to convert; {@link #type} ends that. */
    public void compose(String text) {
        ask(
                "Input.imeSetComposition",
                Map.of(
                        "text",
                        text,
                        "selectionStart",
                        text.length(),
                        "selectionEnd",
                        text.length()));
    }

    /** Shows the page as a window of this size does. */
    public void size(int width, int height) {
        ask(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Shows the page as on a screen that asks for dark colours, or for light ones. */
    public void dark(boolean dark) {
        ask(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                Map.of(
                                        "name",
                                        "prefers-color-scheme",
                                        "value",
                                        dark ? "dark" : "light"))));
    }

    /** Keeps what the window shows, as a PNG. */
    public void picture(Path file) throws IOException {
        JsonNode taken = ask("Page.captureScreenshot", Map.of("format", "png"));
        Files.createDirectories(file.getParent());
        Files.write(file, Base64.getDecoder().decode(taken.get("data").asText()));
    }

    /**
     * Shows the page wide and narrow, light and dark: keeps each as a picture under
     * target/pictures. Each width and each set of colours is held once against the rules for pages
     * that everybody can use. A page that asks for scrolling sideways fails too.
     */
    public void look(String name) throws IOException {
        List<String> faults = new ArrayList<>();
        for (int width : new int[] {1440, 400}) {
            size(width, 900);
            if (value("document.documentElement.scrollWidth > innerWidth").asBoolean()) {
                faults.add("scrolls sideways at " + width + " px");
            }
            for (boolean dark : new boolean[] {false, true}) {
                dark(dark);
                String variant = width + (dark ? "-dark" : "");
                picture(Path.of("target", "pictures", name + "-" + variant + ".png"));
                if (dark == (width < 1000)) {
                    for (String fault : Accessibility.faults(this)) {
                        faults.add(variant + ": " + fault);
                    }
                }
            }
        }
        size(1440, 900);
        dark(false);
        if (!faults.isEmpty()) {
            throw new AssertionError("page " + name + "\n" + String.join("\n", faults));
        }
    }

    /** Shows the page in a language, and the pages after it: the browser keeps the choice. */
    public void language(String language) {
        choose("#language", language);
        until("document.documentElement.lang === '" + language + "'");
    }

    /** Waits for an option of a list and chooses it. */
    public void choose(String selector, String option) {
        until(
                "[...document.querySelector(%s)?.options ?? []].some((one) => one.value === %s)"
                        .formatted(JSON.valueToTree(selector), JSON.valueToTree(option)));
        value(
                """
                (() => {
                  const list = document.querySelector(%s);
                  list.value = %s;
                  list.dispatchEvent(new Event("change", { bubbles: true }));
                })()
                """
                        .formatted(JSON.valueToTree(selector), JSON.valueToTree(option)));
    }

    /** Types into what has the focus. */
    public void type(String text) {
        ask("Input.insertText", Map.of("text", text));
    }

    public void press(Key key) {
        send("keyDown", key, false);
        send("keyUp", key, false);
    }

    /** The events of a keyboard while a key is held down. */
    public void hold(Key key) {
        for (int i = 0; i < 5; i++) {
            send("keyDown", key, true);
        }
        send("keyUp", key, false);
    }

    private void send(String type, Key key, boolean repeated) {
        ask(
                "Input.dispatchKeyEvent",
                Map.of(
                        "type",
                        type,
                        "key",
                        key.name,
                        "code",
                        key.name,
                        "windowsVirtualKeyCode",
                        key.code,
                        "text",
                        type.equals("keyDown") ? key.text : "",
                        "autoRepeat",
                        repeated));
    }

    @Override
    public void close() {
        List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
        all.add(process.toHandle());
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(one -> one.onExit().orTimeout(10, TimeUnit.SECONDS).join());
    }
}
