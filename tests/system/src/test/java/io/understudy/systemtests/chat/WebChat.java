package io.understudy.systemtests.chat;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.presence.bench.ChatSite;
import io.understudy.systemtests.Await;
import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A user of the web client, in a browser of their own. */
public final class WebChat implements AutoCloseable {

    private static final String INPUT = "converse-chat .chat-textarea";

    private final Browser browser;

    /** Opens the client at a URL. The profile is a new directory. */
    public WebChat(Path profile, URI url) throws IOException, InterruptedException {
        browser = new Browser(Browser.program().orElseThrow(), Files.createDirectory(profile), url);
    }

    public void logIn(String user) {
        browser.size(1440, 900);
        browser.value(
                "document.querySelectorAll('#converse-login [name=jid], #converse-login [type=password]').forEach((one) => { one.value = ''; })");
        type("#converse-login [name=jid]", user);
        type("#converse-login [type=password]", ChatSite.PASSWORD);
        browser.press(Browser.Key.ENTER);
    }

    /** Logs out, and waits until the browser has forgotten the login and the messages. */
    public void logOut() {
        browser.until("!document.querySelector('.toggle-omemo')");
        browser.value(
                "void customElements.get('converse-profile-modal').prototype.logOut.call({ close() {} })");
        browser.click(".modal.show [type=submit]");
        browser.until("document.querySelector('#converse-login')");
        browser.until("!/hello|scram/.test(JSON.stringify([localStorage, sessionStorage]))");
    }

    /** Opens the chat with somebody from the contact list. */
    public void open(String contact) {
        browser.click(
                ".roster-group .open-chat[data-jid='" + contact + "@" + ChatSite.DOMAIN + "']");
    }

    /** Sends a text. While the client reconnects, it refuses with a dialog and keeps the text. */
    public void send(String text) {
        type(INPUT, text);
        Await.until("the client takes the text", Duration.ofMinutes(2), this::submit);
    }

    private boolean submit() {
        String taken = "document.querySelector('" + INPUT + "')?.value === ''";
        type(INPUT, "");
        browser.press(Browser.Key.ENTER);
        browser.until(taken + " || document.querySelector('.modal.show')");
        if (browser.value(taken).asBoolean()) {
            return true;
        }
        Await.pass(Duration.ofSeconds(8));
        browser.click(".modal.show [data-bs-dismiss]");
        browser.until("!document.querySelector('.modal-backdrop')");
        return false;
    }

    /** Returns the texts that the open chat shows. */
    public List<String> texts() {
        return browser.value(
                        "[...document.querySelectorAll('converse-chat .chat-msg__text')].map((one) => one.textContent.trim())")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Saves screenshots at both widths. */
    public void savePictures() throws IOException {
        for (int width : List.of(400, 1440)) {
            browser.size(width, 900);
            browser.picture(Path.of("target/pictures/web-chat-" + width + ".png"));
        }
    }

    private void type(String selector, String text) {
        String input = "document.querySelector('" + selector + ":enabled')";
        browser.until(input);
        browser.value(input + ".focus()");
        browser.type(text);
    }

    @Override
    public void close() {
        browser.close();
    }

    public void awaitRefusal(String text) {
        browser.until(
                "document.querySelector('#converse-login')?.innerText.includes('" + text + "')");
    }
}
