package io.understudy.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.aaa.policy.Device;
import io.understudy.aaa.server.RadiusSettings;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.join.JoinDoor;
import io.understudy.licences.server.LicenceSettings;
import io.understudy.presence.settings.PresenceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The port tables of docs/reference/ports.md agree with what a default configuration yields. */
class RequirementsPageTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| ([^|]+) \\| (\\d+|off) \\| (TCP|UDP)");

    private static final String DATABASE =
            """
            database.addresses=127.0.0.1:5432
            database.name=x
            database.user=x
            database.password-file=key
            """;

    @TempDir Path directory;

    private final Map<String, String> defaults = new TreeMap<>();

    @Test
    void listsEachPortWithItsDefault() throws IOException {
        Files.writeString(directory.resolve("key"), "A".repeat(43) + "=");
        NodeConfiguration node = node();
        services(node);
        put("a database's `port`", ColdDatabase.Engine.POSTGRESQL.usualPort());
        put("NAS", Device.USUAL_CHANGE_PORT);
        put("`--time-server`", TimeServer.USUAL_PORT);
        // These are not visible from this module.
        put(
                "the SNMP agent's `port`",
                inSource("ha/alerts", "alerts/config/AlertKeys", "\"port\", .*\\), (\\d+),"));
        for (String protocol : new String[] {"SSH", "NETCONF", "SNMP"}) {
            put(
                    "managed devices by " + protocol,
                    inSource(
                            "services/devices",
                            "devices/inventory/DeviceTargets",
                            protocol + "_PORT = (\\d+);"));
        }

        Map<String, String> listed = new TreeMap<>();
        ROW.matcher(Files.readString(ROOT.resolve("docs/reference/ports.md")))
                .results()
                .forEach(row -> listed.put(row.group(1), row.group(2)));
        assertEquals(defaults, listed);
    }

    /** Returns the node that {@code understudy setup} makes. */
    private NodeConfiguration node() {
        Plan plan =
                Plan.of(
                        Map.of(
                                "name", "alpha",
                                "role", "primary",
                                "address", "10.0.0.1",
                                "other", "beta@10.0.0.2",
                                "witness", "witness@10.0.0.3",
                                "direct", "",
                                "cluster", "campus"));
        NodeConfiguration node = NodeFile.read(plan.own()).orThrow();
        put("`cluster.port`", node.clusterPort());
        put("`cluster.port` + 1", node.peerPort());
        put("`cluster.port` + 2", node.guardPort());
        put("`cluster.port` + 4", JoinDoor.port(node.clusterPort()));
        put("`http.port`", node.httpPort());
        put("`https.port`", node.httpsPort());
        return node;
    }

    private void services(NodeConfiguration node) throws IOException {
        Map<String, String> environment =
                Map.of(
                        "UNDERSTUDY_NODE_PORTS",
                        "cluster.port TCP 10.0.0.1 " + node.clusterPort(),
                        "UNDERSTUDY_DATABASE_1_NAME",
                        "x",
                        "UNDERSTUDY_DATABASE_1_USER",
                        "x",
                        "UNDERSTUDY_DATABASE_1_PASSWORD_FILE",
                        directory.resolve("key").toString(),
                        "UNDERSTUDY_DATABASE_1_HOST",
                        "10.0.0.1",
                        "UNDERSTUDY_DATABASE_1_PORT",
                        "5432",
                        "UNDERSTUDY_STATE_FILE",
                        directory.resolve("state").toString());
        RadiusSettings radius = RadiusSettings.read(file(""), environment, "alpha");
        put("`radius.auth-port`", radius.loginPort());
        put("`radius.acct-port`", radius.accountingPort());
        put("`radsec.port`", radius.radSec().isPresent() ? "on" : "off");
        put("`tacacs.port`", radius.tacacsPort().map(String::valueOf).orElse("off"));
        put(
                "`licences.port`",
                LicenceSettings.read(
                                file("licences.key-file=key\nlicences.host-file=key\n"),
                                environment,
                                "alpha")
                        .port());
        PresenceSettings presence =
                PresenceSettings.read(
                        file(
                                """
                                presence.domain=chat.example.org
                                presence.certificate-file=key
                                presence.key-file=key
                                """),
                        environment,
                        "alpha");
        put("`presence.port`", presence.port());
        put("`presence.link-port`", presence.linkPort());
        put("`presence.web-port`", presence.features().webPort().getAsInt());
        put("`presence.s2s-port`", presence.features().serverPort());
    }

    private Path file(String settings) throws IOException {
        return Files.writeString(directory.resolve("service.properties"), DATABASE + settings);
    }

    private void put(String row, Object port) {
        defaults.put(row, port.toString());
    }

    private static String inSource(String module, String type, String pattern) throws IOException {
        Path file = ROOT.resolve(module + "/src/main/java/io/understudy/" + type + ".java");
        Matcher found = Pattern.compile(pattern).matcher(Files.readString(file));
        return found.find() ? found.group(1) : "not found in " + file;
    }
}
