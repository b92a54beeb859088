package io.understudy.host.arbiter;

import io.understudy.os.process.ChildPrefix;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs commands that may hang in the kernel. Unlike {@code Spawner} it needs no writable disk,
 * never waits for a killed process, and starts no more while several cannot be killed. Thread safe.
 */
final class BoundedCommands {
    private static final int MOST_STUCK = 8;
    private static final CommandResult TIMED_OUT = new CommandResult(-1, true, "");

    private final Set<ProcessId> killed = ConcurrentHashMap.newKeySet();

    /** Runs a command; the input must fit into a pipe. An interrupt counts as a timeout. */
    CommandResult run(List<String> command, String input, Duration limit) throws IOException {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().retainAll(Set.of("PATH", "HOME", "TZ"));
        return run(command, environment, input, limit);
    }

    /** As above, with exactly this environment. */
    CommandResult run(
            List<String> command, Map<String, String> environment, String input, Duration limit)
            throws IOException {
        killed.removeIf(process -> !process.isAlive());
        if (killed.size() >= MOST_STUCK) {
            return TIMED_OUT;
        }
        List<String> words =
                new ArrayList<>(ChildPrefix.ofHost().words(command.get(0), Optional.empty()));
        words.addAll(command);
        Command bounded = Command.of(words).input(input).whenKilled(this::remember);
        bounded.environment().clear();
        bounded.environment().putAll(environment);
        try {
            CommandResult result = bounded.run(limit);
            return result.timedOut() ? TIMED_OUT : result;
        } catch (InterruptedIOException e) {
            return TIMED_OUT;
        }
    }

    private void remember(ProcessHandle process) {
        ProcessTable.entry(process.pid()).ifPresent(entry -> killed.add(entry.id()));
    }
}
