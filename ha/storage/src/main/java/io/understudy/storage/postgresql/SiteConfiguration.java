package io.understudy.storage.postgresql;

import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.adoption.ServerLayout;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The configuration files of an adopted PostgreSQL, which remain the site's to edit. */
final class SiteConfiguration {

    /** PostgreSQL's own limit. */
    private static final int MAX_DEPTH = 10;

    private static final String VALUE =
            "(?:[ \\t]*=[ \\t]*|[ \\t]+)(?:'((?:[^'\\n]|'')*)'|([^\\s#]+))";
    private static final Pattern INCLUDE =
            Pattern.compile("(?i)\\s*(include|include_if_exists|include_dir)" + VALUE + ".*");

    private final ServerLayout layout;
    private final ConfigurationFiles files;
    private volatile Optional<Content> content = Optional.empty();

    /**
     * The files as they were read last.
     *
     * @param settings with all includes expanded, and the values of ALTER SYSTEM at the end
     * @param sources the files and directories that were read
     */
    record Content(String settings, String clientRules, Path identFile, List<Path> sources) {}

    SiteConfiguration(ServerLayout layout) {
        this.layout = layout;
        this.files = new ConfigurationFiles(layout);
    }

    /** Returns the last value of a setting in the text of a configuration. */
    static Optional<String> value(String text, String name) {
        return Pattern.compile("(?im)^[ \\t]*" + name + VALUE)
                .matcher(text)
                .results()
                .reduce((earlier, later) -> later)
                .map(SiteConfiguration::unquoted);
    }

    private static String unquoted(MatchResult line) {
        int last = line.groupCount();
        return line.group(last) != null
                ? line.group(last)
                : line.group(last - 1).replace("''", "'");
    }

    Path file() {
        return layout.configFile();
    }

    /** Returns the content that was read last. */
    Content content() throws IOException {
        Optional<Content> known = content;
        return known.isPresent() ? known.get() : read();
    }

    /** Reads the files again. */
    Content read() throws IOException {
        List<Path> sources = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        expand(layout.configFile(), 0, text, sources);
        String settings = text.append(alterSystem()).toString();
        Path hba = path(settings, "hba_file", "pg_hba.conf");
        Path ident = path(settings, "ident_file", "pg_ident.conf");
        sources.addAll(List.of(hba, ident));
        Content now = new Content(settings, files.read(hba), ident, List.copyOf(sources));
        content = Optional.of(now);
        return now;
    }

    /** Returns what ALTER SYSTEM has written. */
    String alterSystem() throws IOException {
        Path file = layout.data().resolve("postgresql.auto.conf");
        return Files.exists(file) ? files.read(file) : "";
    }

    private Path path(String settings, String name, String usual) {
        return value(settings, name)
                .map(layout.data()::resolve)
                .orElse(layout.configFile().resolveSibling(usual));
    }

    private void expand(Path file, int depth, StringBuilder text, List<Path> sources)
            throws IOException {
        if (depth > MAX_DEPTH) {
            throw new PhrasedIOException("storage.includes-itself", file);
        }
        sources.add(file);
        for (String line : files.read(file).lines().toList()) {
            Matcher include = INCLUDE.matcher(line);
            if (!include.matches()) {
                text.append(line).append('\n');
                continue;
            }
            Path named = file.resolveSibling(unquoted(include));
            if (include.group(1).equalsIgnoreCase("include_dir")) {
                sources.add(named);
                for (Path one : ConfigurationFiles.in(named, ".conf")) {
                    expand(one, depth + 1, text, sources);
                }
            } else if (include.group(1).equalsIgnoreCase("include") || Files.exists(named)) {
                expand(named, depth + 1, text, sources);
            } else {
                sources.add(named);
            }
        }
    }

    /** Returns a value that changes when one of the files does. */
    Object stamp() {
        return content.map(Content::sources).orElse(List.of()).stream()
                .map(OperatorSettings::stamp)
                .toList();
    }

    /** Writes the files for a new standby. */
    void send(OutputStream out) throws IOException {
        files.send(content().sources(), out);
    }

    /** Replaces this host's files with the primary's. */
    void install(List<ConfigurationFiles.Sent> sent, Path backup) throws IOException {
        files.install(sent, backup);
        content = Optional.empty();
    }
}
