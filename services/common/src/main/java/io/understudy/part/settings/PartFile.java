package io.understudy.part.settings;

import io.understudy.part.store.PartDatabase;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of properties in which paths are relative to its directory, and {@code ${NAME}} is a
 * variable of the environment. What a node tells its services counts where the file is silent.
 */
public final class PartFile {

    /** The keys that all parts with a database have. */
    private static final Set<String> USUAL_KEYS =
            Set.of(
                    "node.name",
                    "database.addresses",
                    "database.name",
                    "database.user",
                    "database.password-file",
                    "data.directory");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    private final Properties properties;
    private final Path directory;
    private final Map<String, String> environment;

    private PartFile(Properties properties, Path directory, Map<String, String> environment) {
        this.properties = properties;
        this.directory = directory;
        this.environment = environment;
    }

    /**
     * Reads a file.
     *
     * @param catalog the keys that it may have, beside the usual ones
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if something in it is wrong; the message says what
     */
    public static PartFile read(Path file, Map<String, String> environment, SettingCatalog catalog)
            throws IOException {
        Properties properties = new Properties();
        String text =
                TextDecoder.strict(Files.readAllBytes(file))
                        .orElseThrow(
                                () ->
                                        new IllegalArgumentException(
                                                "the file is not in Unicode: save it as UTF-8"));
        properties.load(new StringReader(text));
        properties.replaceAll((key, value) -> expanded(bare(key, value), environment));
        Set<String> known = new TreeSet<>(USUAL_KEYS);
        catalog.all().forEach(setting -> known.add(setting.key()));
        Set<String> unknown = new TreeSet<>(properties.stringPropertyNames());
        unknown.removeAll(known);
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(
                    unknown + " is not a known key; valid keys are " + known);
        }
        return new PartFile(properties, file.toAbsolutePath().getParent(), environment);
    }

    /** A comment behind a value would be taken for a part of it. */
    private static String bare(Object key, Object value) {
        String text = (String) value;
        if (text.matches("(.*\\s)?#.*")) {
            throw new IllegalArgumentException(
                    key + " has a comment after its value: move it to its own line");
        }
        return text;
    }

    private static String expanded(String text, Map<String, String> environment) {
        return VARIABLE.matcher(text)
                .replaceAll(
                        found -> {
                            String value = environment.get(found.group(1));
                            if (value == null) {
                                throw new IllegalArgumentException(
                                        found.group() + " is not set in the environment");
                            }
                            return Matcher.quoteReplacement(value);
                        });
    }

    /** Returns a value; empty if the file does not have it. */
    public Optional<String> text(Setting setting) {
        return text(setting.key());
    }

    Optional<String> text(String key) {
        return Optional.ofNullable(properties.getProperty(key)).map(String::strip);
    }

    /** Returns a value, or its default. */
    public String value(Setting setting) {
        return text(setting).orElse(setting.defaultValue());
    }

    /** Returns whether the file has a key that starts with {@code prefix}. */
    public boolean hasAny(String prefix) {
        return properties.stringPropertyNames().stream().anyMatch(key -> key.startsWith(prefix));
    }

    /** Returns a path; empty if the file does not have it. */
    public Optional<Path> path(Setting setting) {
        return text(setting).map(directory::resolve);
    }

    /** Returns paths that are separated by commas. */
    public List<Path> paths(Setting setting) {
        return Stream.of(value(setting).split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(directory::resolve)
                .toList();
    }

    /** Returns the directory for the service's own files; empty if the file names none. */
    public Optional<Path> dataDirectory() {
        return text("data.directory").map(directory::resolve);
    }

    /** Returns a path below the directory of the file. */
    public Path beside(String name) {
        return directory.resolve(name);
    }

    /** Returns a number, or its default. */
    public int number(Setting setting) {
        return optionalNumber(setting).orElseThrow();
    }

    /** Returns a number or its default; empty if it is off, or has neither value nor default. */
    public Optional<Integer> optionalNumber(Setting setting) {
        String text = value(setting);
        boolean canBeOff = setting.kind() == Setting.Kind.NUMBER_OR_OFF;
        if ((text.isEmpty() && text(setting).isEmpty())
                || (canBeOff && text.equalsIgnoreCase("off"))) {
            return Optional.empty();
        }
        int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        if (number < 1 || number > setting.max()) {
            throw new IllegalArgumentException(
                    setting
                            + " takes a number from 1 to "
                            + setting.max()
                            + (canBeOff ? ", or off" : ""));
        }
        return Optional.of(number);
    }

    /**
     * Returns the name of the node on which the part runs.
     *
     * @param hostName if nothing else gives it one
     */
    public String node(String hostName) {
        return text("node.name").orElse(environment.getOrDefault("UNDERSTUDY_NODE", hostName));
    }

    /** Returns where the node tells what changes while the part runs; empty if no node does. */
    public Optional<Path> stateFile() {
        return Optional.ofNullable(environment.get("UNDERSTUDY_STATE_FILE")).map(Path::of);
    }

    /**
     * Returns the database that the file names.
     *
     * @param usual its name, and that of its user, where the file has none
     * @param program by which the database knows whose connection it is
     */
    public Optional<PartDatabase> database(String usual, String program) {
        return text("database.addresses")
                .map(
                        addresses ->
                                new PartDatabase(
                                        addresses.replaceAll("\\s", ""),
                                        text("database.name").orElse(usual),
                                        text("database.user").orElse(usual),
                                        text("database.password-file")
                                                .map(directory::resolve)
                                                .map(Path::toString)
                                                .orElse(""),
                                        program));
    }

    /** Returns the first database of the instance whose service the part is. */
    public Optional<PartDatabase> toldDatabase(String program) {
        String prefix = "UNDERSTUDY_DATABASE_1_";
        return Optional.ofNullable(environment.get(prefix + "NAME"))
                .map(
                        name ->
                                new PartDatabase(
                                        environment.get(prefix + "HOST")
                                                + ":"
                                                + environment.get(prefix + "PORT"),
                                        name,
                                        environment.get(prefix + "USER"),
                                        environment.get(prefix + "PASSWORD_FILE"),
                                        program));
    }
}
