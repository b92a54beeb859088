package io.understudy.systemtests.lab;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A service that starts and stops in milliseconds and answers with its node's name, so that what a
 * client waits for is the move. Needs perl.
 */
public final class Doorman {

    private static final String SCRIPT = "doorman.pl";

    private Doorman() {}

    /** Puts the script into {@code directory}, which has none yet. */
    public static void moveInto(Path directory) throws IOException {
        try (InputStream text = Doorman.class.getResourceAsStream(SCRIPT)) {
            Files.copy(text, directory.resolve(SCRIPT));
        }
    }

    /** Returns the words that start it from there, at {@code port} of every address. */
    public static List<String> command(Path directory, int port) {
        return List.of("perl", directory.resolve(SCRIPT).toString(), Integer.toString(port));
    }

    /** Returns the words that start it at one address: other clusters may have the same port. */
    public static List<String> command(Path directory, int port, String address) {
        return Stream.concat(command(directory, port).stream(), Stream.of(address)).toList();
    }
}
