package io.understudy.storage.mariadb;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.adoption.ServerLayout;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The server options in a site's option files.
 *
 * @param values by name with underscores; the last one of a name counts
 * @param includeDirectory the last included directory, whose files are read at every start
 */
public record SiteOptions(
        Map<String, String> values, List<Path> files, Optional<Path> includeDirectory) {

    /** Understudy's own file in {@link #includeDirectory}. */
    static final String OWN_FILE = "zz-understudy.cnf";

    private static final int MAX_DEPTH = 10;
    private static final Pattern INCLUDE = Pattern.compile("!include(dir)?\\s+(.+)");
    private static final Pattern SERVER_GROUP =
            Pattern.compile(
                    "(?i)\\[\\s*(server|client-server|galera|(mysqld|mariadbd?)(-[\\d.]+)?)\\s*].*");
    private static final Pattern OPTION =
            Pattern.compile(
                    "(?:loose[-_])?([\\w-]+)\\s*(?:=\\s*(?:\"([^\"]*)\"|'([^']*)'|([^#]*)))?.*");

    static SiteOptions read(ServerLayout layout) throws IOException {
        Reader reader = new Reader(new ConfigurationFiles(layout));
        reader.read(layout.configFile(), 0);
        return new SiteOptions(
                Map.copyOf(reader.values), List.copyOf(reader.files), reader.directory);
    }

    Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** Returns whether a switch is set; its name alone turns it on. */
    boolean isOn(String name) {
        return get(name).filter(value -> value.matches("(?i)|1|on|true")).isPresent();
    }

    /** Returns whether the site's server wrote a binary log before its adoption. */
    boolean hasBinlog(DatabaseConfiguration.Engine engine) {
        return (engine == DatabaseConfiguration.Engine.MYSQL || get("log_bin").isPresent())
                && !isOn("skip_log_bin")
                && !isOn("disable_log_bin");
    }

    private static final class Reader {
        private final ConfigurationFiles source;
        private final Map<String, String> values = new HashMap<>();
        private final List<Path> files = new ArrayList<>();
        private Optional<Path> directory = Optional.empty();

        Reader(ConfigurationFiles source) {
            this.source = source;
        }

        void read(Path file, int depth) throws IOException {
            if (depth > MAX_DEPTH) {
                throw new PhrasedIOException("storage.includes-itself", file);
            }
            String text = source.read(file);
            files.add(file);
            boolean ofServer = false;
            for (String line : text.lines().map(String::strip).toList()) {
                Matcher include = INCLUDE.matcher(line);
                Matcher option = OPTION.matcher(line);
                if (include.matches()) {
                    include(Path.of(include.group(2)), include.group(1) != null, depth);
                } else if (line.startsWith("[")) {
                    ofServer = SERVER_GROUP.matcher(line).matches();
                } else if (ofServer && option.matches()) {
                    String value =
                            Stream.of(option.group(2), option.group(3), option.group(4))
                                    .filter(Objects::nonNull)
                                    .findFirst()
                                    .orElse("");
                    values.put(option.group(1).replace('-', '_'), value.strip());
                }
            }
        }

        private void include(Path named, boolean isDirectory, int depth) throws IOException {
            for (Path file : isDirectory ? ConfigurationFiles.in(named, ".cnf") : List.of(named)) {
                try {
                    if (!file.endsWith(OWN_FILE)) {
                        read(file, depth + 1);
                    }
                } catch (AccessDeniedException | NoSuchFileException skippedByTheServerToo) {
                    files.remove(file);
                }
            }
            if (isDirectory) {
                directory = Optional.of(named);
            }
        }
    }
}
