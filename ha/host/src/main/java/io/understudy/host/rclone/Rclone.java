package io.understudy.host.rclone;

import io.understudy.os.process.ProgramSearch;
import io.understudy.text.SingleLine;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds rclone, and reads its remotes, its configuration and its errors. */
public final class Rclone {
    /** The exit status for a directory that does not exist. */
    public static final int DIRECTORY_NOT_FOUND = 3;

    private static final int SHOWN_CHARACTERS = 400;

    private Rclone() {}

    /** Returns the program; empty if it is not installed. */
    public static Optional<Path> program() {
        return ProgramSearch.ofPath().all("rclone").stream().findFirst();
    }

    /** Returns a copy of the variables that rclone may see. Others could override its settings. */
    public static Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment
                .keySet()
                .removeIf(
                        name -> !name.matches("(?i)(https?|no)_proxy|HOME|TZ|SSL_CERT_(FILE|DIR)"));
        return environment;
    }

    /** Returns the name of {@code NAME:PATH}. */
    public static String name(String remote) {
        return remote.substring(0, remote.indexOf(':'));
    }

    /** Returns the path of a file in {@code NAME:PATH}. */
    public static String path(String remote, String file) {
        return remote + (remote.endsWith(":") || remote.endsWith("/") ? "" : "/") + file;
    }

    /** Finds a remote in the text of a configuration; group 1 has its settings. */
    public static Optional<MatchResult> section(String configuration, String name) {
        return Pattern.compile(
                        "(?ms)^\\h*\\[" + Pattern.quote(name) + "]\\h*$(.*?)(?=^\\h*\\[|\\z)")
                .matcher(configuration)
                .results()
                .findFirst();
    }

    /** Returns a setting of a remote, unless it is empty; {@code key} is a regular expression. */
    public static Optional<String> setting(String configuration, String name, String key) {
        Pattern line = Pattern.compile("(?m)^\\h*" + key + "\\h*=\\h*(\\S.*)");
        return section(configuration, name)
                .flatMap(section -> line.matcher(section.group(1)).results().findFirst())
                .map(found -> found.group(1).strip());
    }

    /** Returns the last message of rclone's log, as one short line. */
    public static String complaint(String log) {
        String last =
                log.replaceAll("\\s+", " ")
                        .replaceFirst("^.*\\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d:\\d\\d ", "")
                        .strip();
        return SingleLine.of(last.substring(0, Math.min(last.length(), SHOWN_CHARACTERS)));
    }
}
