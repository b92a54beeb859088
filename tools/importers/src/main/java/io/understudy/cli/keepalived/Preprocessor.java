package io.understudy.cli.keepalived;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Evaluates conditions ({@code @ID}), parameters ({@code $NAME}), {@code ~SEQ} and {@code ~LST}.
 */
final class Preprocessor {

    /** Bounds the work, whatever the includes and macros multiply to. */
    private static final int MAX_CHARACTERS = 16 << 20;

    private static final int MAX_EXPANDED_LINE = 64 << 10;
    private static final int MAX_DEPTH = 64;
    private static final String NAME = "[A-Za-z_]\\w*";
    private static final Pattern CONDITION = Pattern.compile("(?s)@(\\^?)(\\S+)\\s*(.*)");
    private static final Pattern DEFINITION = Pattern.compile("(?s)\\$(" + NAME + ")=(.*)");
    private static final Pattern LOOP = Pattern.compile("(?s)~(SEQx?|LST)\\(([^)]*)\\)\\s*(.*)");
    private static final Pattern REFERENCE =
            Pattern.compile("\\$\\{(" + NAME + ")}|\\$(" + NAME + ")(?=\\s|$)");

    private final String configId;
    private final ConfigParser parser;
    private final Report report;
    private final Map<String, String> parameters = new HashMap<>();
    private final StringBuilder continued = new StringBuilder();
    private int characters;

    Preprocessor(String configId, ConfigParser parser, Report report) {
        this.configId = configId;
        this.parser = parser;
        this.report = report;
        parameters.putAll(Map.of("_INSTANCE", configId, "_HASH", "#", "_BANG", "!"));
    }

    /** Processes a line without its comment, from a file in {@code directory}. */
    void accept(String source, String line, Path directory) {
        if (line.endsWith("\\") && (!continued.isEmpty() || line.matches("[$@].*=.*"))) {
            continued.append(line, 0, line.length() - 1).append('\n');
            return;
        }
        String whole = continued + line;
        continued.setLength(0);
        parameters.put("_PWD", directory.toString());
        process(source, whole, 0);
    }

    /** Counts text against the limit. */
    void charge(String source, String text) {
        characters += text.length() + 16;
        if (characters > MAX_CHARACTERS || text.length() > MAX_EXPANDED_LINE) {
            throw new ConfigException("large", source);
        }
    }

    private void process(String source, String line, int depth) {
        charge(source, line);
        if (depth > MAX_DEPTH) {
            throw new ConfigException("loop", source);
        }
        Matcher condition = CONDITION.matcher(line);
        Matcher definition = DEFINITION.matcher(line);
        Matcher loop = LOOP.matcher(line);
        if (condition.matches()) {
            report.condition(source, condition.group(2));
            if (condition.group(2).equals(configId) == condition.group(1).isEmpty()) {
                process(source, condition.group(3), depth + 1);
            }
        } else if (definition.matches()) {
            parameters.put(definition.group(1), definition.group(2).strip());
        } else if (loop.matches()) {
            String arguments = substitute(source, loop.group(2));
            for (Map<String, String> values : Loops.values(loop.group(1), arguments, source)) {
                parameters.putAll(values);
                process(source, loop.group(3), depth + 1);
            }
        } else {
            expand(source, line, depth);
        }
    }

    /** Replaces one level only: the lines of a value may define what its later lines use. */
    private void expand(String source, String line, int depth) {
        String expanded = substitute(source, line);
        if (expanded.equals(line)) {
            parser.accept(source, line);
            return;
        }
        for (String part : List.of(expanded.split("\n", -1))) {
            process(source, part.strip(), depth + 1);
        }
    }

    private String substitute(String source, String line) {
        return REFERENCE
                .matcher(line)
                .replaceAll(
                        found -> {
                            String name = found.group(found.group(1) == null ? 2 : 1);
                            String value = parameters.getOrDefault(name, found.group());
                            charge(source, value);
                            return Matcher.quoteReplacement(value);
                        });
    }
}
