package io.understudy.cli.freeradius;

import io.understudy.cli.Console;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A section, setting or unlang statement of {@code radiusd.conf} and the files that it includes.
 */
final class ConfigNode {

    private static final int MAX_DEPTH = 64;
    private static final Pattern SETTING = Pattern.compile("([\\w.-]+)\\s*:?=\\s*(.*)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^{}]*)}");

    private final Optional<ConfigNode> parent;
    private final String source;
    private final String text;
    private final List<ConfigNode> children = new ArrayList<>(0);

    private ConfigNode(Optional<ConfigNode> parent, String source, String text) {
        this.parent = parent;
        this.source = source;
        this.text = text;
    }

    /** Reads the configuration in a directory, which may be a copy of the one that it names. */
    static ConfigNode read(Console console, Path directory) {
        ConfigNode root = new ConfigNode(Optional.empty(), directory.toString(), "");
        for (String name : List.of("raddbdir", "confdir")) {
            root.add(root.source, name + " = " + directory.toAbsolutePath());
        }
        List<ConfigNode> open = new ArrayList<>(List.of(root));
        ConfigFiles.forEachLine(
                console,
                directory.resolve("radiusd.conf"),
                path -> open.get(open.size() - 1).expand(path),
                line -> parse(line, open));
        if (open.size() > 1) {
            throw new ConfigLine(console, open.get(open.size() - 1).source, "").expected("}");
        }
        return root;
    }

    /** A section that opens and closes on one line is kept as one statement. */
    private static void parse(ConfigLine line, List<ConfigNode> open) {
        while (line.skip("}")) {
            if (open.size() == 1) {
                throw line.expected("NAME {");
            }
            open.remove(open.size() - 1);
        }
        String text = line.rest();
        ConfigNode section = open.get(open.size() - 1);
        if (text.endsWith("{")) {
            if (open.size() == MAX_DEPTH) {
                throw line.expected("}");
            }
            open.add(section.add(line.source(), text.substring(0, text.length() - 1).strip()));
        } else if (!text.isEmpty()) {
            section.add(line.source(), text);
        }
    }

    private ConfigNode add(String childSource, String childText) {
        ConfigNode child = new ConfigNode(Optional.of(this), childSource, childText);
        children.add(child);
        return child;
    }

    /** Returns the file and line. */
    String source() {
        return source;
    }

    /** Returns the statement, or a section's header. It may hold a secret. */
    String text() {
        return text;
    }

    List<ConfigNode> children() {
        return children;
    }

    /** Returns the first word, such as {@code server} or a module's type. */
    String kind() {
        return text.split("[\\s({=]", 2)[0];
    }

    /** Returns a section's second word, or else its first. */
    String name() {
        String[] words = text.split("[\\s{]+", 3);
        return words[Math.min(1, words.length - 1)].replace("\"", "");
    }

    Stream<ConfigNode> sections(String kind) {
        return children.stream()
                .filter(
                        child ->
                                child.kind().equals(kind)
                                        && !SETTING.matcher(child.text).matches());
    }

    /** Returns this node and all below it. */
    Stream<ConfigNode> all() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(ConfigNode::all));
    }

    /** Returns the line that sets a key in this section. */
    Optional<ConfigNode> setting(String key) {
        return children.stream()
                .filter(child -> child.kind().equals(key) && SETTING.matcher(child.text).matches())
                .findFirst();
    }

    /** Returns a setting's value, without quotes and unexpanded. */
    String value() {
        Matcher setting = SETTING.matcher(text);
        return setting.matches() ? setting.group(2).replaceFirst("^([\"'])(.*)\\1$", "$2") : "";
    }

    /** Returns the expanded value of a key in this section; empty text if it is not set. */
    String get(String key) {
        return setting(key).map(line -> expand(line.value())).orElse("");
    }

    /** Replaces references to settings. Unknown ones stay. */
    String expand(String value) {
        return expand(value, 0);
    }

    private String expand(String value, int depth) {
        return depth > 8
                ? value
                : VARIABLE.matcher(value)
                        .replaceAll(
                                found ->
                                        Matcher.quoteReplacement(
                                                resolve(found.group(1), depth)
                                                        .orElse(found.group())));
    }

    private Optional<String> resolve(String reference, int depth) {
        if (reference.startsWith("..")) {
            return parent.flatMap(above -> above.resolve(reference.substring(1), depth));
        }
        if (reference.equals(".:name") || reference.equals(".:instance")) {
            return Optional.of(reference.equals(".:name") ? kind() : name());
        }
        String[] path = reference.replaceFirst("^\\.", "").split("\\.", 2);
        Optional<String> found =
                path.length == 1
                        ? setting(path[0]).map(line -> expand(line.value(), depth + 1))
                        : sections(path[0])
                                .findFirst()
                                .flatMap(section -> section.resolve("." + path[1], depth));
        return reference.startsWith(".")
                ? found
                : found.or(() -> parent.flatMap(above -> above.resolve(reference, depth)));
    }
}
