package io.understudy.aaa.proxy;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Which realms are forwarded, and where to. Realm names are in lower case.
 *
 * @param routes by {@code example.org}, {@code *.example.org} or {@code *}
 * @param localRealms no wildcard forwards these, or the realms below them
 * @param operatorName this site's domain for Operator-Name (RFC 5580)
 * @param federationHosts the home servers of the realms that lead to a federation
 */
public record ProxySettings(
        Map<String, Route> routes,
        Set<String> localRealms,
        Optional<String> operatorName,
        Set<String> federationHosts) {

    /**
     * A home server.
     *
     * @param certificateName present if it is reached by RadSec
     * @param signsResponses whether every login response must have a Message-Authenticator
     * @param hasSigned set once a response without EAP has had a valid one
     */
    record Server(
            String name,
            String host,
            int authPort,
            int acctPort,
            byte[] secret,
            Optional<String> certificateName,
            Duration timeout,
            boolean signsResponses,
            AtomicBoolean hasSigned) {}

    /**
     * How a realm is forwarded.
     *
     * @param servers in order of preference
     * @param group the local group whose rules apply to its users
     * @param trustReplies whether the home server may set VLANs, filters and privileges
     * @param filter empty if all attributes of a request are forwarded
     */
    record Route(
            String realm,
            List<Server> servers,
            boolean stripRealm,
            Optional<String> group,
            boolean trustReplies,
            boolean accounting,
            Optional<RequestFilter> filter) {}

    /** Returns the most specific route for a user name; empty if the user is local. */
    Optional<Route> route(String user) {
        int at = user.lastIndexOf('@');
        String realm =
                (at >= 0
                                ? user.substring(at + 1)
                                : user.substring(0, Math.max(0, user.indexOf('\\'))))
                        .toLowerCase(Locale.ROOT);
        if (!isRealm(realm)) {
            return Optional.empty();
        }
        if (routes.containsKey(realm)) {
            return Optional.of(routes.get(realm));
        }
        if (at < 0 || !realm.contains(".") || localRealms.contains(realm)) {
            return Optional.empty();
        }
        for (int dot = realm.indexOf('.'); dot >= 0; dot = realm.indexOf('.', dot + 1)) {
            Route wildcard = routes.get("*" + realm.substring(dot));
            if (wildcard != null || localRealms.contains(realm.substring(dot + 1))) {
                return Optional.ofNullable(wildcard);
            }
        }
        return Optional.ofNullable(routes.get("*"));
    }

    static boolean isRealm(String text) {
        return !("." + text + ".").contains("..")
                && text.codePoints()
                        .allMatch(c -> Character.isLetterOrDigit(c) || ".-_".indexOf(c) >= 0);
    }
}
