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
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.aaa.store.CapacitySettings;
import io.understudy.aaa.store.SecretEncryption;
import io.understudy.aaa.tunnel.EapOptions;
import io.understudy.aaa.tunnel.TunnelSettings;
import io.understudy.part.settings.ListenPorts;
import io.understudy.part.settings.PartFile;
import io.understudy.part.settings.Setting;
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
 * @param selfService the groups that may use self-service, blank for all; empty if it is off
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
        String sessionEnforcement,
        Optional<String> quotaMessage,
        Optional<PartDatabase> database,
        Optional<Path> keyFile,
        SecretEncryption encryption,
        CapacitySettings capacity,
        Optional<String> selfService,
        Optional<Path> stateFile,
        Optional<Integer> tacacsPort,
        Optional<TunnelSettings> tunnels,
        Optional<RadSecSettings> radSec,
        Optional<ProxySettings> proxy,
        FederationClients federation,
        boolean checksRevocation,
        SessionAttributes sessionAttributes,
        Optional<DirectoryPlace> directory) {

    /** Version 1.1 takes a name without this number for that of an older server. */
    private static final String PROGRAM = "understudy-radius-3";

    /**
     * Reads a file of properties, as {@link PartFile} says.
     *
     * @param hostName the server's name if nothing else gives it one
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if something in it is wrong; the message says what
     */
    public static RadiusSettings read(Path file, Map<String, String> environment, String hostName)
            throws IOException {
        PartFile settings = PartFile.read(file, environment, RadiusKeys.ALL);
        Optional<Path> policyFile = settings.path(RadiusKeys.POLICY_FILE);
        Optional<PartDatabase> database = settings.database("radius", PROGRAM);
        if (policyFile.isEmpty()) {
            database = database.or(() -> settings.toldDatabase(PROGRAM));
        }
        if (policyFile.isPresent() == database.isPresent()) {
            throw new IllegalArgumentException(
                    "it needs either database.addresses or radius.policy-file");
        }
        Set<InetAddress> addresses = addresses(settings, RadiusKeys.ADDRESSES);
        List<String> listening = addresses.stream().map(InetAddress::getHostAddress).toList();
        ListenPorts ports = new ListenPorts(environment);
        Optional<RadSecSettings> radSec =
                RadSecSettings.read(
                        settings,
                        port -> ports.reserve(RadiusKeys.RADSEC_PORT.key(), TCP, listening, port));
        Realms realms = Realms.parse(settings.value(RadiusKeys.REALMS));
        Optional<ProxySettings> proxy =
                settings.path(RadiusKeys.PROXY_FILE)
                        .map(path -> ProxyFile.read(path, realms.names(), radSec.isPresent()));
        return new RadiusSettings(
                settings.node(hostName),
                addresses,
                addresses(settings, RadiusKeys.ACTIVE_ADDRESSES),
                ports.reserve(
                        RadiusKeys.AUTH_PORT.key(),
                        UDP,
                        listening,
                        settings.number(RadiusKeys.AUTH_PORT)),
                ports.reserve(
                        RadiusKeys.ACCT_PORT.key(),
                        UDP,
                        listening,
                        settings.number(RadiusKeys.ACCT_PORT)),
                settings.number(RadiusKeys.LIMIT_PER_DEVICE),
                settings.dataDirectory().orElseGet(() -> settings.beside("radius")),
                policyFile,
                settings.path(RadiusKeys.DICTIONARIES),
                new PolicyOptions(
                        realms,
                        settings.text(RadiusKeys.DEFAULT_PROFILE),
                        PolicyOptions.ignoresCase(settings.text(RadiusKeys.IGNORE_CASE))),
                Duration.ofSeconds(settings.number(RadiusKeys.POOL_LEASE)),
                RadiusKeys.SESSION_ENFORCEMENT.choose(
                        settings.text(RadiusKeys.SESSION_ENFORCEMENT)),
                settings.text(RadiusKeys.QUOTA_MESSAGE)
                        .map(text -> Dictionary.parse("Reply-Message", text).text()),
                database,
                settings.path(RadiusKeys.KEY_FILE),
                SecretEncryption.read(
                        settings.text(RadiusKeys.ENCRYPT_SECRETS),
                        settings.text(RadiusKeys.KEY_FILE).isPresent()),
                CapacitySettings.read(settings),
                Optional.of(settings.value(RadiusKeys.SELF_SERVICE_GROUPS))
                        .filter(
                                groups ->
                                        RadiusKeys.SELF_SERVICE
                                                .choose(settings.text(RadiusKeys.SELF_SERVICE))
                                                .equals("yes")),
                settings.stateFile(),
                settings.optionalNumber(RadiusKeys.TACACS_PORT)
                        .map(
                                port ->
                                        ports.reserve(
                                                RadiusKeys.TACACS_PORT.key(),
                                                TCP,
                                                listening,
                                                port)),
                tunnels(settings),
                radSec,
                proxy,
                new FederationClients(settings.text(RadiusKeys.FEDERATION_CLIENTS), proxy),
                RadiusKeys.REVOCATION_CHECK
                        .choose(settings.text(RadiusKeys.REVOCATION_CHECK))
                        .equals("yes"),
                SessionAttributes.parse(settings.value(RadiusKeys.SESSION_ATTRIBUTES)),
                DirectoryPlace.read(settings));
    }

    private static Optional<TunnelSettings> tunnels(PartFile settings) {
        Optional<Path> certificate = settings.path(RadiusKeys.CERTIFICATE);
        Optional<Path> key = settings.path(RadiusKeys.CERTIFICATE_KEY);
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException(
                    "radius.certificate-file and radius.certificate-key-file belong together");
        }
        Optional<Path> users = settings.path(RadiusKeys.USER_CA);
        List<Path> crls = settings.paths(RadiusKeys.USER_CRLS);
        if (!crls.isEmpty() && users.isEmpty()) {
            throw new IllegalArgumentException(
                    RadiusKeys.USER_CRLS + " needs radius.user-authority-file");
        }
        EapOptions options = EapOptions.read(settings);
        return certificate.map(
                file -> new TunnelSettings(file, key.orElseThrow(), users, crls, options));
    }

    private static Set<InetAddress> addresses(PartFile settings, Setting key) throws IOException {
        String text = settings.value(key);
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
