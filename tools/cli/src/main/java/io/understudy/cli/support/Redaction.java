package io.understudy.cli.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Texts without what only this site may know: the secrets that its files hold, wherever they show
 * up, and whatever looks like a password, a token or a private key.
 */
final class Redaction {

    private static final String REMOVED = "(removed)";

    private static final int DEEPEST = 4;
    private static final long LONGEST_SECRET = 8192;
    private static final int SHORTEST_SECRET = 6;
    private static final Pattern SECRET_FILE =
            Pattern.compile("(?i).*(secret|token|pass|key|credential).*");

    private static final Pattern PRIVATE_KEY =
            Pattern.compile(
                    "-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*PRIVATE KEY-----|\\z)",
                    Pattern.DOTALL);

    private static final String NAME =
            "(?:pass(?:word|wd|phrase)?|pwd|secret|token|credentials?"
                    + "|(?:api|access|private|secret)[-_]?key)";

    /** JSON that is itself a text in JSON has a backslash before each quotation mark. */
    private static final Pattern NAMED =
            Pattern.compile(
                    "(?i)("
                            + NAME
                            + "\\\\?[\"']?[ \\t]*[:=][ \\t]*)"
                            + "(\\\\\"[^\"\\\\\\n]*+"
                            + "|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?"
                            + "|'[^'\\n]*+'?"
                            + "|(?:[^\\s\"',;}&\\\\]++|\\\\(?![\"']))++)");

    private static final Pattern OPTION =
            Pattern.compile(
                    "(?i)(-"
                            + NAME
                            + "\\\\?[\"']?(?:[ \\t]*,\\s*|\\s+)(?:-\\s+)?\\\\?[\"']?)"
                            + "(?:[^\\s\"',\\\\]++|\\\\(?![\"']))++");
    private static final Pattern BEARER =
            Pattern.compile("(?i)\\b((?:bearer|basic)[ \\t]+)[a-z0-9._~+/=-]{8,}");
    private static final Pattern IN_URL = Pattern.compile("(://[^/\\s:@]*:)[^/\\s]+(?=@)");

    /** The values under these keys of a group file are the operator's own, under any name. */
    private static final Set<String> HIDDEN = Set.of("environment", "parameters");

    private final List<String> known = new ArrayList<>();

    /**
     * @param directories where files with secrets are looked for, by their names
     */
    Redaction(Collection<Path> directories) throws IOException {
        for (Path directory : directories) {
            Files.walkFileTree(directory, Set.of(), DEEPEST, new Search());
        }
        // Of one that begins with another the rest would stay.
        known.sort(Comparator.comparingInt(String::length).reversed());
    }

    /** A file that this user cannot read is passed over: they could send it to nobody. */
    private final class Search extends SimpleFileVisitor<Path> {

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
            if (attributes.isRegularFile()
                    && attributes.size() <= LONGEST_SECRET
                    && SECRET_FILE.matcher(file.getFileName().toString()).matches()
                    && Files.isReadable(file)) {
                new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                        .lines()
                        .map(String::strip)
                        .filter(line -> line.length() >= SHORTEST_SECRET)
                        .forEach(known::add);
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, IOException unreadable) {
            return FileVisitResult.CONTINUE;
        }
    }

    /** Returns {@code text} without secrets. */
    String of(String text) {
        String clean = PRIVATE_KEY.matcher(text).replaceAll(REMOVED);
        for (String secret : known) {
            clean = clean.replace(secret, REMOVED);
        }
        clean =
                NAMED.matcher(clean)
                        .replaceAll(
                                found -> Matcher.quoteReplacement(found.group(1) + like(found)));
        clean = OPTION.matcher(clean).replaceAll("$1" + REMOVED);
        clean = BEARER.matcher(clean).replaceAll("$1" + REMOVED);
        return IN_URL.matcher(clean).replaceAll("$1" + REMOVED);
    }

    /** In quotes where the value was: JSON stays JSON. */
    private static String like(MatchResult found) {
        String value = found.group(2);
        if (value.startsWith("\\\"")) {
            return "\\\"" + REMOVED;
        }
        char first = value.charAt(0);
        return first == '"' || first == '\'' ? first + REMOVED + first : REMOVED;
    }

    /** Returns the tree of a group file without the values that only services understand. */
    static Object tree(Object part) {
        if (part instanceof List<?> list) {
            return list.stream().map(Redaction::tree).toList();
        }
        if (!(part instanceof Map<?, ?> map)) {
            return part;
        }
        Map<String, Object> clean = new LinkedHashMap<>();
        map.forEach(
                (key, value) ->
                        clean.put(
                                String.valueOf(key),
                                HIDDEN.contains(String.valueOf(key))
                                        ? hidden(value)
                                        : tree(value)));
        return clean;
    }

    private static Object hidden(Object value) {
        if (!(value instanceof Map<?, ?> map)) {
            return REMOVED;
        }
        Map<String, Object> names = new LinkedHashMap<>();
        map.keySet().forEach(name -> names.put(String.valueOf(name), REMOVED));
        return names;
    }
}
