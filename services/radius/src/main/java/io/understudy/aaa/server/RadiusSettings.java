package io.understudy.aaa.server;

import static io.understudy.part.settings.ListenPorts.Protocol.TCP;
import static io.understudy.part.settings.ListenPorts.Protocol.UDP;

import io.understudy.aaa.change.SessionAttributes;
import io.understudy.aaa.directory.DirectoryPlace;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.policy.PolicyOptions;
import io.understudy.aaa.policy.Realms;
import io.understudy.aaa.proxy.FederationClients;
import io.understudy.aaa.proxy.ProxyFile;
import io.understudy.aaa.proxy.ProxySettings;
import io.understudy.aaa.radsec.RadSecSettings;
import io.understudy.aaa.store.CapacitySettings;
import io.understudy.aaa.store.SecretEncryption;
import io.understudy.aaa.tunnel.EapOptions;
import io.understudy.aaa.tunnel.TunnelSettings;
import io.understudy.part.settings.ListenPorts;
import io.understudy.part.settings.PartFile;
import io.understudy.part.store.PartDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The server's settings, as its configuration file has them.
 *
 * @param node the name under which this server's answers are recorded
 * @param addresses where it listens; empty for all addresses of the host
 * @param activeAddresses where it listens too while its node is the active one
 * @param limitPerDevice packets of one address in a second
 * @param data where this server keeps what it writes
 * @param policyFile devices and users, where there is no database
 * @param dictionaryDirectory the site's attribute dictionaries
 * @param database where devices, users and sessions are
 * @param keyFile the key for the secrets in the database, the same on all servers
 * @param encryption which secrets are encrypted with that key
 * @param capacity the user limit and the retention of history
 * @param stateFile where a node tells what changes while this server runs
 * @param tacacsPort where administrators of devices are answered; empty for nowhere
 * @param tunnels certificates for the methods of EAP that need them
 * @param directory where users are looked for whom the tables do not have
 */
public record RadiusSettings(
        String node,
        Set<InetAddress> addresses,
        Set<InetAddress> activeAddresses,
        int loginPort,
        int accountingPort,
        int limitPerDevice,
        Path data,
        Optional<Path> policyFile,
        Optional<Path> dictionaryDirectory,
        PolicyOptions rules,
        Duration poolLease,
        Optional<PartDatabase> database,
        Optional<Path> keyFile,
        SecretEncryption encryption,
        CapacitySettings capacity,
        Optional<Path> stateFile,
        Optional<Integer> tacacsPort,
        Optional<TunnelSettings> tunnels,
        Optional<RadSecSettings> radSec,
        Optional<ProxySettings> proxy,
        FederationClients federation,
        SessionAttributes sessionAttributes,
        Optional<DirectoryPlace> directory) {

    private static final String PROGRAM = "understudy-radius";
    private static final String AUTH_PORT = "radius.auth-port";
    private static final String ACCT_PORT = "radius.acct-port";
    private static final String POOL_LEASE = "radius.pool-lease-seconds";
    private static final String TACACS_PORT = "tacacs.port";
    private static final String CRL_FILES = "radius.user-crl-files";
    private static final Set<String> KEYS =
            Set.of(
                    "radius.addresses",
                    "radius.active-addresses",
                    AUTH_PORT,
                    ACCT_PORT,
                    "radius.limit-per-device",
                    "radius.policy-file",
                    Dictionary.DIRECTORY_KEY,
                    PolicyOptions.REALMS,
                    PolicyOptions.DEFAULT_PROFILE,
                    PolicyOptions.IGNORE_CASE,
                    POOL_LEASE,
                    "radius.key-file",
                    "radius.certificate-file",
                    "radius.certificate-key-file",
                    "radius.user-authority-file",
                    CRL_FILES,
                    FederationClients.KEY,
                    SessionAttributes.KEY,
                    SecretEncryption.KEY,
                    TACACS_PORT);

    /**
     * Reads a file of properties, as {@link PartFile} says.
     *
     * @param hostName the server's name if nothing else gives it one
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if something in it is wrong; the message says what
     */
    public static RadiusSettings read(Path file, Map<String, String> environment, String hostName)
            throws IOException {
        Set<String> keys = new HashSet<>(KEYS);
        keys.addAll(CapacitySettings.KEYS);
        keys.addAll(DirectoryPlace.KEYS);
        keys.addAll(EapOptions.KEYS);
        keys.addAll(RadSecSettings.KEYS);
        keys.add(ProxyFile.KEY);
        PartFile settings = PartFile.read(file, environment, keys);
        Optional<Path> policyFile = settings.path("radius.policy-file");
        Optional<PartDatabase> database = settings.database("radius", PROGRAM);
        if (policyFile.isEmpty()) {
            database = database.or(() -> settings.toldDatabase(PROGRAM));
        }
        if (policyFile.isPresent() == database.isPresent()) {
            throw new IllegalArgumentException(
                    "it needs either database.addresses or radius.policy-file");
        }
        Set<InetAddress> addresses = addresses(settings, "radius.addresses");
        List<String> listening = addresses.stream().map(InetAddress::getHostAddress).toList();
        ListenPorts ports = new ListenPorts(environment);
        Optional<RadSecSettings> radSec =
                RadSecSettings.read(
                        settings, port -> ports.reserve(RadSecSettings.PORT, TCP, listening, port));
        Realms realms = Realms.parse(settings.text(PolicyOptions.REALMS).orElse(""));
        FederationClients federation =
                FederationClients.parse(settings.text(FederationClients.KEY));
        return new RadiusSettings(
                settings.node(hostName),
                addresses,
                addresses(settings, "radius.active-addresses"),
                ports.reserve(AUTH_PORT, UDP, listening, settings.number(AUTH_PORT, 1812, 65_535)),
                ports.reserve(ACCT_PORT, UDP, listening, settings.number(ACCT_PORT, 1813, 65_535)),
                settings.number("radius.limit-per-device", 5_000, 1_000_000),
                settings.path("data.directory").orElseGet(() -> settings.beside("radius")),
                policyFile,
                settings.path(Dictionary.DIRECTORY_KEY),
                new PolicyOptions(
                        realms,
                        settings.text(PolicyOptions.DEFAULT_PROFILE),
                        PolicyOptions.ignoresCase(settings.text(PolicyOptions.IGNORE_CASE))),
                Duration.ofSeconds(settings.number(POOL_LEASE, 86_400, 31_536_000)),
                database,
                settings.path("radius.key-file"),
                SecretEncryption.read(
                        settings.text(SecretEncryption.KEY),
                        settings.text("radius.key-file").isPresent()),
                CapacitySettings.read(settings),
                settings.stateFile(),
                settings.text(TACACS_PORT)
                        .map(text -> settings.number(TACACS_PORT, 0, 65_535))
                        .map(port -> ports.reserve(TACACS_PORT, TCP, listening, port)),
                tunnels(settings),
                radSec,
                settings.path(ProxyFile.KEY)
                        .map(
                                path ->
                                        ProxyFile.read(
                                                path,
                                                realms.names(),
                                                radSec.isPresent(),
                                                federation.configured())),
                federation,
                SessionAttributes.parse(settings.text(SessionAttributes.KEY).orElse("")),
                DirectoryPlace.read(settings));
    }

    private static Optional<TunnelSettings> tunnels(PartFile settings) {
        Optional<Path> certificate = settings.path("radius.certificate-file");
        Optional<Path> key = settings.path("radius.certificate-key-file");
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException(
                    "radius.certificate-file and radius.certificate-key-file belong together");
        }
        Optional<Path> users = settings.path("radius.user-authority-file");
        List<Path> crls =
                Stream.of(settings.text(CRL_FILES).orElse("").split(","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .map(settings::beside)
                        .toList();
        if (!crls.isEmpty() && users.isEmpty()) {
            throw new IllegalArgumentException(CRL_FILES + " needs radius.user-authority-file");
        }
        EapOptions options = EapOptions.read(settings);
        return certificate.map(
                file -> new TunnelSettings(file, key.orElseThrow(), users, crls, options));
    }

    private static Set<InetAddress> addresses(PartFile settings, String key) throws IOException {
        String text = settings.text(key).orElse("");
        Set<InetAddress> addresses = new HashSet<>();
        for (String word : text.isBlank() ? new String[0] : text.split("\\s*,\\s*")) {
            byte[] address = AddressRange.address(word);
            if (address.length == 0) {
                throw new IllegalArgumentException(key + ": '" + word + "' is no address");
            }
            addresses.add(InetAddress.getByAddress(address));
        }
        return Set.copyOf(addresses);
    }
}
