package io.understudy.aaa.proxy;

import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.HopKey;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.settings.RadiusKeys;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The RADIUS clients that are proxies of a federation such as eduroam. They ask on behalf of other
 * sites, and so learn whether a login succeeds, but neither who the user is nor their local rights.
 */
public final class FederationClients {

    private static final System.Logger LOG = System.getLogger(FederationClients.class.getName());

    private static final Set<Integer> SHARED =
            Set.of(
                    ProxyAttributes.SESSION_TIMEOUT,
                    ProxyAttributes.CHARGEABLE_USER_IDENTITY,
                    ProxyAttributes.EAP_KEY_NAME);

    /** The attributes that a challenge needs to ask the user for a second factor. */
    private static final Set<Integer> PROMPTS =
            Set.of(Attribute.REPLY_MESSAGE, ProxyAttributes.PROMPT);

    private final List<AddressRange> listed;
    private final Set<String> hosts;
    private final Map<String, List<InetAddress>> resolved = new ConcurrentHashMap<>();

    /**
     * Takes the addresses of the setting, or without one the home servers of the federations.
     *
     * @throws IllegalArgumentException if it is neither a list of addresses nor {@code none}
     */
    public FederationClients(Optional<String> setting, Optional<ProxySettings> proxy) {
        listed =
                setting.filter(text -> !text.equalsIgnoreCase("none"))
                        .map(text -> AddressRange.list(RadiusKeys.FEDERATION_CLIENTS.key(), text))
                        .orElse(List.of());
        hosts =
                proxy.filter(any -> setting.isEmpty())
                        .map(ProxySettings::federationHosts)
                        .orElse(Set.of());
    }

    /** Looks up the home servers' addresses. A name that does not resolve keeps its last ones. */
    public void resolve() {
        for (String host : hosts) {
            try {
                resolved.put(host, List.of(InetAddress.getAllByName(host)));
            } catch (UnknownHostException e) {
                LOG.log(System.Logger.Level.WARNING, "the home server {0} does not resolve", host);
            }
        }
    }

    /** Returns whether requests from this address come from the federation. */
    public boolean contains(InetAddress client) {
        return listed.stream().anyMatch(range -> range.contains(client))
                || resolved.values().stream().anyMatch(addresses -> addresses.contains(client));
    }

    /** Returns the part of a response that may leave the site. */
    public static List<Attribute> shareable(Packet request, int code, List<Attribute> response) {
        List<Attribute> result = new ArrayList<>();
        for (Attribute one : response) {
            if (ProxyAttributes.is(one, Attribute.USER_NAME)) {
                request.first(Attribute.USER_NAME).ifPresent(result::add);
            } else if (isShareable(one, code)) {
                result.add(one);
            }
        }
        return result;
    }

    private static boolean isShareable(Attribute one, int code) {
        if (EapRequest.isCredential(one) || HopKey.isMppe(one)) {
            return true;
        }
        return one.vendor() == 0
                && (SHARED.contains(one.type())
                        || (code == Packet.ACCESS_CHALLENGE && PROMPTS.contains(one.type())));
    }
}
