package io.understudy.cli.text;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A new password from whoever runs the command: typed twice without echo, or the first line of
 * standard input. Never an argument, which every user of the host could read.
 */
public final class TypedPassword {

    private static final int MOST_BYTES = 4096;

    private TypedPassword() {}

    /** Returns the password. */
    public static String read(Console console) {
        return readTwice(console, "people.password");
    }

    /** Returns an existing password; {@code prompt} is the key of the question. */
    public static String readOnce(Console console, String prompt) {
        java.io.Console terminal = System.console();
        if (terminal == null) {
            return firstLine(console);
        }
        char[] typed = terminal.readPassword("%s ", console.messages().text(prompt));
        if (typed == null) {
            throw console.failure(ExitCode.USAGE, "people.no-password");
        }
        return new String(typed);
    }

    /** Returns a new secret; {@code prompt} is the key of the first question. */
    public static String readTwice(Console console, String prompt) {
        java.io.Console terminal = System.console();
        if (terminal == null) {
            return firstLine(console);
        }
        char[] once = terminal.readPassword("%s ", console.messages().text(prompt));
        char[] again = terminal.readPassword("%s ", console.messages().text("people.again"));
        if (once == null || !Arrays.equals(once, again)) {
            throw console.failure(ExitCode.USAGE, "people.differ");
        }
        return new String(once);
    }

    private static String firstLine(Console console) {
        try {
            String text = new String(System.in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
            return text.lines()
                    .findFirst()
                    .filter(line -> !line.isEmpty())
                    .orElseThrow(() -> console.failure(ExitCode.USAGE, "people.no-password"));
        } catch (IOException e) {
            throw console.failure(ExitCode.USAGE, "people.no-password");
        }
    }
}
