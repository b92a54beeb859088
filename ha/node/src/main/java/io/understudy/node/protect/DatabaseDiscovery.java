package io.understudy.node.protect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.core.config.service.Probe;
import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.node.paths.ConfigurationScan;
import io.understudy.node.service.ServiceProber;
import io.understudy.node.service.SystemdUnit;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the database server that an application uses.
 *
 * @param servers those of this host, adopted or not
 * @param address this node's own
 */
record DatabaseDiscovery(Draft draft, List<InstalledServer> servers, String address) {

    private static final Duration LIMIT = Duration.ofSeconds(2);

    /** Takes the user's choice; an empty one means none. */
    void choose(ObjectNode chosen, Phrase reason) {
        draft.instance.remove("databases");
        draft.entries.removeIf(one -> one.kind().equals("database"));
        draft.knowsDatabase = true;
        if (chosen.isEmpty()) {
            return;
        }
        String directory = chosen.path("adopt").asText().replaceFirst("/+$", "");
        Optional<ObjectNode> known =
                servers.stream()
                        .filter(one -> one.directory().equals(directory))
                        .map(Draft::database)
                        .findFirst();
        if (known.isPresent() || chosen.has("engine")) {
            draft.addDatabase(
                    known.orElse(GroupTrees.object().put("name", "db"))
                            .setAll(chosen.put("adopt", directory)),
                    reason);
        } else {
            draft.refuse("database", Phrase.of("protect.no-server", directory));
        }
    }

    /**
     * Adopts a server that the units are connected to, or that the settings name. Any other is an
     * obstacle.
     */
    void find(List<SystemdUnit> units, ConfigurationScan settings)
            throws IOException, InterruptedException {
        List<InstalledServer> running = new ArrayList<>();
        for (InstalledServer server : servers) {
            if (isRunning(server)) {
                running.add(server);
            }
        }
        for (SystemdUnit unit : running.isEmpty() ? List.<SystemdUnit>of() : units) {
            OpenResources open = OpenResources.of(unit.controlGroup().processes());
            adopt(
                    running.stream().filter(server -> open.connectsTo(server, address)),
                    Phrase.of("protect.by-connection", unit.name()));
        }
        List<InstalledServer> named =
                running.stream().filter(server -> settings.mentions(reference(server))).toList();
        adopt(
                named.stream().filter(any -> named.size() == 1),
                Phrase.of("protect.by-configuration"));
        if (draft.values("database").isEmpty() && (!draft.knowsDatabase || !named.isEmpty())) {
            running.forEach(
                    server ->
                            draft.refuse(
                                    "database",
                                    Phrase.of("protect.unclear-database", server.directory())));
        }
    }

    private void adopt(Stream<InstalledServer> candidates, Phrase reason) {
        if (draft.values("database").isEmpty()) {
            candidates
                    .findFirst()
                    .ifPresent(server -> draft.addDatabase(Draft.database(server), reason));
        }
    }

    /** PostgreSQL is listed only while it runs; MariaDB may listen at its socket alone. */
    private static boolean isRunning(InstalledServer server) throws InterruptedException {
        return server.engine().equals("postgresql")
                || Stream.of("/run/mysqld/mysqld.sock", server.directory() + "/mysql.sock")
                        .anyMatch(socket -> Files.exists(Path.of(socket)))
                || ServiceProber.failure(new Probe.Tcp("127.0.0.1", server.port()), LIMIT)
                        .isEmpty();
    }

    /** Matches the engine as a URL's scheme or a setting's value, and its socket. */
    private static String reference(InstalledServer server) {
        String engine =
                server.engine().equals("postgresql")
                        ? "(pgsql|postgres(ql)?)"
                        : "(mysqli?|mariadb)";
        return "(?i)\\b%1$s:|[=:]\\s*[\"']?g?%1$s\\b(?![./-])|/run/%1$sd?\\b".formatted(engine);
    }
}
