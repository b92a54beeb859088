package io.understudy.cli.copy;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.CopyRunView;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Follows a run. On a terminal a line for each database is kept up to date; elsewhere a line is
 * written when a database comes to another step or another tenth.
 */
final class RunWatch {

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A node that restarts takes its runs up again: it is waited for, but not for ever. */
    private static final long SILENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final Console console;
    private final NodeClient client;
    private final boolean tells;
    private final RunLines lines;
    private final Map<String, String> told = new HashMap<>();
    private int drawn;

    /**
     * @param console where it shows
     * @param client for the node that began the run
     * @param tells whether to show anything
     */
    RunWatch(Console console, NodeClient client, boolean tells) {
        this.console = console;
        this.client = client;
        this.tells = tells;
        this.lines = new RunLines(console);
    }

    /**
     * Returns what the node said last: when the run had ended, or {@code limit} was over.
     *
     * @param begun the run as the node began it
     * @throws Failure if the node does not answer for minutes, or no longer knows the run
     */
    JsonNode follow(JsonNode begun, Duration limit) {
        long began = System.nanoTime();
        long heard = began;
        JsonNode answer = begun;
        CopyRunView run = client.as(answer, CopyRunView.class);
        show(run);
        while (run.state().equals("RUNNING")) {
            long left = limit.toNanos() - (System.nanoTime() - began);
            if (left <= 0) {
                return answer;
            }
            LockSupport.parkNanos(Math.min(left, LOOK_NANOS));
            try {
                answer = client.get(RestPath.ofCopyRun(run.instance(), run.id()));
                heard = System.nanoTime();
            } catch (Failure e) {
                boolean silent = e.exitCode() == ExitCode.UNREACHABLE;
                if (!silent || System.nanoTime() - heard > SILENCE_NANOS) {
                    throw e;
                }
            }
            run = client.as(answer, CopyRunView.class);
            show(run);
        }
        return answer;
    }

    private void show(CopyRunView run) {
        if (!tells) {
            return;
        }
        if (console.terminal()) {
            draw(lines.of(run));
        } else {
            run.parts().stream()
                    .filter(this::isNews)
                    .map(lines::of)
                    .forEach(console.out()::println);
            console.out().flush();
        }
    }

    /** Draws over what was drawn before: the cursor goes up by so many lines. */
    private void draw(List<String> rows) {
        StringBuilder block = new StringBuilder(drawn == 0 ? "" : "\u001b[" + drawn + "A");
        rows.forEach(row -> block.append(row).append("\u001b[K\n"));
        console.out().print(block.append("\u001b[J"));
        console.out().flush();
        drawn = rows.size();
    }

    private boolean isNews(CopyRunView.Part part) {
        String tenth = part.percent() == null ? "" : String.valueOf(part.percent() / 10);
        String now = part.step() + " " + part.state() + " " + tenth;
        return !now.equals(told.put(part.database(), now));
    }
}
