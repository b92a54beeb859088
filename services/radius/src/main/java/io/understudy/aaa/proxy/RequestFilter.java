package io.understudy.aaa.proxy;

import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import java.util.List;
import java.util.Set;

/**
 * Limits the attributes that are forwarded to a realm's home servers.
 *
 * @param listed forwarded besides those that authentication and accounting cannot do without
 */
record RequestFilter(List<Dictionary.Entry> listed) {

    private static final int FIRST_ACCOUNTING = 40;
    private static final int LAST_ACCOUNTING = 53;
    private static final int EVENT_TIMESTAMP = 55;
    private static final Set<Integer> NEEDED =
            Set.of(
                    Attribute.PROXY_STATE,
                    ProxyAttributes.CLASS,
                    ProxyAttributes.EAP_KEY_NAME,
                    EVENT_TIMESTAMP);

    /** For a federation. RFC 2865 requires the address or the identifier of the NAS. */
    static final List<String> FEDERATION =
            List.of(
                    "Calling-Station-Id",
                    "Chargeable-User-Identity",
                    "Framed-MTU",
                    "NAS-Identifier",
                    "NAS-IP-Address",
                    "NAS-IPv6-Address",
                    "NAS-Port-Type",
                    "Operator-Name");

    boolean allows(Attribute one) {
        return isNeeded(one)
                || listed.stream()
                        .anyMatch(
                                entry ->
                                        entry.vendor() == one.vendor()
                                                && entry.type() == one.type());
    }

    private static boolean isNeeded(Attribute one) {
        return EapRequest.isCredential(one)
                || (one.vendor() == 0
                        && (NEEDED.contains(one.type())
                                || (one.type() >= FIRST_ACCOUNTING
                                        && one.type() <= LAST_ACCOUNTING)));
    }
}
