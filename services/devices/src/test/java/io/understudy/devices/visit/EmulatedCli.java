package io.understudy.devices.visit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shell that accepts only the commands of a grammar, each in its own mode. It has a running and a
 * saved configuration, optionally a candidate per session, and a rollback timer.
 */
abstract class EmulatedCli extends EmulatedShell {

    static final String ADDRESS = "(\\d+(?:\\.\\d+){3})";

    enum Mode {
        EXEC,
        CONFIG,
        GROUP
    }

    /** What happens to one command. */
    enum Fault {
        NONE,
        REFUSED,
        /** Accepted and not applied. */
        IGNORED,
        /** Applied, and then the connection breaks. */
        DISCONNECTED
    }

    /** Lines by their heading; those without one under the empty name. */
    static final class Configuration {

        private final Map<String, List<String>> sections = new LinkedHashMap<>();

        /** Parses text in which a line with an indent belongs to the heading above it. */
        Configuration(String text) {
            List<String> lines = text.lines().toList();
            String heading = "";
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i);
                if (line.startsWith(" ")) {
                    in(heading).add(line.substring(1));
                } else if (i + 1 < lines.size() && lines.get(i + 1).startsWith(" ")) {
                    heading = line;
                } else {
                    in("").add(line);
                }
            }
        }

        Configuration copy() {
            Configuration copy = new Configuration("");
            sections.forEach((heading, lines) -> copy.in(heading).addAll(lines));
            return copy;
        }

        List<String> in(String heading) {
            return sections.computeIfAbsent(heading, none -> new ArrayList<>());
        }

        void drop(String heading) {
            sections.remove(heading);
        }

        String text() {
            StringBuilder text = new StringBuilder();
            sections.forEach(
                    (heading, lines) -> {
                        text.append(heading.isEmpty() ? "" : heading + "\n");
                        String indent = heading.isEmpty() ? "" : " ";
                        lines.forEach(line -> text.append(indent).append(line).append('\n'));
                    });
            return text.toString();
        }

        /** Returns every line with its heading, sorted. */
        List<String> sorted() {
            List<String> all = new ArrayList<>();
            sections.forEach((head, lines) -> lines.forEach(line -> all.add(head + " > " + line)));
            return all.stream().sorted().toList();
        }
    }

    /** One login. */
    final class Session implements Terminal {

        Mode mode = Mode.EXEC;
        String heading = "";

        /** Null while commands take effect at once. */
        Configuration candidate;

        private String question = "";
        private Consumer<String> answered;

        Configuration edited() {
            return candidate == null ? running : candidate;
        }

        /** Returns the lines of the current view. */
        List<String> lines() {
            return edited().in(heading);
        }

        String go(Mode next, String nextHeading) {
            mode = next;
            heading = nextHeading;
            lines();
            return "";
        }

        /** Replaces the line that starts with a key, or appends it. */
        String put(String key, String line) {
            for (int i = 0; i < lines().size(); i++) {
                if (startsWith(lines().get(i), key)) {
                    lines().set(i, line);
                    return "";
                }
            }
            lines().add(line);
            return "";
        }

        String remove(String key) {
            lines().removeIf(line -> startsWith(line, key));
            return "";
        }

        boolean isDirty() {
            return candidate != null && !candidate.text().equals(running.text());
        }

        String ask(String text, Consumer<String> then) {
            question = text;
            answered = then;
            return "";
        }

        @Override
        public String prompt() {
            synchronized (EmulatedCli.this) {
                return question.isEmpty() ? promptOf(this) : question;
            }
        }

        @Override
        public void closed() {
            synchronized (EmulatedCli.this) {
                disconnected(this);
            }
        }

        @Override
        public String say(String line) {
            synchronized (EmulatedCli.this) {
                logLine = "";
                if (!question.isEmpty()) {
                    question = "";
                    answered.accept(line);
                    return "";
                }
                return line.isEmpty() ? "" : obey(this, line);
            }
        }
    }

    private record Rule(Mode mode, Pattern syntax, BiFunction<Session, Matcher, String> action) {}

    private final List<Rule> grammar = new ArrayList<>();
    volatile Configuration running;
    volatile Configuration saved;

    /** What the timer restores; null while none runs. */
    volatile Configuration timerBase;

    /** The commands so far, without empty lines and answers to questions. */
    final List<String> commands = new ArrayList<>();

    /** Those of them that the grammar does not have in that mode. */
    final List<String> unknown = new ArrayList<>();

    /** Hears of test logins: user, server. */
    volatile BiConsumer<String, String> radius = (user, server) -> {};

    /** Whether a test login to a server gets no answer. */
    volatile Predicate<String> drops = server -> false;

    volatile Fault fault = Fault.NONE;

    /** The index in {@link #commands} at which the fault happens. */
    volatile int faultAt = -1;

    EmulatedCli(String configuration) {
        running = new Configuration(configuration);
        saved = running.copy();
    }

    abstract String promptOf(Session session);

    abstract String refusal();

    /** Returns the addresses of the login servers, in the order in which they are asked. */
    abstract List<String> servers();

    /** Runs when a connection ends or breaks. */
    void disconnected(Session session) {}

    final void on(Mode mode, String syntax, BiFunction<Session, Matcher, String> action) {
        grammar.add(new Rule(mode, Pattern.compile(syntax), action));
    }

    final String save() {
        saved = running.copy();
        return "";
    }

    final synchronized void expireTimer() {
        if (timerBase != null) {
            running = timerBase;
            timerBase = null;
        }
    }

    /** Returns group 1 of each line below a heading that starts with a match. */
    final synchronized List<String> find(String heading, String pattern) {
        return running.copy().in(heading).stream()
                .map(Pattern.compile(pattern)::matcher)
                .filter(Matcher::lookingAt)
                .map(found -> found.group(1))
                .toList();
    }

    static boolean startsWith(String line, String key) {
        return (line + " ").startsWith(key + " ");
    }

    static String orEmpty(String group) {
        return group == null ? "" : group;
    }

    @Override
    final Terminal login() {
        return new Session();
    }

    private String obey(Session session, String line) {
        Fault now = commands.size() == faultAt ? fault : Fault.NONE;
        commands.add(line);
        String answer =
                switch (now) {
                    case REFUSED -> refusal();
                    case IGNORED -> "";
                    case NONE, DISCONNECTED -> apply(session, line);
                };
        if (now == Fault.DISCONNECTED) {
            disconnected(session);
            Thread.currentThread().setUncaughtExceptionHandler((thread, intended) -> {});
            throw new IllegalStateException("the connection breaks");
        }
        return answer;
    }

    private String apply(Session session, String line) {
        for (Rule rule : grammar) {
            Matcher match = rule.syntax().matcher(line);
            if (rule.mode() == session.mode && match.matches()) {
                return rule.action().apply(session, match);
            }
        }
        unknown.add(line);
        return refusal();
    }
}
