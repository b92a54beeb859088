package io.understudy.node.service;

import io.understudy.core.service.ServiceEnd;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes the exit of a built-in service that could not open a port. */
final class PortFailure {

    private static final Pattern PORT = Pattern.compile("port ([0-9]{1,5})");

    private PortFailure() {}

    /** Names the port if the service left its number beside its health file. */
    static Phrase describe(Path healthFile) {
        Phrase unnamed = Phrase.of("heard.health-port-unavailable");
        try {
            Matcher port =
                    PORT.matcher(
                            Files.readString(Path.of(healthFile + ServiceEnd.PORT_ERROR_SUFFIX)));
            return port.find() ? Phrase.of("heard.health-port-in-use", port.group(1)) : unnamed;
        } catch (IOException notWritten) {
            return unnamed;
        }
    }
}
