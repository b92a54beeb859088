package io.understudy.core.config.node;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeConfiguration.PlainHttp;
import io.understudy.core.config.node.NodeConfiguration.Role;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Lookalikes;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The node file: properties that say who a member is and how it reaches the others. Every key can
 * also be given by the environment, under the names that MicroProfile Config 3.1 derives ({@code
 * NODE_NAME} for {@code node.name}).
 */
public final class NodeFile {

    private static final String HTTPS = "https.port";
    private static final int HIGHEST = 65535;
    private static final Phrase WRITE_PORT = Phrase.of("write-number", 1, HIGHEST);
    private static final String PLAIN = "http.plain";
    private static final String ON_SHUTDOWN = "node.on-shutdown";

    /** The key that names a host's own PostgreSQL. */
    public static final String POSTGRESQL = "postgresql.directory";

    /** Every key, in the order of the file. */
    private static final Map<String, Key> KEYS = new LinkedHashMap<>();

    static {
        declareRequired("node.name", "alpha", n -> n.name().value());
        declareRequired("node.role", "", n -> ConfigSyntax.of(n.role()));
        declareRequired("node.address", "10.77.0.1", n -> n.address());
        or("node.direct-address", "", n -> n.directAddress().orElse(""));
        // The default is not written, because earlier releases refuse the key.
        or(ON_SHUTDOWN, "hand-over", n -> n.handsOverOnShutdown() ? "" : "stop");
        declareRequired("cluster.name", "campus", n -> n.clusterName());
        declareRequired("cluster.members", MemberList.EXAMPLE, MemberList::written);
        or("cluster.voters", "", MemberList::writtenVoters);
        ArbiterKeys.ALL.forEach(key -> or(key, "", n -> ArbiterKeys.written(n, key)));
        or("cluster.port", "22001", n -> String.valueOf(n.clusterPort()));
        or("cluster.secret-file", "secret", n -> n.secretFile());
        or("http.port", "8080", n -> String.valueOf(n.httpPort()));
        or(HTTPS, "", n -> n.httpsPort() == 0 ? "" : String.valueOf(n.httpsPort()));
        or(PLAIN, "", n -> ConfigSyntax.of(n.plainHttp()));
        or(ProxySettings.PUBLIC_URL, "", n -> n.proxy().publicUrl().orElse(""));
        or(ProxySettings.TRUSTED_PROXIES, "", n -> n.proxy().writtenProxies());
        or("data.directory", "/var/lib/understudy", n -> n.dataDirectory());
        or("events.keep-days", "90", n -> String.valueOf(n.eventDays()));
        or(POSTGRESQL, "", n -> n.postgresqlDirectory().orElse(""));
    }

    private static final Set<String> PATHS =
            Set.of(
                    "cluster.secret-file",
                    "data.directory",
                    POSTGRESQL,
                    ArbiterKeys.SHARE,
                    ArbiterKeys.RCLONE_CONFIG,
                    ArbiterKeys.FENCE_AGENT,
                    ArbiterKeys.FENCE_OPTIONS);
    private static final Pattern COMMENT = Pattern.compile("(.*?)\\s+#.*");

    private final Map<String, String> given;
    private final List<Problem> problems = new ArrayList<>();

    private NodeFile(Map<String, String> given) {
        this.given = given;
    }

    /**
     * A key of the node file.
     *
     * @param usual the default; empty if there is none
     * @param example suggested if the key is missing
     * @param value formats the value
     */
    private record Key(String usual, String example, Function<NodeConfiguration, String> value) {}

    private static void declareRequired(
            String key, String example, Function<NodeConfiguration, String> value) {
        KEYS.put(key, new Key("", example, value));
    }

    private static void or(String key, String usual, Function<NodeConfiguration, String> value) {
        KEYS.put(key, new Key(usual, usual, value));
    }

    static Set<String> keys() {
        return Collections.unmodifiableSet(KEYS.keySet());
    }

    /**
     * Lays the environment over the properties: for each key of a node file the first of {@code
     * node.name}, {@code node_name} and {@code NODE_NAME} that the environment holds wins over the
     * file. Keys that no node file has are kept for {@link #read} to refuse; variables that match
     * no key are ignored.
     */
    public static Map<String, String> overlay(
            Map<String, String> properties, Map<String, String> environment) {
        Map<String, String> result = new TreeMap<>(properties);
        for (String key : keys()) {
            String underscored = key.replaceAll("[^A-Za-z0-9]", "_");
            for (String name : List.of(key, underscored, underscored.toUpperCase(Locale.ROOT))) {
                String value = environment.get(name);
                if (value != null) {
                    result.put(key, value);
                    break;
                }
            }
        }
        return result;
    }

    /**
     * Checks the properties of a node file.
     *
     * @param properties as read from the file, with {@link #overlay} applied where wanted
     * @return the configuration, or every problem with the key it concerns
     */
    public static Checked<NodeConfiguration> read(Map<String, String> properties) {
        Map<String, String> meant = new TreeMap<>();
        properties.forEach((key, value) -> put(meant, key, value));
        return new NodeFile(meant).read();
    }

    /**
     * Stores a normalised property: trims whitespace and quotation marks and, except in paths,
     * converts full-width characters.
     */
    private static void put(Map<String, String> meant, String key, String value) {
        String name = Lookalikes.strip(Lookalikes.plain(key));
        String rest = value;
        int colon = Math.max(key.indexOf('\uFF1A'), key.indexOf('\uFF1D'));
        if (colon > 0 && value.isEmpty()) {
            // The properties parser does not split at a full-width colon or equals sign.
            name = Lookalikes.strip(Lookalikes.plain(key.substring(0, colon)));
            rest = key.substring(colon + 1);
        }
        String bare = Lookalikes.bare(rest);
        meant.put(name, PATHS.contains(name) ? bare : Lookalikes.plain(bare));
    }

    /** Writes a configuration as the properties of a node file, in the usual order. */
    public static Map<String, String> toProperties(NodeConfiguration node) {
        Map<String, String> properties = new LinkedHashMap<>();
        KEYS.forEach((name, key) -> properties.put(name, key.value().apply(node)));
        properties.values().removeIf(String::isEmpty);
        return properties;
    }

    private Checked<NodeConfiguration> read() {
        for (String key : given.keySet()) {
            if (!KEYS.containsKey(key)) {
                problems.add(ConfigSyntax.unknown(key, key, keys()));
            }
        }
        given.replaceAll(this::withoutComment);
        Optional<NodeName> name =
                read(
                        "node.name",
                        "no-node-name",
                        n -> Optional.of(n).filter(NodeName::isValid).map(NodeName::of),
                        ConfigSyntax::nodeNameMend);
        Optional<Role> role =
                read(
                        "node.role",
                        "no-role",
                        r ->
                                Arrays.stream(Role.values())
                                        .filter(known -> known.name().equalsIgnoreCase(r))
                                        .findFirst(),
                        r -> Phrase.of("write-role"));
        Optional<IpAddress> address = address("node.address");
        Optional<IpAddress> direct =
                value("node.direct-address").isEmpty()
                        ? Optional.empty()
                        : address("node.direct-address");
        if (direct.isPresent() && direct.equals(address)) {
            report(
                    "node.direct-address",
                    Phrase.of("same-as", direct.get(), "node.address"),
                    Phrase.of("write-cable-address"));
        }
        Optional<Boolean> handsOver =
                read(
                        ON_SHUTDOWN,
                        "no-shutdown-action",
                        action ->
                                Optional.of(action)
                                        .filter(known -> known.matches("(?i)hand-over|stop"))
                                        .map("hand-over"::equalsIgnoreCase),
                        action -> Phrase.of("write-or", "hand-over", "stop"));
        Optional<String> clusterName =
                read(
                        "cluster.name",
                        "no-name",
                        n -> Optional.of(n).filter(ConfigSyntax::isName),
                        n -> Phrase.of("use-name"));
        MemberList list = new MemberList(problems);
        List<Member> members = list.members(required("cluster.members"));
        List<NodeName> voters = list.voters(value("cluster.voters"), members);
        Optional<ArbiterSettings> arbiter = new ArbiterKeys(given, problems).read(members);
        if (arbiter.isPresent() && role.equals(Optional.of(Role.WITNESS))) {
            report(
                    "cluster.members",
                    Phrase.of("names-members", members.size()),
                    Phrase.of("name-three-members", 3));
        }
        int clusterPort = port("cluster.port", Phrase.of("write-cluster-port", 65533), 65533);
        int httpPort = port("http.port", WRITE_PORT, HIGHEST);
        addHttpsDefaults();
        int httpsPort = value(HTTPS).isEmpty() ? 0 : port(HTTPS, WRITE_PORT, HIGHEST);
        checkPorts(clusterPort, httpPort, httpsPort);
        Optional<PlainHttp> plain =
                read(
                        PLAIN,
                        "no-http-way",
                        p ->
                                Arrays.stream(PlainHttp.values())
                                        .filter(known -> known.name().equalsIgnoreCase(p))
                                        .findFirst(),
                        p -> Phrase.of("write-or", "token", "loopback"));
        if (httpsPort == 0 && plain.equals(Optional.of(PlainHttp.LOOPBACK))) {
            report(PLAIN, Phrase.of("no-way-in"), Phrase.of("add-https"));
        }
        ProxySettings proxy =
                ProxySettings.read(
                        value(ProxySettings.PUBLIC_URL),
                        value(ProxySettings.TRUSTED_PROXIES),
                        problems);
        String secretFile = required("cluster.secret-file");
        String dataDirectory = required("data.directory");
        int most = NodeConfiguration.MOST_EVENT_DAYS;
        int eventDays =
                number("events.keep-days", "no-days", most, Phrase.of("write-number", 1, most));
        Optional<String> postgresql = Optional.of(value(POSTGRESQL)).filter(d -> !d.isEmpty());
        if (postgresql.isPresent() && !postgresql.get().startsWith("/")) {
            report(
                    POSTGRESQL,
                    Phrase.of("not-from-root", postgresql.get()),
                    Phrase.of("write-whole-directory"));
        }
        if (name.isPresent() && address.isPresent() && !members.isEmpty()) {
            checkSelf(name.get(), address.get(), members);
        }
        if (role.equals(Optional.of(Role.WITNESS))
                && !voters.isEmpty()
                && name.isPresent()
                && !voters.contains(name.get())) {
            report(
                    "cluster.voters",
                    Phrase.of("no-own-witness", name.get()),
                    Phrase.of("name-witness"));
        }
        if (!problems.isEmpty()) {
            return Checked.failed(problems);
        }
        return Checked.of(
                new NodeConfiguration(
                        name.orElseThrow(),
                        role.orElseThrow(),
                        address.orElseThrow().toString(),
                        direct.map(IpAddress::toString),
                        clusterName.orElseThrow(),
                        members,
                        voters,
                        clusterPort,
                        secretFile,
                        httpPort,
                        httpsPort,
                        dataDirectory,
                        eventDays,
                        postgresql,
                        plain.orElseThrow(),
                        arbiter,
                        proxy,
                        handsOver.orElseThrow()));
    }

    /** The properties parser treats a trailing comment as part of the value. */
    private String withoutComment(String key, String value) {
        Matcher comment = COMMENT.matcher(value);
        if (!comment.matches()) {
            return value;
        }
        report(key, Phrase.of("comment-behind"), Phrase.of("write-comment"));
        return comment.group(1);
    }

    /**
     * The token runs commands as root, so other hosts send it over HTTPS unless the file says
     * otherwise.
     */
    private void addHttpsDefaults() {
        boolean exposed =
                !value("node.role").equalsIgnoreCase("witness")
                        && !value("node.address").matches("127\\..*|::1");
        if (value(PLAIN).isEmpty()) {
            given.put(PLAIN, exposed ? "loopback" : "token");
        }
        if (exposed && value(HTTPS).isEmpty() && value(PLAIN).equalsIgnoreCase("loopback")) {
            given.put(HTTPS, value("http.port").equals("8443") ? "9443" : "8443");
        }
    }

    private String value(String key) {
        return given.getOrDefault(key, KEYS.get(key).usual());
    }

    private String required(String key) {
        String value = value(key);
        if (value.isEmpty()) {
            String line = key + "=" + KEYS.get(key).example();
            report(
                    key,
                    Phrase.of("missing"),
                    switch (key) {
                        case "node.role" -> Phrase.of("add-role", line);
                        case "node.address" -> Phrase.of("add-own-address", line);
                        default -> Phrase.of("add-line", line);
                    });
        }
        return value;
    }

    private void report(String key, Phrase problem, Phrase mend) {
        problems.add(new Problem(key, problem, mend));
    }

    /**
     * Parses a value; if it is missing or invalid, reports that and returns empty.
     *
     * @param problem the phrase key for an invalid value
     */
    private <T> Optional<T> read(
            String key,
            String problem,
            Function<String, Optional<T>> meaning,
            Function<String, Phrase> mend) {
        String value = required(key);
        Optional<T> meant = value.isEmpty() ? Optional.empty() : meaning.apply(value);
        if (!value.isEmpty() && meant.isEmpty()) {
            report(key, Phrase.of(problem, value), mend.apply(value));
        }
        return meant;
    }

    private Optional<IpAddress> address(String key) {
        return read(
                key,
                "no-host-address",
                a -> IpAddress.parse(a).filter(IpAddress::isHost),
                a -> Phrase.of("write-own-address"));
    }

    /** Returns a positive number, or 0 if the value is invalid. */
    private int number(String key, String problem, int most, Phrase mend) {
        String digits = "[0-9]{1," + String.valueOf(most).length() + "}";
        return read(
                        key,
                        problem,
                        n ->
                                Optional.of(n)
                                        .filter(text -> text.matches(digits))
                                        .map(Integer::valueOf)
                                        .filter(number -> number >= 1 && number <= most),
                        n -> mend)
                .orElse(0);
    }

    private int port(String key, Phrase mend, int highest) {
        return number(key, "no-port", highest, mend);
    }

    private void checkPorts(int cluster, int http, int https) {
        Map<Integer, Phrase> users = new HashMap<>();
        if (cluster > 0) {
            users.put(cluster, Phrase.plain("cluster.port"));
            users.put(cluster + 1, Phrase.of("peer-port"));
            users.put(cluster + 2, Phrase.of("guard-port"));
        }
        checkPort(users, "http.port", http);
        checkPort(users, HTTPS, https);
    }

    private void checkPort(Map<Integer, Phrase> users, String key, int port) {
        Phrase other = port == 0 ? null : users.putIfAbsent(port, Phrase.plain(key));
        if (other != null) {
            report(key, Phrase.of("same-as", port, other), Phrase.of("choose-number"));
        }
    }

    private void checkSelf(NodeName name, IpAddress address, List<Member> members) {
        Optional<Member> self = members.stream().filter(m -> m.name().equals(name)).findFirst();
        if (self.isEmpty()) {
            report(
                    "cluster.members",
                    Phrase.of("no-own-member", name),
                    Phrase.of("add", name + "@" + address));
        } else if (!IpAddress.parse(self.get().address()).equals(Optional.of(address))) {
            report(
                    "cluster.members",
                    Phrase.of("other-own-address", name, self.get().address(), address),
                    Phrase.of("make-same"));
        }
    }
}
