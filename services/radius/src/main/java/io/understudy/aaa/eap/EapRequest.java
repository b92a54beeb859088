package io.understudy.aaa.eap;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.RuleRequest;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A request of an EAP conversation.
 *
 * @param device its secret is the one that hides a password in the packet
 */
public record EapRequest(Packet packet, Device device, InetSocketAddress from) {

    private static final int MS_CHAP_RESPONSE = 1;
    private static final Set<Integer> STANDARD =
            Set.of(
                    Attribute.USER_NAME,
                    Attribute.USER_PASSWORD,
                    Attribute.CHAP_PASSWORD,
                    Attribute.CHAP_CHALLENGE,
                    Attribute.EAP_MESSAGE,
                    Attribute.STATE);
    private static final Set<Integer> MS_CHAP =
            Set.of(
                    MS_CHAP_RESPONSE,
                    Attribute.MS_CHAP_ERROR,
                    Attribute.MS_CHAP_CHALLENGE,
                    Attribute.MS_CHAP2_RESPONSE,
                    Attribute.MS_CHAP2_SUCCESS);

    /** Returns whether an attribute belongs to the authentication method, and not to the device. */
    public static boolean isCredential(Attribute attribute) {
        return attribute.vendor() == 0
                ? STANDARD.contains(attribute.type())
                : attribute.vendor() == Attribute.MICROSOFT && MS_CHAP.contains(attribute.type());
    }

    /** Returns the device's request with another name and other credentials. */
    public EapRequest withCredentials(String user, Attribute... credentials) {
        return merge(
                Stream.concat(
                        Stream.of(RadiusRequests.text(Attribute.USER_NAME, user)),
                        Stream.of(credentials)),
                packet,
                device);
    }

    /** Returns the device's request with the name and credentials from inside a tunnel. */
    public EapRequest withInner(Packet inner, byte[] secret) {
        return merge(
                inner.attributes().stream().filter(EapRequest::isCredential),
                inner,
                new Device(device.name(), secret, Device.Demand.NO));
    }

    private EapRequest merge(Stream<Attribute> credentials, Packet header, Device sender) {
        List<Attribute> all =
                Stream.concat(
                                credentials,
                                packet.attributes().stream().filter(a -> !isCredential(a)))
                        .toList();
        return new EapRequest(
                RuleRequest.withinEap(
                        new Packet(header.code(), header.identifier(), header.bytes(), all)),
                sender,
                from);
    }
}
