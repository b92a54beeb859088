package io.understudy.cli.compare;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.compare.LoginRequest.Method;
import io.understudy.cli.compare.LoginRequest.Password;
import io.understudy.cli.freeradius.ConfigLine;
import io.understudy.cluster.document.SavedFile;
import io.understudy.core.config.parse.Checked;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads Access-Requests in radclient's format. Any mistake refuses the whole file. Errors give the
 * line and never quote it, since it may hold a password.
 */
final class RequestsFile {

    static final int MAX_REQUESTS = 10_000;

    private static final int MAX_PASSWORD_BYTES = 128;

    /** With these, a request fits a packet whatever its attributes' headers and encryption add. */
    private static final int MAX_ATTRIBUTES = 50;

    private static final int MAX_VALUE_BYTES = 2_000;

    private static final int ACCT_SESSION_ID = 44;

    /** Lets a repeated comparison get the pool address of the last one, instead of another. */
    private static final Attribute SESSION =
            RadiusRequests.text(ACCT_SESSION_ID, "understudy-compare");

    /** The request number that {@code freeradius -X} prints before each line. */
    private static final Pattern DEBUG_PREFIX = Pattern.compile("\\(\\d+\\)");

    private static final Pattern NAME = Pattern.compile("([\\w./-]+(?::\\d+)?)\\s*[:+]?=(?!=)");
    private static final Pattern QUOTE = Pattern.compile("(?=[\"'])");

    /** What word processors and input methods put in place of quotes, commas and equals signs. */
    private static final Pattern LOOK_ALIKE =
            Pattern.compile("[\\u00a0\\u2018-\\u201f\\u3000\\u3001\\uff01-\\uff5e]");

    /** Would make a request something else than one login at the named servers. */
    private static final Pattern NOT_A_LOGIN =
            Pattern.compile("acct-status-type|eap-message|state|packet-.*");

    private final Console console;
    private final Path file;
    private final List<LoginRequest> requests = new ArrayList<>();
    private final List<Attribute> attributes = new ArrayList<>();
    private Optional<Password> password = Optional.empty();
    private int firstLine;
    private int lineNumber;

    private RequestsFile(Console console, Path file) {
        this.console = console;
        this.file = file;
    }

    static List<LoginRequest> read(Console console, Path file) {
        return new RequestsFile(console, file).read();
    }

    private List<LoginRequest> read() {
        for (String line : text().lines().toList()) {
            lineNumber++;
            if (line.isBlank()) {
                endRequest();
            } else {
                readLine(line);
            }
        }
        endRequest();
        if (requests.isEmpty()) {
            throw console.failure(ExitCode.FAILED, "aaa.compare.empty", file);
        }
        return List.copyOf(requests);
    }

    private String text() {
        try {
            Checked<String> text = SavedFile.text(file);
            if (!text.isGood()) {
                throw new Failure(
                        ExitCode.FAILED,
                        console.messages().text("aaa.compare.not-text", file),
                        "",
                        console.told(text.problems()));
            }
            // Files that were joined have a byte order mark each.
            return text.orThrow().replace("\n\uFEFF", "\n");
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "aaa.compare.unreadable", file, e);
        }
    }

    private void readLine(String text) {
        ConfigLine line = new ConfigLine(console, file.toString(), text);
        line.take(DEBUG_PREFIX);
        for (int item = 1; line.hasMore(); item++) {
            Matcher name = line.take(NAME).orElseThrow(() -> syntaxError(text));
            boolean quoted = line.take(QUOTE).isPresent();
            String value;
            try {
                value = line.value();
            } catch (Failure noValue) {
                throw syntaxError(text);
            }
            if ((!quoted && LOOK_ALIKE.matcher(value).find())
                    || (!line.skip(",") && line.hasMore())) {
                throw syntaxError(text);
            }
            add(name.group(1), value, item);
        }
    }

    private Failure syntaxError(String text) {
        return failure(LOOK_ALIKE.matcher(text).find() ? "look-alike" : "syntax", lineNumber);
    }

    private void add(String name, String value, int item) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.equals("message-authenticator")
                || (lower.equals("packet-type") && value.equalsIgnoreCase("Access-Request"))) {
            return;
        }
        if (NOT_A_LOGIN.matcher(lower).matches()) {
            throw failure("not-a-login", lineNumber);
        }
        // Where requests begin with the name, they need no empty line between them.
        if (lower.equals("user-name") && !attributes.isEmpty() && isName(attributes.get(0))) {
            endRequest();
        }
        firstLine = firstLine == 0 ? lineNumber : firstLine;
        Optional<Method> method = Method.of(name);
        if (method.isEmpty()) {
            attributes.add(attribute(name, value, item));
        } else if (password.isPresent()) {
            throw failure("one-user", firstLine);
        } else if (value.getBytes(StandardCharsets.UTF_8).length > MAX_PASSWORD_BYTES) {
            throw failure("long-password", lineNumber, MAX_PASSWORD_BYTES);
        } else if (method.get() == Method.CHAP && value.matches("0x\\p{XDigit}{34}")) {
            throw failure("captured-chap", lineNumber);
        } else {
            password = Optional.of(new Password(method.get(), value));
        }
    }

    private Attribute attribute(String name, String value, int item) {
        if (Dictionary.named(name.split(":", 2)[0]).isEmpty()) {
            throw failure("unknown", lineNumber, item);
        }
        try {
            return Dictionary.parse(name, value);
        } catch (IllegalArgumentException e) {
            throw failure("value", lineNumber, e.getMessage());
        }
    }

    private static boolean isName(Attribute attribute) {
        return isStandard(attribute, Attribute.USER_NAME);
    }

    private static boolean isStandard(Attribute attribute, int type) {
        return attribute.vendor() == 0 && attribute.type() == type;
    }

    private void endRequest() {
        if (firstLine == 0) {
            return;
        }
        List<Attribute> names = attributes.stream().filter(RequestsFile::isName).toList();
        if (names.size() != 1 || names.get(0).value().length == 0) {
            throw failure("one-user", firstLine);
        }
        if (attributes.size() > MAX_ATTRIBUTES
                || attributes.stream().mapToInt(one -> one.value().length).sum()
                        > MAX_VALUE_BYTES) {
            throw failure("large", firstLine, MAX_ATTRIBUTES, MAX_VALUE_BYTES);
        }
        if (requests.size() == MAX_REQUESTS) {
            throw console.failure(ExitCode.FAILED, "aaa.compare.many", file, MAX_REQUESTS);
        }
        if (attributes.stream().noneMatch(one -> isStandard(one, ACCT_SESSION_ID))) {
            attributes.add(SESSION);
        }
        requests.add(
                new LoginRequest(
                        firstLine, names.get(0).text(), List.copyOf(attributes), password));
        attributes.clear();
        password = Optional.empty();
        firstLine = 0;
    }

    private Failure failure(String key, int line, Object... details) {
        List<Object> arguments = new ArrayList<>(List.of(file + ":" + line));
        arguments.addAll(List.of(details));
        return console.failure(ExitCode.FAILED, "aaa.compare." + key, arguments.toArray());
    }
}
