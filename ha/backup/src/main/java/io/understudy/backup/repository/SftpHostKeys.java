package io.understudy.backup.repository;

import io.understudy.backup.archive.BackupException;
import io.understudy.host.rclone.Rclone;
import io.understudy.os.io.Digests;
import io.understudy.os.process.Command;
import io.understudy.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pins the host keys of SFTP remotes, since rclone accepts any key without a known-hosts file. They
 * are kept in the configuration, under a setting that rclone ignores.
 */
public final class SftpHostKeys {
    private static final String PINNED = "understudy_host_keys";
    private static final Pattern PINNED_LINE = Pattern.compile("(?m)^" + PINNED + " = (.+)$");
    private static final Pattern WRAPPED = Pattern.compile("(?:^|[\\s=\"])([\\w.+@-]+):");
    private static final Duration SCAN_LIMIT = Duration.ofSeconds(10);

    private SftpHostKeys() {}

    /**
     * Adds the keys that a remote presents now, and those that it wraps, where SFTP has none yet.
     */
    static String pin(String configuration, String remote) throws BackupException {
        String pinned = configuration;
        List<String> remotes = new ArrayList<>(List.of(remote));
        for (int i = 0; i < remotes.size(); i++) {
            pinned = pinOne(pinned, remotes.get(i));
            WRAPPED.matcher(
                            Rclone.setting(
                                            configuration,
                                            remotes.get(i),
                                            "(?:remote|remotes|upstreams)")
                                    .orElse(""))
                    .results()
                    .map(found -> found.group(1))
                    .filter(name -> !remotes.contains(name))
                    .forEachOrdered(remotes::add);
        }
        return pinned;
    }

    private static String pinOne(String configuration, String remote) throws BackupException {
        if (!Rclone.setting(configuration, remote, "type").equals(Optional.of("sftp"))
                || Rclone.setting(configuration, remote, "(?:known_hosts_file|ssh|" + PINNED + ")")
                        .isPresent()) {
            return configuration;
        }
        String keys =
                Command.of(
                                "ssh-keyscan",
                                "-p",
                                Rclone.setting(configuration, remote, "port").orElse("22"),
                                "--",
                                Rclone.setting(configuration, remote, "host").orElse(""))
                        .ignoreErrors()
                        .output(SCAN_LIMIT)
                        .orElse("")
                        .lines()
                        .filter(line -> line.matches("[^#|\\s]+ [\\w@.-]+ [A-Za-z0-9+/=]+"))
                        .sorted()
                        .collect(Collectors.joining("|"));
        if (keys.isEmpty()) {
            throw new BackupException(
                    Phrase.of("backup.no-host-key", remote), Phrase.of("backup.get-host-key"));
        }
        return new StringBuilder(configuration)
                .insert(
                        Rclone.section(configuration, remote).orElseThrow().start(1),
                        "\n" + PINNED + " = " + keys)
                .toString();
    }

    /** Returns the lines of a known-hosts file with the pinned keys. */
    static List<String> knownHosts(String configuration) {
        return PINNED_LINE
                .matcher(configuration)
                .results()
                .flatMap(found -> Stream.of(found.group(1).split("\\|")))
                .toList();
    }

    /** Has the remotes with pinned keys read them from a file. */
    static String withFile(String configuration, Path file) {
        return PINNED_LINE
                .matcher(configuration)
                .replaceAll(Matcher.quoteReplacement(fileSetting(file)) + "$0");
    }

    static String withoutFile(String configuration, Path file) {
        return configuration.replace(fileSetting(file), "");
    }

    private static String fileSetting(Path file) {
        return "known_hosts_file = " + file + "\n";
    }

    /** Returns the fingerprints of the pinned keys, as {@code ssh-keygen -l} prints them. */
    public static List<String> fingerprints(String configuration) {
        return knownHosts(configuration).stream()
                .map(line -> Base64.getDecoder().decode(line.substring(line.lastIndexOf(' ') + 1)))
                .map(
                        key ->
                                "SHA256:"
                                        + Base64.getEncoder()
                                                .withoutPadding()
                                                .encodeToString(Digests.of("SHA-256").digest(key)))
                .toList();
    }
}
