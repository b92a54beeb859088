package io.understudy.cli.setup;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.core.config.parse.Lookalikes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Asks one thing after the other, says why, and checks each answer at once. {@code ^} goes back a
 * step. What was given as an option is not asked.
 */
final class Interview {

    private static final String BACK = "^";

    private final Console console;
    private final BufferedReader answers;

    /**
     * @param answers typed by a person; empty to take what is usual
     */
    Interview(Console console, Optional<InputStream> answers) {
        this.console = console;
        this.answers =
                answers.map(in -> new BufferedReader(new InputStreamReader(in, charset())))
                        .orElse(null);
    }

    private static Charset charset() {
        return Charset.forName(System.getProperty("native.encoding", "UTF-8"));
    }

    /**
     * A thing to know.
     *
     * @param name of its option, without dashes; its texts are {@code setup.ask.NAME} and {@code
     *     setup.why.NAME}
     * @param usual taken for an empty answer, by what is known so far; empty: one is needed
     * @param problem says what is wrong with an answer, by what is known so far
     * @param applies whether to ask it; if not, the usual answer is taken
     */
    record Question(
            String name,
            Function<Map<String, String>, Optional<String>> usual,
            BiFunction<Map<String, String>, String, Optional<String>> problem,
            Predicate<Map<String, String>> applies) {

        /** A question that is always asked. */
        Question(
                String name,
                Function<Map<String, String>, Optional<String>> usual,
                BiFunction<Map<String, String>, String, Optional<String>> problem) {
            this(name, usual, problem, known -> true);
        }
    }

    /**
     * Returns all answers by the names of their questions.
     *
     * @param given as options; null where there is none
     * @throws Failure with everything that is missing or wrong, where nobody can be asked
     */
    Map<String, String> ask(List<Question> questions, Map<String, String> given) {
        Map<String, String> known = new LinkedHashMap<>();
        List<String> wrong = new ArrayList<>();
        Deque<Integer> asked = new ArrayDeque<>();
        int next = 0;
        while (next < questions.size()) {
            Question question = questions.get(next);
            Optional<String> usual = question.usual().apply(known);
            String option = given.get(question.name());
            if (option != null || answers == null || !question.applies().test(known)) {
                String answer = option != null ? option : usual.orElse(null);
                problem(question, known, answer)
                        .ifPresent(why -> wrong.add("--" + question.name() + ": " + why));
                known.put(question.name(), answer == null ? "" : answer);
                next++;
                continue;
            }
            String answer = typed(question, known, usual);
            if (answer.equals(BACK)) {
                next = asked.isEmpty() ? next : asked.pop();
            } else {
                known.put(question.name(), answer);
                asked.push(next++);
            }
        }
        if (!wrong.isEmpty()) {
            throw new Failure(
                    ExitCode.USAGE,
                    console.messages().text("setup.wrong"),
                    console.messages().text("setup.wrong.next"),
                    wrong);
        }
        return known;
    }

    private String typed(Question question, Map<String, String> known, Optional<String> usual) {
        console.say("setup.why." + question.name());
        while (true) {
            String prompt = console.messages().text("setup.ask." + question.name());
            String offered = usual.filter(u -> !u.isEmpty()).map(u -> " [" + u + "]").orElse("");
            String line = line(prompt + offered + ": ");
            if (line.equals(BACK)) {
                return BACK;
            }
            String answer = line.isEmpty() ? usual.orElse(null) : line;
            Optional<String> problem = problem(question, known, answer);
            if (problem.isEmpty()) {
                return answer;
            }
            console.out().println("  " + problem.get());
        }
    }

    private Optional<String> problem(Question question, Map<String, String> known, String answer) {
        return answer == null
                ? Optional.of(console.messages().text("setup.needed"))
                : question.problem().apply(known, answer);
    }

    /** Returns whether a person answers. */
    boolean asks() {
        return answers != null;
    }

    /** Returns whether a person agrees; yes where nobody is asked. */
    boolean agrees(String key) {
        if (answers == null) {
            return true;
        }
        String yes = console.messages().text("setup.yes");
        String line = line(console.messages().text(key) + " [" + yes + "]: ");
        return List.of("", "y", "yes", yes).contains(line.toLowerCase(Locale.ROOT));
    }

    private String line(String prompt) {
        console.out().print(prompt);
        console.out().flush();
        try {
            String line = answers.readLine();
            if (line == null) {
                throw console.failure(ExitCode.USAGE, "setup.no-answer");
            }
            return Lookalikes.strip(Lookalikes.plain(line));
        } catch (IOException e) {
            throw console.failure(ExitCode.USAGE, "setup.no-answer");
        }
    }
}
