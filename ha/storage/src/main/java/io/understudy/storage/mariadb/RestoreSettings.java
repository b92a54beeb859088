package io.understudy.storage.mariadb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.storage.adoption.ConfigurationFiles;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Selects the site's options for a restored copy. The log replays only under the settings that
 * wrote it, but the copy must share no file, port or replication with the live server.
 */
final class RestoreSettings {

    /** Paths that are only read, and other values with a slash. */
    private static final Pattern KEPT =
            Pattern.compile(
                    "basedir|plugin_(dir|load.*)|lc_messages_dir|file_key_management.*|hashicorp_.*|default_time_zone");

    /** The beginnings of the names that are left out. */
    private static final Pattern DROPPED =
            Pattern.compile(
                    "(skip_|enable_|disable_)?("
                            // Files and the process.
                            + "log|general_log|slow_|server_audit|audit_|user$|chroot|daemonize|init_|innodb_(log_|undo_|force_|read_only|directories)|.*dir(_path)?$"
                            // Network and access.
                            + "|networking|grant_tables|ssl|tls_|require_secure|extra_|admin_|mysqlx|proxy_|feedback|(super_|transaction_)?read_only|offline_mode"
                            // Replication.
                            + "|binlog|relay|replica|slave|master|rpl_|gtid_|wsrep|group_replication"
                            // Memory, and limits that would end a long replay.
                            + "|innodb_(buffer_pool|dedicated)|key_buffer|aria_pagecache|query_cache|memlock|large_pages|performance_schema|max_(statement|execution)_time|.*_timeout$"
                            + ")");

    private static final Pattern OPTION = Pattern.compile("(?:loose[-_])?(([\\w-]+)([^#]*).*)");

    private RestoreSettings() {}

    /** Returns the files as one. Their groups stay, so that the server picks its own. */
    static String of(List<ConfigurationFiles.Sent> files) {
        String bytes =
                files.stream()
                        .flatMap(file -> file.text().lines())
                        .map(String::trim)
                        .flatMap(line -> select(line).stream())
                        .collect(Collectors.joining("\n"));
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }

    private static Optional<String> select(String line) {
        Matcher option = OPTION.matcher(line);
        if (!option.matches()) {
            return line.startsWith("[") ? Optional.of(line) : Optional.empty();
        }
        String name = option.group(2).toLowerCase(Locale.ROOT).replace('-', '_');
        boolean dropped = DROPPED.matcher(name).lookingAt() || option.group(3).contains("/");
        return dropped && !KEPT.matcher(name).matches()
                ? Optional.empty()
                : Optional.of("loose_" + option.group(1));
    }
}
