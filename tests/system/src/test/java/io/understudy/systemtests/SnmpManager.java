package io.understudy.systemtests;

import io.understudy.core.view.ClusterView;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A manager of the site, by Net-SNMP: takes informs, and reads the nodes' agents. */
final class SnmpManager implements AutoCloseable {

    private static final int AGENT = 24061;

    /** The objects of UNDERSTUDY-MIB. */
    private static final String OBJECTS = ".1.3.6.1.4.1.8072.9999.9999.21843.1.";

    private final Layout layout;
    private final int port;
    private final Path told;
    private final Process receiver;

    SnmpManager(Layout layout) throws IOException {
        this.layout = layout;
        port = FreePorts.next();
        told = layout.directory().resolve("manager.log");
        Path settings = layout.directory().resolve("manager.conf");
        Files.writeString(settings, "disableAuthorization yes\n");
        ProcessBuilder command =
                new ProcessBuilder(
                        List.of(
                                "snmptrapd",
                                "-f",
                                "-Lo",
                                "-On",
                                "-F",
                                "%P: %v\\n",
                                "-C",
                                "-c",
                                settings.toString(),
                                "udp:127.0.0.1:" + port));
        command.environment().put("MIBS", "");
        command.environment().put("SNMP_PERSISTENT_DIR", layout.directory().toString());
        receiver = command.redirectErrorStream(true).redirectOutput(told.toFile()).start();
    }

    /** Returns what nodes are to know of this manager, as JSON. */
    String settings() {
        return """
        {"destinations": [{"name": "noc", "kind": "snmp", "address": "127.0.0.1:%d",
                           "version": "v2c", "community": "told"}],
         "agent": {"port": %d, "version": "v2c", "community": "reading"}}
        """
                .formatted(port, AGENT);
    }

    /** Waits until the manager has an inform of an event or a situation. */
    void awaitTold(String code) {
        Await.until(
                "the manager is told of " + code,
                Duration.ofSeconds(30),
                () -> {
                    try {
                        return Files.readAllLines(told).stream()
                                .filter(line -> line.startsWith("INFORM"))
                                .anyMatch(line -> line.contains("\"" + code + "\""));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    /** Waits until these nodes' agents say who serves the instance, and all else as REST does. */
    void awaitActive(List<String> nodes, String active) {
        for (String node : nodes) {
            NodeApi rest = new NodeApi(layout.url(node), layout.token(node));
            List<String> missing = new ArrayList<>();
            Await.until(
                    "the agent of %s says that %s serves, as REST does".formatted(node, active),
                    Duration.ofSeconds(30),
                    () -> "it does not say " + missing + " but\n" + walk(node),
                    () -> {
                        missing.clear();
                        missing.add(column(6, quoted(active)));
                        rest.view()
                                .ifPresentOrElse(
                                        view -> missing.addAll(objects(view)),
                                        () -> missing.add("REST does not answer"));
                        missing.removeAll(walk(node).lines().toList());
                        return missing.isEmpty();
                    });
        }
    }

    /** Returns lines of a walk for what REST tells. */
    private static List<String> objects(ClusterView view) {
        ClusterView.Group group = view.groups().get(0);
        ClusterView.Instance instance = group.instances().get(0);
        String peer = Layout.other(view.node());
        List<String> lines = new ArrayList<>();
        lines.add(OBJECTS + "1.1.0 " + quoted(view.cluster()));
        lines.add(OBJECTS + "1.2.0 " + quoted(view.node()));
        lines.add(OBJECTS + "1.4.0 " + (view.redundant() ? 1 : 2));
        lines.add(column(2, view.node().equals(instance.active()) ? "1" : "2"));
        group.states().stream()
                .filter(state -> state.node().equals(view.node()))
                .forEach(state -> lines.add(column(3, quoted(state.state()))));
        lines.add(column(5, quoted(instance.reason())));
        lines.add(column(6, quoted(instance.active())));
        lines.add(column(7, quoted(peer)));
        view.members().stream()
                .filter(member -> member.name().equals(peer))
                .forEach(member -> lines.add(column(8, quoted(member.contact()))));
        lines.add(column(10, quoted(instance.headline().situation())));
        if (instance.lastMove() != null) {
            lines.add(column(13, quoted(instance.lastMove().time())));
            lines.add(column(14, quoted(instance.lastMove().kind())));
        }
        return lines;
    }

    private static String column(int number, String value) {
        String row =
                Layout.INSTANCE
                        .chars()
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining("."));
        return OBJECTS + "2.1.1." + number + "." + row + " " + value;
    }

    private static String quoted(String text) {
        return '"' + (text == null ? "" : text) + '"';
    }

    private String walk(String node) {
        ProcessBuilder command =
                new ProcessBuilder(
                        "snmpwalk",
                        "-v2c",
                        "-creading",
                        "-r0",
                        "-t2",
                        "-Onq",
                        layout.address(node) + ":" + AGENT,
                        OBJECTS.substring(0, OBJECTS.length() - 1));
        command.environment().put("MIBS", "");
        try {
            Process process = command.redirectErrorStream(true).start();
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        receiver.destroyForcibly();
    }
}
