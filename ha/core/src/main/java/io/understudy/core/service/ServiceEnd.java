package io.understudy.core.service;

import io.understudy.text.Phrase;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The end of a service's process. Nodes tell one another what failed in sentences, and people read
 * of it in their own language: so this one is written here, and read here.
 *
 * @param service whose process it was, where the sentence names it
 * @param status its exit status; 128 + signal if it was killed
 */
public record ServiceEnd(Optional<String> service, int status) {

    /** The status with which a built-in service tells its node that it cannot open a port. */
    public static final int PORT_UNAVAILABLE = 98;

    private static final int SIGNALS = 128;
    private static final String SAID = "its process ended with status ";
    private static final Pattern SENTENCE =
            Pattern.compile("(?:service '([^']{1,200})': )?" + SAID + "(\\d{1,3})\\b");

    /** Returns what a node says of a process that ended with {@code status}. */
    public static String said(int status) {
        return Phrase.of("heard.exit", status).toString();
    }

    /** Returns the end that {@code sentence} tells of, if it does. */
    public static Optional<ServiceEnd> in(String sentence) {
        Matcher found = SENTENCE.matcher(sentence);
        return found.find()
                ? Optional.of(
                        new ServiceEnd(
                                Optional.ofNullable(found.group(1)),
                                Integer.parseInt(found.group(2))))
                : Optional.empty();
    }

    /** Returns the number of the signal that ended it, if one did. */
    public Optional<Integer> signal() {
        return status > SIGNALS ? Optional.of(status - SIGNALS) : Optional.empty();
    }
}
