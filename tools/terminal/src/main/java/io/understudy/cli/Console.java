package io.understudy.cli;

import io.understudy.cli.text.CommandTexts;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.parse.Problem;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Where the command reads its surroundings and writes: everything that a test replaces.
 *
 * @param out for what was asked for
 * @param err for why it cannot be had
 * @param messages the user's language
 * @param environment the process's environment
 * @param terminal whether {@code out} is a terminal: colours and redrawing make sense
 */
public record Console(
        PrintStream out,
        PrintStream err,
        CommandTexts messages,
        Map<String, String> environment,
        boolean terminal) {

    /** Refuses nulls; copies the environment. */
    public Console {
        Objects.requireNonNull(out, "out");
        Objects.requireNonNull(err, "err");
        Objects.requireNonNull(messages, "messages");
        environment = Map.copyOf(environment);
    }

    /** Writes a text of the bundle as a line. */
    public void say(String key, Object... arguments) {
        out.println(messages.text(key, arguments));
        out.flush();
    }

    /**
     * Returns a failure whose two lines are {@code KEY} and {@code KEY.next} of the bundle.
     *
     * @param arguments for both; an exception among them stands for what the matter is
     */
    public Failure failure(int exitCode, String key, Object... arguments) {
        Object[] said = Arrays.stream(arguments).map(this::said).toArray();
        return new Failure(exitCode, messages.text(key, said), messages.text(key + ".next", said));
    }

    /** An exception is told by what the matter is, in the user's language. */
    private Object said(Object argument) {
        if (!(argument instanceof Throwable thrown) || thrown instanceof Failure) {
            return argument;
        }
        return Trouble.describe(thrown).in(messages.locale());
    }

    /** Returns what is wrong with a file, a line each, in the user's language. */
    public List<String> told(List<Problem> problems) {
        return problems.stream().map(problem -> problem.in(messages.locale())).toList();
    }

    /** Writes a failure: cause, details, next step. */
    public void show(Failure failure) {
        err.println(messages.text("failure.cause", failure.getMessage()));
        failure.details().forEach(line -> err.println("  " + line));
        if (!failure.next().isEmpty()) {
            err.println(messages.text("failure.next", failure.next()));
        }
        err.flush();
    }
}
