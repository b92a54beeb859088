package io.understudy.devices.template;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The {@code session} key of a template: behaviour that only some shells have. {@code
 * docs/reference/device-templates.md} explains each key.
 *
 * @param candidate null if commands take effect at once
 * @param test null if the answer to a test login precedes the prompt and uses common words
 * @param rewrite null if the configuration is parsed as it is printed
 */
public record SessionRules(Candidate candidate, TestResult test, List<Rewrite> rewrite) {

    /** The rules of a template without the key. */
    public static final SessionRules NONE = new SessionRules(null, null, null);

    /** Returns the commands for a device that collects changes until they are committed. */
    public Optional<Candidate> twoStage() {
        return Optional.ofNullable(candidate);
    }

    /** Returns how the result of a test login is recognised. */
    public Optional<TestResult> testResult() {
        return Optional.ofNullable(test);
    }

    /** Returns a printed configuration in the form that the template's patterns describe. */
    public ConfigurationText parse(String printed) {
        String text = printed;
        for (Rewrite rule : TemplateFile.orNone(rewrite)) {
            text =
                    text.lines()
                            .map(line -> rule.line().matcher(line).replaceFirst(rule.to()))
                            .collect(Collectors.joining("\n"));
        }
        return new ConfigurationText(text);
    }

    /** Replaces the first match in each line; {@code $1} is the pattern's first group. */
    public record Rewrite(Pattern line, String to) {

        public Rewrite {
            if (line == null || to == null) {
                throw new IllegalArgumentException("rewrite needs line and to");
            }
        }
    }

    /**
     * Commands for a candidate configuration.
     *
     * @param commit activates it until a timer of {@code {minutes}} or {@code {seconds}} expires
     * @param abort restores the configuration from before that commit
     * @param discard drops uncommitted changes and leaves configuration mode
     */
    public record Candidate(List<String> commit, List<String> abort, List<String> discard) {

        public Candidate {
            if (commit == null || abort == null || discard == null) {
                throw new IllegalArgumentException("candidate needs commit, abort and discard");
            }
        }

        /** Returns the commands of a commit under this timer. */
        public List<String> commit(Duration timer) {
            return Placeholders.fill(
                    commit,
                    Map.of(
                            "minutes", String.valueOf(timer.toMinutes()),
                            "seconds", String.valueOf(timer.toSeconds())));
        }
    }

    /**
     * Patterns of the line that reports a test login, before or after the next prompt.
     *
     * @param line any result
     * @param unanswered a result that shows no valid answer from a server
     */
    public record TestResult(Pattern line, Pattern unanswered) {

        public TestResult {
            if (line == null || unanswered == null) {
                throw new IllegalArgumentException("test needs line and unanswered");
            }
        }
    }
}
