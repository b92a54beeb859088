package io.understudy.aaa.proxy;

import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.HopKey;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.settings.RadiusKeys;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The RADIUS clients that are proxies of a federation such as eduroam. They ask on behalf of other
 * sites, and so learn whether a login succeeds, but neither who the user is nor their local rights.
 *
 * @param configured whether the setting is present, even as {@code none}
 */
public record FederationClients(boolean configured, List<AddressRange> addresses) {

    private static final Set<Integer> SHARED =
            Set.of(
                    ProxyAttributes.SESSION_TIMEOUT,
                    ProxyAttributes.CHARGEABLE_USER_IDENTITY,
                    ProxyAttributes.EAP_KEY_NAME);

    /** The attributes that a challenge needs to ask the user for a second factor. */
    private static final Set<Integer> PROMPTS =
            Set.of(Attribute.REPLY_MESSAGE, ProxyAttributes.PROMPT);

    /**
     * Parses the setting.
     *
     * @throws IllegalArgumentException if it is neither a list of addresses nor {@code none}
     */
    public static FederationClients parse(Optional<String> setting) {
        return new FederationClients(
                setting.isPresent(),
                setting.filter(text -> !text.equalsIgnoreCase("none"))
                        .map(text -> AddressRange.list(RadiusKeys.FEDERATION_CLIENTS.key(), text))
                        .orElse(List.of()));
    }

    /** Returns whether requests from this address come from the federation. */
    public boolean contains(InetAddress client) {
        return addresses.stream().anyMatch(range -> range.contains(client));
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
