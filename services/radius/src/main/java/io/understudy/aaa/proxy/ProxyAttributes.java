package io.understudy.aaa.proxy;

import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.HopKey;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.proxy.ProxySettings.Route;
import io.understudy.aaa.proxy.ProxySettings.Server;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rewrites attributes between device and home server. The State of a challenge is prefixed with a
 * tag of the server that sent it, so either node can route the next request without shared memory.
 */
final class ProxyAttributes {

    static final int CLASS = 25;
    static final int SESSION_TIMEOUT = 27;
    static final int PROMPT = 76;
    static final int CHARGEABLE_USER_IDENTITY = 89;
    static final int EAP_KEY_NAME = 102;
    private static final int OPERATOR_NAME = 126;
    private static final String REALM_NAMESPACE = "1";
    private static final int TAG_LENGTH = 6;
    private static final int MAX_VALUE = 253;

    /** Reply attributes that grant nothing on this network. */
    private static final Set<Integer> HARMLESS =
            Set.of(
                    Attribute.REPLY_MESSAGE,
                    CLASS,
                    SESSION_TIMEOUT,
                    PROMPT,
                    CHARGEABLE_USER_IDENTITY,
                    EAP_KEY_NAME);

    private ProxyAttributes() {}

    /** Returns the attributes to forward, still encrypted with the device's secret. */
    static List<Attribute> ofRequest(Packet request, Route route, Optional<String> operator) {
        // An EAP server compares User-Name with the identity inside the EAP message.
        boolean strip = route.stripRealm() && request.first(Attribute.EAP_MESSAGE).isEmpty();
        List<Attribute> result = new ArrayList<>();
        for (Attribute one : request.attributes()) {
            if (is(one, Attribute.USER_NAME) && strip) {
                result.add(
                        RadiusRequests.text(Attribute.USER_NAME, Policy.withoutDomain(one.text())));
            } else if (is(one, Attribute.STATE)
                    && route.servers().stream().anyMatch(server -> isStateOf(server, one))) {
                result.add(
                        Attribute.of(
                                Attribute.STATE,
                                Arrays.copyOfRange(one.value(), TAG_LENGTH, one.value().length)));
            } else if (!is(one, Attribute.MESSAGE_AUTHENTICATOR)
                    && route.filter().map(filter -> filter.allows(one)).orElse(true)) {
                result.add(one);
            }
        }
        if (request.first(Attribute.CHAP_PASSWORD).isPresent()
                && request.first(Attribute.CHAP_CHALLENGE).isEmpty()) {
            result.add(Attribute.of(Attribute.CHAP_CHALLENGE, request.authenticator()));
        }
        if (operator.isPresent() && result.stream().noneMatch(one -> is(one, OPERATOR_NAME))) {
            result.add(RadiusRequests.text(OPERATOR_NAME, REALM_NAMESPACE + operator.get()));
        }
        return result;
    }

    /** Returns the attributes for the device, still encrypted with the server's secret. */
    static List<Attribute> ofResponse(Packet response, Route route, Server server) {
        List<Attribute> result = new ArrayList<>();
        for (Attribute one : response.attributes()) {
            int tagged = TAG_LENGTH + one.value().length;
            if (is(one, Attribute.STATE)
                    && response.code() == Packet.ACCESS_CHALLENGE
                    && tagged <= MAX_VALUE) {
                result.add(
                        Attribute.of(
                                Attribute.STATE,
                                ByteBuffer.allocate(tagged)
                                        .put(tag(server))
                                        .put(one.value())
                                        .array()));
            } else if (!is(one, Attribute.MESSAGE_AUTHENTICATOR)
                    && !is(one, Attribute.PROXY_STATE)
                    && (route.trustReplies() || isHarmless(one))) {
                result.add(one);
            }
        }
        return result;
    }

    private static boolean isHarmless(Attribute one) {
        return EapRequest.isCredential(one)
                || HopKey.isMppe(one)
                || (one.vendor() == 0 && HARMLESS.contains(one.type()));
    }

    static boolean isStateOf(Server server, Attribute state) {
        return state.value().length > TAG_LENGTH
                && Arrays.equals(tag(server), Arrays.copyOf(state.value(), TAG_LENGTH));
    }

    private static byte[] tag(Server server) {
        return Arrays.copyOf(Proof.md5(server.name().getBytes(StandardCharsets.UTF_8)), TAG_LENGTH);
    }

    static boolean is(Attribute attribute, int type) {
        return attribute.vendor() == 0 && attribute.type() == type;
    }
}
