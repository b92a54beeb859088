package io.understudy.node.survey;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.host.file.AccountDatabase;
import io.understudy.node.paths.PathRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The accounts of this host that an application depends on, as {@code user NAME} and {@code group
 * NAME}.
 */
final class HostAccounts {

    /** In {@code compare}, this stands for the accounts of people. */
    static final String LOGINS = "/etc/passwd";

    private static final int LAST_ID = 60_000;

    private HostAccounts() {}

    /** Returns those of these names that exist, each with an empty value. */
    static Map<String, String> existing(Collection<String> names) {
        Map<String, String> found = new TreeMap<>();
        for (String name : names) {
            String[] words = name.split(" ", 2);
            boolean isAccount = words.length == 2 && !name.startsWith("/");
            if (isAccount
                    && (words[0].equals("user") ? AccountDatabase.USERS : AccountDatabase.GROUPS)
                            .id(words[1])
                            .isPresent()) {
                found.put(name, "");
            }
        }
        return found;
    }

    /**
     * Returns people's accounts with a hash of their password entry, and their groups with the
     * members. Accounts from a directory service are the same on both hosts anyway.
     *
     * @param local a user whose home directory is listed here belongs to this host
     */
    static Map<String, String> logins(Path etc, List<String> local) throws IOException {
        Map<String, String> passwords = new HashMap<>();
        rows(etc.resolve("shadow")).forEach(row -> passwords.put(row[0], row[1]));
        Map<String, String> found = new TreeMap<>();
        Set<String> left = new HashSet<>();
        for (String[] user : ofPeople(etc.resolve("passwd"))) {
            if (user.length > 5 && local.contains(user[5])) {
                left.add(user[0]);
            } else {
                found.put("user " + user[0], FileHashes.hash(passwords.getOrDefault(user[0], "")));
            }
        }
        for (String[] group : ofPeople(etc.resolve("group"))) {
            if (!left.contains(group[0]) && !found.containsKey("user " + group[0])) {
                found.put(
                        "group " + group[0],
                        Stream.of(group[3].split(",", -1))
                                .filter(name -> !left.contains(name))
                                .sorted()
                                .collect(Collectors.joining(",")));
            }
        }
        return found;
    }

    private static List<String[]> ofPeople(Path file) throws IOException {
        return rows(file).stream()
                .filter(
                        row ->
                                row[2].matches("\\d{1,5}")
                                        && Integer.parseInt(row[2]) >= PathRules.FIRST_LOGIN_ID
                                        && Integer.parseInt(row[2]) <= LAST_ID)
                .toList();
    }

    private static List<String[]> rows(Path file) throws IOException {
        return Files.isReadable(file)
                ? Files.readAllLines(file, ISO_8859_1).stream()
                        .map(line -> line.split(":", -1))
                        .filter(row -> row.length > 3)
                        .toList()
                : List.of();
    }
}
