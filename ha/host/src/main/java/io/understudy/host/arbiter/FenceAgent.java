package io.understudy.host.arbiter;

import io.understudy.os.process.CommandResult;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A fence agent with the options that address the other node. Options go to its standard input,
 * never on its command line. Every call blocks within a limit.
 */
public final class FenceAgent {
    private static final Duration LEAST_LIMIT = Duration.ofSeconds(60);
    private static final int STATUS_OFF = 2;
    private static final Pattern SECRET = Pattern.compile("(?i)pass|secret|token|key|community");
    private static final List<String> DIRECTORIES =
            List.of("/usr/sbin", "/usr/local/sbin", "/sbin", "/usr/bin", "/usr/local/bin");
    private static final BoundedCommands COMMANDS = new BoundedCommands();

    private final String name;
    private final Map<String, String> options;
    private final Duration fenceTime;
    private final Duration limit;

    /**
     * Takes the agent's name or path, and options without {@code action}.
     *
     * @param fenceTime how long the timers allow for powering the target off
     */
    public FenceAgent(String name, Map<String, String> options, Duration fenceTime) {
        this(
                name,
                options,
                fenceTime,
                Collections.max(List.of(LEAST_LIMIT, fenceTime.multipliedBy(2))));
    }

    FenceAgent(String name, Map<String, String> options, Duration fenceTime, Duration limit) {
        this.fenceTime = fenceTime;
        this.name = name;
        this.options = new TreeMap<>(options);
        this.limit = limit;
    }

    /** Returns the agent's name or path. */
    public String name() {
        return name;
    }

    Duration fenceTime() {
        return fenceTime;
    }

    /** Identifies agent and target. Secrets are left out, so a new password changes nothing. */
    public String fingerprint() {
        Map<String, String> target = new TreeMap<>(options);
        target.keySet().removeIf(SECRET.asPredicate());
        return UUID.nameUUIDFromBytes((name + target).getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns whether the agent reports the target as powered on. */
    public boolean isOn() throws PhrasedIOException {
        CommandResult result = run("status");
        if (result.status() != 0 && result.status() != STATUS_OFF) {
            throw failed("status", result);
        }
        return result.status() == 0;
    }

    /** Checks that the agent reports a target that is known to run as powered on. */
    public void requireOn() throws PhrasedIOException {
        if (!isOn()) {
            throw new PhrasedIOException("heard.arbiter.fence-wrong", name);
        }
    }

    /** Powers the target on or off, and verifies the result with a status call. */
    public void power(boolean on) throws PhrasedIOException {
        String action = on ? "on" : "off";
        CommandResult result = run(action);
        if (!result.succeeded()) {
            throw failed(action, result);
        }
        if (isOn() != on) {
            throw new PhrasedIOException("heard.arbiter.fence-no-effect", name, action);
        }
    }

    private CommandResult run(String action) throws PhrasedIOException {
        Path program =
                DIRECTORIES.stream()
                        .map(directory -> Path.of(directory).resolve(name))
                        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                        .findFirst()
                        .orElseThrow(
                                () -> new PhrasedIOException("heard.arbiter.fence-missing", name));
        // The action goes first: an agent whose input is cut short would otherwise reboot.
        StringBuilder input = new StringBuilder("action=" + action + "\n");
        options.forEach((key, value) -> input.append(key).append('=').append(value).append('\n'));
        try {
            return COMMANDS.run(List.of(program.toString()), input.toString(), limit);
        } catch (IOException e) {
            throw new PhrasedIOException("heard.arbiter.fence-failed", name, action, e);
        }
    }

    private PhrasedIOException failed(String action, CommandResult result) {
        if (result.timedOut()) {
            return new PhrasedIOException(
                    "heard.arbiter.fence-hangs", name, action, limit.toSeconds());
        }
        String cause =
                result.output()
                        .lines()
                        .filter(line -> line.contains("ERROR"))
                        .findFirst()
                        .orElse(result.lastLine());
        for (var option : options.entrySet()) {
            String value = option.getValue().replaceAll("^\"|\"$", "");
            if (SECRET.matcher(option.getKey()).find() && !value.isEmpty()) {
                cause = cause.replace(value, "***");
            }
        }
        // Without the agent's timestamp, a repeated failure is the same problem.
        cause = cause.replaceFirst("^.*ERROR:\\s*", "");
        return new PhrasedIOException(
                "heard.arbiter.fence-failed",
                name,
                action,
                cause.isBlank() ? result.status() : cause);
    }
}
