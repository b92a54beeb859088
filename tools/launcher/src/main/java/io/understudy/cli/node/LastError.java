package io.understudy.cli.node;

import io.understudy.cli.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the last error that a server process wrote to its logs, ignoring earlier processes. */
final class LastError {

    private static final System.Logger LOG = System.getLogger(LastError.class.getName());
    private static final int MAX_BYTES = 256 * 1024;
    private static final int MAX_LINE_LENGTH = 500;
    private static final int FIRST_SIGNAL_STATUS = 128;

    /** The first line of a log record, which starts with its date. */
    private static final Pattern RECORD = Pattern.compile("\\[?\\d{4}-\\d\\d-\\d\\dT.*");

    private static final Pattern SEVERE = Pattern.compile(".{0,80}\\b(SEVERE|ERROR)\\b.*");

    /** The JVM gives the reason on the next line. */
    private static final Pattern JVM_INIT = Pattern.compile("(during initialization of VM)\\R");

    /** An exception, one of its causes, or a message of the JVM. */
    private static final Pattern ERROR =
            Pattern.compile(
                    "(Caused by: |Exception in thread |Error(?!: Could not create|: A fatal)\\b"
                            + "|Unrecognized |Terminating due to "
                            + "|[\\w.$]+(Exception|Error)\\b|# .*(fatal error|insufficient memory)).*");

    private final List<Path> logs;
    private final Map<Path, Long> sizes = new HashMap<>();

    /**
     * @param logs in the order in which they are searched; they need not exist
     */
    LastError(Path... logs) {
        this.logs = List.of(logs);
    }

    /** Marks the current end of the logs. Call it before each start of the process. */
    void mark() {
        logs.forEach(log -> sizes.put(log, log.toFile().length()));
    }

    /**
     * Prints the last error since the mark and the file that holds it. If the process failed
     * without a recognisable error, prints the last line of the first log instead.
     */
    void show(String member, int status, Console console) {
        for (Path log : logs) {
            Optional<String> error = in(writtenSinceMark(log));
            if (error.isPresent()) {
                console.say("node.last-error", member, log, printable(error.get()));
                return;
            }
        }
        if (status > 0 && status < FIRST_SIGNAL_STATUS) {
            Path log = logs.get(0);
            writtenSinceMark(log)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .reduce((earlier, later) -> later)
                    .ifPresent(
                            line -> console.say("node.last-error", member, log, printable(line)));
        }
    }

    private static String printable(String line) {
        return line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH))
                .replaceAll("\\p{Cntrl}", " ");
    }

    /** Returns the last error line. Stack traces of warnings do not count. */
    static Optional<String> in(String text) {
        Optional<String> last = Optional.empty();
        boolean inWarning = false;
        for (String line : JVM_INIT.matcher(text).replaceAll("$1: ").lines().toList()) {
            boolean isError;
            if (RECORD.matcher(line).matches()) {
                isError = SEVERE.matcher(line).matches();
                inWarning = !isError;
            } else {
                inWarning &= !line.startsWith("Exception in thread ");
                isError = !inWarning && ERROR.matcher(line).matches();
            }
            if (isError) {
                last = Optional.of(line);
            }
        }
        return last;
    }

    private String writtenSinceMark(Path log) {
        long size = log.toFile().length();
        long mark = sizes.getOrDefault(log, 0L);
        // A file that has shrunk was rotated.
        long from = Math.max(size < mark ? 0 : mark, size - MAX_BYTES);
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(from);
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} cannot be read: {1}", log, e);
            return "";
        }
    }
}
