package io.understudy.cli.database;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds the primary of a database by asking a node, and reads the password from this host's data
 * directory. No route hands out that password, so this works on a node only.
 */
final class DatabaseLocator {

    private static final int DEFAULT_PORT = ColdDatabase.Engine.POSTGRESQL.usualPort();

    private final Console console;
    private final NodeOptions node;

    /** A database, with the node that has its primary; that is empty while none has. */
    private record Candidate(String group, String instance, String name, String primary) {

        String qualifiedName() {
            return instance + "/" + name;
        }
    }

    DatabaseLocator(Console console, NodeOptions node) {
        this.console = console;
        this.node = node;
    }

    /**
     * Returns the login of the database's owner on the primary.
     *
     * @param wanted {@code NAME} or {@code INSTANCE/NAME}; null if the cluster has only one
     */
    DatabaseLogin locate(String wanted) {
        NodeClient client = node.client(console);
        JsonNode cluster = client.get("/api/v1/cluster");
        Candidate database = select(candidates(cluster), wanted);
        if (database.primary().isEmpty()) {
            throw console.failure(
                    ExitCode.FAILED, "sql.no-primary", database.name(), database.instance());
        }
        JsonNode group = client.get("/api/v1/groups/" + database.group()).path("group");
        JsonNode instance = named(group.path("instances"), database.instance());
        if (named(instance.path("databases"), database.name()).has("adopt")) {
            throw console.failure(
                    ExitCode.FAILED, "sql.adopted", database.name(), database.primary());
        }
        return new DatabaseLogin(
                named(cluster.path("members"), database.primary()).path("address").asText(),
                named(instance.path("databases"), database.name()).path("port").asInt(DEFAULT_PORT),
                database.name(),
                database.name(),
                password(database));
    }

    /** Returns {@code INSTANCE/NAME} of each database. */
    static List<String> names(JsonNode cluster) {
        return candidates(cluster).stream().map(Candidate::qualifiedName).toList();
    }

    private static List<Candidate> candidates(JsonNode cluster) {
        List<Candidate> all = new ArrayList<>();
        for (JsonNode group : cluster.path("groups")) {
            for (JsonNode instance : group.path("instances")) {
                instance.path("databases")
                        .valueStream()
                        .map(copy -> copy.path("name").asText())
                        .distinct()
                        .map(
                                name ->
                                        new Candidate(
                                                group.path("name").asText(),
                                                instance.path("name").asText(),
                                                name,
                                                primary(instance, name)))
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** A lost node's last report still calls its copy the primary, so the lease decides. */
    private static String primary(JsonNode instance, String database) {
        String holder = instance.path("holder").asText("");
        boolean writable =
                instance.path("databases")
                        .valueStream()
                        .filter(copy -> copy.path("name").asText().equals(database))
                        .filter(copy -> copy.path("node").asText().equals(holder))
                        .anyMatch(copy -> copy.path("role").asText().equals("PRIMARY"));
        return writable ? holder : "";
    }

    private Candidate select(List<Candidate> all, String wanted) {
        if (all.isEmpty()) {
            throw console.failure(ExitCode.FAILED, "sql.no-databases");
        }
        List<Candidate> matching =
                all.stream()
                        .filter(
                                one ->
                                        wanted == null
                                                || wanted.equals(one.name())
                                                || wanted.equals(one.qualifiedName()))
                        .toList();
        if (matching.isEmpty()) {
            throw console.failure(ExitCode.FAILED, "sql.unknown", wanted, names(all));
        }
        if (matching.size() > 1) {
            throw console.failure(ExitCode.USAGE, "sql.ambiguous", names(matching));
        }
        return matching.get(0);
    }

    private static String names(List<Candidate> databases) {
        return databases.stream().map(Candidate::qualifiedName).collect(Collectors.joining(", "));
    }

    private static JsonNode named(JsonNode list, String name) {
        return list.valueStream()
                .filter(one -> one.path("name").asText().equals(name))
                .findFirst()
                .orElse(NodeClient.JSON.missingNode());
    }

    private String password(Candidate database) {
        Path relative = Path.of("databases", database.instance(), database.name(), "password");
        for (Path data : node.dataDirectories(console)) {
            Path file = data.resolve(relative);
            if (Files.isReadable(file)) {
                try {
                    return Files.readString(file).strip();
                } catch (IOException e) {
                    throw console.failure(ExitCode.FAILED, "sql.password-unreadable", file, e);
                }
            }
        }
        throw console.failure(
                ExitCode.FAILED, "sql.no-password", database.name(), database.primary());
    }
}
