package io.understudy.core.service;

import io.understudy.text.Phrase;
import java.util.Optional;

/**
 * The end of a service's process.
 *
 * @param service whose process it was, where the sentence names it
 * @param status its exit status; 128 + signal if it was killed
 */
public record ServiceEnd(Optional<String> service, int status) {

    /** The status with which a built-in service tells its node that it cannot open a port. */
    public static final int PORT_UNAVAILABLE = 98;

    /** After the name of its health file, the file in which it leaves that error. */
    public static final String PORT_ERROR_SUFFIX = ".port-error";

    private static final int SIGNALS = 128;

    /** Returns what a node says of a process that ended with {@code status}. */
    public static Phrase said(int status) {
        return Phrase.of("heard.exit", status);
    }

    /** Returns the end that a message reports, if it does. */
    public static Optional<ServiceEnd> in(Phrase message) {
        Optional<String> service = serviceIn(message);
        return message.find("heard.exit")
                .map(exit -> exit.values().get(0).toString())
                .filter(status -> status.matches("[0-9]{1,3}"))
                .map(status -> new ServiceEnd(service, Integer.parseInt(status)));
    }

    /** Returns the service that a message is about, if it names one. */
    public static Optional<String> serviceIn(Phrase message) {
        return message.find("heard.service").map(named -> named.values().get(0).toString());
    }

    /** Returns the number of the signal that ended it, if one did. */
    public Optional<Integer> signal() {
        return status > SIGNALS ? Optional.of(status - SIGNALS) : Optional.empty();
    }
}
