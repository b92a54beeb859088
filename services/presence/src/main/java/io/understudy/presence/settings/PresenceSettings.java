package io.understudy.presence.settings;

import static io.understudy.part.settings.ListenPorts.Protocol.TCP;

import io.understudy.part.settings.ListenPorts;
import io.understudy.part.settings.PartFile;
import io.understudy.part.settings.Setting;
import io.understudy.part.store.PartDatabase;
import io.understudy.presence.name.ChatNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The presence service's settings, as its file and its node have them.
 *
 * @param instance whose service it is
 * @param domain what stands behind the {@code @} in users' addresses
 * @param certificateFile PEM with the domain's key and certificates
 * @param keyFile by which the two servers know one another; the same on both nodes
 * @param address at which ejabberd always listens
 * @param homeAddresses at which it listens while the home that is named is served here
 * @param linkPort at which the other node's server is reached
 * @param defaultContactGroup of new users; empty for none
 * @param ejabberdPrefix below which ejabberd is installed
 * @param tablesFile ejabberd's own description of its tables
 * @param upgradeCommand which a shell runs while ejabberd is stopped for an upgrade
 */
public record PresenceSettings(
        String node,
        String instance,
        String domain,
        Path certificateFile,
        Path keyFile,
        String address,
        Map<String, String> homeAddresses,
        int port,
        int linkPort,
        int loginsPerSecond,
        String defaultContactGroup,
        Optional<UserDirectory> directory,
        ChatFeatures features,
        Path ejabberdPrefix,
        Path tablesFile,
        Optional<String> upgradeCommand,
        PartDatabase database,
        Path stateFile,
        Path data) {

    static final String DOMAIN_NAME = "[a-z0-9]([a-z0-9.-]*[a-z0-9])?";

    private static final String IP = "\\d{1,3}(\\.\\d{1,3}){3}|[\\p{XDigit}:.]*:[\\p{XDigit}:.]*";

    /** The default link port wherever the node leaves it free: existing firewalls expect it. */
    private static final int PREFERRED_LINK_PORT = 22_001;

    /**
     * Reads a file of properties.
     *
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if something in it is wrong; the message says what
     */
    public static PresenceSettings read(Path path, Map<String, String> environment, String hostName)
            throws IOException {
        PartFile file = PartFile.read(path, environment, PresenceKeys.ALL);
        Path state =
                needed(file.stateFile(), "a node that starts it as a service with 'runs: both'");
        String domain =
                matching(
                        PresenceKeys.DOMAIN,
                        needed(file.text(PresenceKeys.DOMAIN), PresenceKeys.DOMAIN.key())
                                .toLowerCase(Locale.ROOT),
                        DOMAIN_NAME,
                        "a name like chat.example.org");
        String address =
                matching(
                        PresenceKeys.ADDRESS,
                        file.value(PresenceKeys.ADDRESS),
                        IP,
                        "an address like 0.0.0.0 or ::");
        ListenPorts ports = new ListenPorts(environment);
        int linkPort =
                file.text(PresenceKeys.LINK_PORT).isEmpty() && ports.isFree(PREFERRED_LINK_PORT)
                        ? PREFERRED_LINK_PORT
                        : file.number(PresenceKeys.LINK_PORT);
        // The link listens on the node's address, as the database does.
        List<String> nodeAddress =
                Stream.ofNullable(environment.get("UNDERSTUDY_DATABASE_1_HOST")).toList();
        Path prefix = file.path(PresenceKeys.PREFIX).orElse(Path.of("/usr"));
        return new PresenceSettings(
                file.node(hostName),
                environment.getOrDefault("UNDERSTUDY_INSTANCE", ""),
                domain,
                needed(
                        file.path(PresenceKeys.CERTIFICATE),
                        PresenceKeys.CERTIFICATE + ": clients log in by TLS only"),
                needed(
                        file.path(PresenceKeys.KEY_FILE),
                        PresenceKeys.KEY_FILE + ": the two servers know one another by it"),
                address,
                homeAddresses(file),
                ports.reserve(
                        PresenceKeys.PORT.key(),
                        TCP,
                        List.of(address),
                        file.number(PresenceKeys.PORT)),
                ports.reserve(PresenceKeys.LINK_PORT.key(), TCP, nodeAddress, linkPort),
                file.number(PresenceKeys.LOGIN_RATE),
                matching(
                                PresenceKeys.CONTACT_GROUP,
                                file.value(PresenceKeys.CONTACT_GROUP),
                                "|" + ChatNames.GROUP,
                                "one name without @ or commas, or none")
                        .replaceFirst("^none$", ""),
                UserDirectory.of(file),
                reserved(ChatFeatures.read(file, domain), ports, address),
                prefix,
                file.path(PresenceKeys.TABLES).orElse(prefix.resolve("share/ejabberd/sql/pg.sql")),
                file.text(PresenceKeys.UPGRADE_COMMAND).filter(command -> !command.isEmpty()),
                needed(
                        file.toldDatabase("understudy-presence"),
                        "a database in its instance, or presence with a database in another group"),
                state,
                file.dataDirectory().orElse(state.getParent().resolveSibling("presence")));
    }

    /** Returns where to listen: the IPv4 wildcard is widened if a virtual address is IPv6. */
    public String listenAddress(List<String> virtualAddresses) {
        boolean ipv6 = virtualAddresses.stream().anyMatch(one -> one.contains(":"));
        return ipv6 && address.equals("0.0.0.0") ? "::" : address;
    }

    private static ChatFeatures reserved(ChatFeatures features, ListenPorts ports, String address) {
        features.webPort()
                .ifPresent(
                        port ->
                                ports.reserve(
                                        PresenceKeys.WEB_PORT.key(), TCP, List.of(address), port));
        if (!features.pushServices().isEmpty()) {
            ports.reserve(
                    PresenceKeys.S2S_PORT.key(), TCP, List.of(address), features.serverPort());
        }
        return features;
    }

    private static Map<String, String> homeAddresses(PartFile file) {
        Map<String, String> addresses = new HashMap<>();
        Stream.of(file.value(PresenceKeys.HOME_ADDRESSES).split("[,\\s]+"))
                .filter(one -> !one.isEmpty())
                .map(
                        one ->
                                matching(
                                                PresenceKeys.HOME_ADDRESSES,
                                                one,
                                                "[\\w-]+=(" + IP + ")",
                                                "pairs like chat-a=10.77.0.101")
                                        .split("=", 2))
                .forEach(pair -> addresses.put(pair[0], pair[1]));
        return Map.copyOf(addresses);
    }

    private static <T> T needed(Optional<T> value, String what) {
        return value.orElseThrow(() -> new IllegalArgumentException("it needs " + what));
    }

    private static String matching(Setting key, String value, String pattern, String form) {
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException(key + " takes " + form + ", not '" + value + "'");
        }
        return value;
    }
}
