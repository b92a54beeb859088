package io.understudy.cli.demo;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.cli.node.Distribution;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.StartCommand;
import io.understudy.cluster.peer.Secret;
import io.understudy.host.arbiter.DirectoryShare;
import io.understudy.os.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Where everything of a demo lies: its directory, addresses and ports.
 *
 * @param directory holds node files, secret, group file and the members' data
 * @param network the first three numbers of the loopback addresses, e.g. {@code 127.77.0}
 * @param portBase first of the ports
 * @param twoServers whether a shared directory takes the place of the witness
 */
record DemoLayout(Path directory, String network, int portBase, boolean twoServers) {

    /** The instance's name, also that of its group and its database. */
    static final String INSTANCE = "demo";

    /** The name of the service that a command of one's own is. */
    static final String COMMAND = "command";

    /** The names of the two nodes, home first. */
    static final List<String> NODES = List.of("alpha", "beta");

    /** The witness's name. */
    static final String WITNESS = "witness";

    /** The names of all three. */
    private static final List<String> MEMBERS = List.of("alpha", "beta", WITNESS);

    private static final int LOGINS = 12;
    private static final int ACCOUNTING = 13;
    private static final int DATABASE = 32;
    private static final int PRODUCTS = 44;
    private static final int HTTP = 80;
    private static final int HTTPS = 84;
    private static final int SERVICE = 88;
    private static final int SERVICE_HOST = 100;

    List<String> members() {
        return twoServers ? NODES : MEMBERS;
    }

    private Path share() {
        return directory.resolve("share");
    }

    String address(String member) {
        return network + "." + (MEMBERS.indexOf(member) + 1);
    }

    Path nodeFile(String member) {
        return directory.resolve(member + ".properties");
    }

    Path data(String member) {
        return directory.resolve(member);
    }

    Path token(String node) {
        return data(node).resolve("token");
    }

    Path launcherLog(String member) {
        return directory.resolve(member + ".log");
    }

    /** Returns what the command wrote that runs in place of the demo's own service. */
    Path commandLog(String node) {
        return data(node).resolve("logs").resolve(INSTANCE + "-" + COMMAND + ".log");
    }

    Path groupFile() {
        return directory.resolve("group.yaml");
    }

    String url(String node) {
        return "http://" + address(node) + ":" + (portBase + HTTP);
    }

    String httpsUrl(String node) {
        return "https://" + address(node) + ":" + httpsPort(node);
    }

    /** HTTPS is on all addresses of a host, and here both nodes are on one. */
    private int httpsPort(String node) {
        return portBase + HTTPS + NODES.indexOf(node);
    }

    /** Returns the port for logins by RADIUS. */
    int loginPort() {
        return portBase + LOGINS;
    }

    int accountingPort() {
        return portBase + ACCOUNTING;
    }

    /** Returns a file that has to do with RADIUS: settings, key, secret, passwords of users. */
    Path radius(String name) {
        return directory.resolve("radius").resolve(name);
    }

    /** Returns a file that has to do with licences: settings, key, token, what products keep. */
    Path licences(String name) {
        return directory.resolve("licences").resolve(name);
    }

    int databasePort() {
        return portBase + DATABASE;
    }

    String serviceAddress() {
        return network + "." + SERVICE_HOST;
    }

    int servicePort() {
        return portBase + SERVICE;
    }

    String serviceUrl() {
        return "http://" + serviceAddress() + ":" + servicePort();
    }

    /** Returns the file with the password of the database's owner, on {@code node}. */
    Path databasePassword(String node) {
        return databaseHome(node).resolve("password");
    }

    /** Returns the file whose first line is the number of PostgreSQL's first process. */
    Path databaseProcess(String node) {
        return databaseHome(node).resolve("data").resolve("postmaster.pid");
    }

    private Path databaseHome(String node) {
        return data(node).resolve("databases").resolve(INSTANCE).resolve(INSTANCE);
    }

    /** Returns the address of the database wherever it is served, for JDBC. */
    String jdbcUrl() {
        return "jdbc:postgresql://"
                + NODES.stream()
                        .map(n -> address(n) + ":" + databasePort())
                        .collect(Collectors.joining(","))
                + "/"
                + INSTANCE
                + "?targetServerType=primary&hostRecheckSeconds=0&connectTimeout=1"
                + "&loginTimeout=2&socketTimeout=5&tcpKeepAlive=true&ApplicationName=demo-writer";
    }

    /**
     * Writes node files, secret and group file; a secret that is there stays.
     *
     * @param cold whether the database is a file of H2 that is copied, and not replicated
     * @param logins whether both nodes answer RADIUS
     * @param licences whether products can register
     */
    void write(
            Distribution distribution,
            List<String> command,
            boolean cold,
            boolean logins,
            boolean licences)
            throws IOException {
        Path secret = directory.resolve("secret");
        if (!Files.exists(secret)) {
            Secret.create(secret);
        }
        if (twoServers && !(Files.exists(nodeFile(NODES.get(0))) && Files.exists(share()))) {
            new DirectoryShare(Files.createDirectories(share()), INSTANCE, NODES.get(0))
                    .prepareNew();
        }
        for (String member : members()) {
            Files.write(nodeFile(member), nodeFileLines(member));
        }
        List<String> group = new ArrayList<>(groupLines(distribution, command, cold));
        if (logins) {
            writeRadius();
            group.addAll(
                    group.indexOf("    databases:"),
                    partLines(distribution, "radius", radius("radius.properties")));
        }
        if (licences) {
            writeLicences();
            group.addAll(
                    group.indexOf("    databases:"),
                    partLines(distribution, "licences", licences("licences.properties")));
        }
        Files.write(groupFile(), group);
        Files.write(
                directory.resolve("writer.properties"),
                List.of(
                        "url=" + jdbcUrl(),
                        "user=" + INSTANCE,
                        "password-file=" + databasePassword(NODES.get(0))));
    }

    static void writeKey(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        if (!Files.exists(file)) {
            byte[] key = new byte[32];
            new SecureRandom().nextBytes(key);
            writePrivately(file, Base64.getEncoder().encodeToString(key));
        }
    }

    private void writeLicences() throws IOException {
        writeKey(licences("key"));
        for (String node : NODES) {
            Files.writeString(licences(node + ".host"), "the host of " + node + "\n");
        }
        Files.write(
                licences("licences.properties"),
                List.of(
                        "# Both nodes are on one host here: only the active one listens, and each has a",
                        "# file that stands for its machine.",
                        "licences.active-addresses=" + serviceAddress(),
                        "licences.port=" + (portBase + PRODUCTS),
                        "licences.host-file=${UNDERSTUDY_NODE}.host",
                        "licences.key-file=key"));
    }

    private void writeRadius() throws IOException {
        writeKey(radius("key"));
        Files.write(
                radius("radius.properties"),
                List.of(
                        "# Both nodes are on one host here: each answers at its own address, and"
                                + " the",
                        "# active one at the address that moves too.",
                        "radius.addresses=${UNDERSTUDY_DATABASE_1_HOST}",
                        "radius.active-addresses=" + serviceAddress(),
                        "radius.auth-port=" + loginPort(),
                        "radius.acct-port=" + accountingPort(),
                        "radius.key-file=key",
                        "data.directory=../${UNDERSTUDY_NODE}/radius"));
    }

    /** Writes a file that only this user can read. */
    static void writePrivately(Path file, String text) throws IOException {
        Files.createFile(file, PrivateFiles.NEW_FILE);
        Files.writeString(file, text + "\n");
    }

    static List<String> partLines(Distribution distribution, String part, Path settings) {
        List<String> command =
                List.of(
                        Distribution.java(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xshare:auto",
                        "-Xmx96m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        distribution.commandClassPath(),
                        StartCommand.MAIN,
                        part,
                        "--config",
                        settings.toString());
        return List.of(
                "      - name: " + part,
                "        kind: process",
                "        runs: both",
                "        start: " + quoted(command));
    }

    private List<String> nodeFileLines(String member) {
        String role =
                switch (MEMBERS.indexOf(member)) {
                    case 0 -> "primary";
                    case 1 -> "secondary";
                    default -> "witness";
                };
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "node.name=" + member,
                                "node.role=" + role,
                                "node.address=" + address(member),
                                "cluster.name=demo",
                                "cluster.members="
                                        + members().stream()
                                                .map(m -> m + "@" + address(m))
                                                .collect(Collectors.joining(",")),
                                "cluster.port=" + (portBase + 1),
                                "cluster.secret-file=secret",
                                "http.port=" + (portBase + HTTP),
                                "data.directory=" + member));
        if (twoServers) {
            lines.addAll(List.of("cluster.casting-vote=share", "cluster.share=" + share()));
        }
        if (!member.equals(WITNESS)) {
            lines.add("https.port=" + httpsPort(member));
        }
        return lines;
    }

    private List<String> groupLines(Distribution distribution, List<String> command, boolean cold) {
        boolean ownService = command.isEmpty();
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "group: " + INSTANCE,
                                "description: A pair on one host to try things on",
                                "nodes: [alpha, beta]",
                                "assignment: active-standby",
                                "timers: fast",
                                "failover: automatic",
                                "fallback: manual",
                                "instances:",
                                "  - name: " + INSTANCE,
                                "    home: alpha",
                                "    services:",
                                "      - name: " + (ownService ? "ticket-desk" : COMMAND),
                                "        kind: process",
                                "        start: "
                                        + quoted(
                                                ownService
                                                        ? ticketDesk(distribution, cold)
                                                        : command),
                                ownService
                                        ? "        probe: { http: \"" + serviceUrl() + "/health\" }"
                                        : "",
                                "        critical: true",
                                "        delay: 5s",
                                "        restarts: 3",
                                "    databases:"));
        lines.addAll(cold ? coldLines() : replicatedLines());
        return lines;
    }

    private List<String> replicatedLines() {
        return List.of(
                "      - name: " + INSTANCE,
                "        engine: postgresql",
                "        protection: synchronous",
                "        port: " + databasePort());
    }

    private static List<String> coldLines() {
        return List.of(
                "      - { name: tickets, engine: h2, protection: cold, directory: "
                        + TicketStore.DIRECTORY
                        + " }",
                "      - { name: settings, engine: understudy, protection: cold }",
                "    copies: { schedule: every 30m }");
    }

    private List<String> ticketDesk(Distribution distribution, boolean cold) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                Distribution.java(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Xshare:auto",
                                "-Xmx32m",
                                // A file of H2 is open to the node's copies too, on this host only.
                                "-Dh2.bindAddress=127.0.0.1",
                                "-cp",
                                distribution.commandClassPath(),
                                TicketDesk.class.getName(),
                                serviceAddress(),
                                Integer.toString(servicePort())));
        if (cold) {
            words.add(directory.toString());
        }
        return words;
    }

    /** JSON's strings are YAML's, whatever blanks and quotes a command holds. */
    private static String quoted(List<String> words) {
        try {
            return NodeClient.JSON
                    .writer()
                    .without(com.fasterxml.jackson.databind.SerializationFeature.INDENT_OUTPUT)
                    .writeValueAsString(words);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a list of strings is always JSON", e);
        }
    }
}
