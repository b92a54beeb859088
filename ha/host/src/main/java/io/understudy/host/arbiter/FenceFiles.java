package io.understudy.host.arbiter;

import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the options file of a fence agent. Errors never quote it, as it holds passwords. */
public final class FenceFiles {
    private static final Pattern OPTION = Pattern.compile("([A-Za-z][\\w-]*)\\s*=\\s*(.*)");
    private static final Set<String> ACTION_KEYS = Set.of("action", "option", "operation");

    /** Keeps the agent's input smaller than a pipe. */
    private static final int MOST_BYTES = 16 * 1024;

    private FenceFiles() {}

    /** Returns the agent with the options that the file has now. */
    public static FenceAgent agent(ArbiterSettings settings) throws PhrasedIOException {
        Optional<String> file = settings.fenceOptionsFile();
        return new FenceAgent(
                settings.fenceAgent().orElseThrow(),
                file.isPresent() ? options(Path.of(file.get())) : Map.of(),
                settings.fenceTimeInForce());
    }

    private static Map<String, String> options(Path file) throws PhrasedIOException {
        Map<String, String> options = new HashMap<>();
        int number = 0;
        for (String line : read(file).lines().map(String::strip).toList()) {
            number++;
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            Matcher option = OPTION.matcher(line);
            if (!option.matches()
                    || ACTION_KEYS.contains(option.group(1).toLowerCase(Locale.ROOT))
                    || options.put(option.group(1), option.group(2)) != null) {
                throw new PhrasedIOException("heard.arbiter.fence-line", file, number);
            }
        }
        return options;
    }

    private static String read(Path file) throws PhrasedIOException {

        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length <= MOST_BYTES) {
                return TextDecoder.lenient(bytes);
            }
        } catch (IOException e) {
            throw new PhrasedIOException("heard.arbiter.fence-file", file);
        }
        throw new PhrasedIOException("heard.arbiter.fence-file", file);
    }
}
