package io.understudy.cli.keepalived;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Finds the files of an {@code include} as glob(3) does, with brace expressions. */
final class Glob {

    private static final int MAX_PATHS = 10_000;
    private static final Pattern INNERMOST_BRACES = Pattern.compile("\\{([^{}]*)}");
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[]");

    private final String source;
    private int paths;

    private Glob(String source) {
        this.source = source;
    }

    /** Returns the regular files that match, each once. */
    static List<Path> files(Path directory, String pattern, String source) throws IOException {
        try {
            return new Glob(source).expand(directory, pattern).stream().distinct().toList();
        } catch (PatternSyntaxException e) {
            throw new ConfigException("value", source, "include");
        }
    }

    private List<Path> expand(Path directory, String pattern) throws IOException {
        count();
        Matcher braces = INNERMOST_BRACES.matcher(pattern);
        if (!braces.find()) {
            return match(pattern.startsWith("/") ? Path.of("/") : directory, pattern);
        }
        String before = pattern.substring(0, braces.start());
        String after = pattern.substring(braces.end());
        List<Path> files = new ArrayList<>();
        for (String choice : braces.group(1).split(",", -1)) {
            files.addAll(expand(directory, before + choice + after));
        }
        return files;
    }

    private List<Path> match(Path start, String pattern) throws IOException {
        List<Path> found = List.of(start);
        for (String name : pattern.split("/", -1)) {
            List<Path> next = new ArrayList<>();
            for (Path parent : found) {
                if (!WILDCARD.matcher(name).find()) {
                    next.add(parent.resolve(name));
                } else if (Files.isDirectory(parent)) {
                    next.addAll(list(parent, name));
                }
            }
            found = next;
        }
        return found.stream().filter(Files::isRegularFile).sorted().toList();
    }

    private List<Path> list(Path directory, String name) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, name)) {
            for (Path entry : entries) {
                count();
                if (name.startsWith(".") || !entry.getFileName().toString().startsWith(".")) {
                    found.add(entry);
                }
            }
        }
        return found;
    }

    private void count() {
        if (++paths > MAX_PATHS) {
            throw new ConfigException("large", source);
        }
    }
}
