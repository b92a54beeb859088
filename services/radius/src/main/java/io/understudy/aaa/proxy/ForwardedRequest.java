package io.understudy.aaa.proxy;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.HopKey;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.proxy.ProxySettings.Server;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * A request for one home server, before a connection gives it an identifier.
 *
 * @param key hides its attributes and those of the response
 */
record ForwardedRequest(
        Server server, int code, HopKey key, List<Attribute> attributes, SecureRandom random) {

    private static final int AUTHENTICATOR_OFFSET = 4;
    private static final int AUTHENTICATOR_LENGTH = 16;

    static ForwardedRequest status(Server server, SecureRandom random) {
        return new ForwardedRequest(
                server, Packet.STATUS_SERVER, newKey(server, random), List.of(), random);
    }

    /** Encrypts a device's attributes for the server. */
    static ForwardedRequest of(
            Server server,
            int code,
            List<Attribute> attributes,
            HopKey device,
            SecureRandom random) {
        HopKey key = newKey(server, random);
        return new ForwardedRequest(
                server,
                code,
                key,
                attributes.stream().map(one -> device.reencrypt(one, key)).toList(),
                random);
    }

    private static HopKey newKey(Server server, SecureRandom random) {
        byte[] authenticator = new byte[AUTHENTICATOR_LENGTH];
        random.nextBytes(authenticator);
        return new HopKey(server.secret(), authenticator);
    }

    byte[] encode(int identifier) {
        RadiusRequests writer = new RadiusRequests(random, server.secret(), identifier);
        Attribute[] all = attributes.toArray(Attribute[]::new);
        return switch (code) {
            case Packet.STATUS_SERVER -> writer.status();
            case Packet.ACCOUNTING_REQUEST -> writer.accounting(all);
            default -> writer.login(true, key.authenticator(), all);
        };
    }

    /** Returns why a packet is not a valid response to the bytes that were sent. */
    Optional<String> problemOf(byte[] sent, Packet response) {
        if (!new RadiusRequests(random, server.secret(), 0).isAnswered(sent, response)) {
            return Optional.of("its response is signed with another secret");
        }
        boolean expected =
                switch (response.code()) {
                    case Packet.ACCESS_ACCEPT, Packet.ACCESS_REJECT, Packet.ACCESS_CHALLENGE ->
                            code != Packet.ACCOUNTING_REQUEST;
                    case Packet.ACCOUNTING_RESPONSE -> code != Packet.ACCESS_REQUEST;
                    default -> false;
                };
        if (!expected) {
            return Optional.of("its response has the unexpected code " + response.code());
        }
        if (code != Packet.ACCESS_REQUEST || !mustBeSigned(response)) {
            return Optional.empty();
        }
        byte[] covered = response.bytes().clone();
        System.arraycopy(
                sent, AUTHENTICATOR_OFFSET, covered, AUTHENTICATOR_OFFSET, AUTHENTICATOR_LENGTH);
        if (!Proof.hasMessageAuthenticator(
                new Packet(response.code(), response.identifier(), covered, response.attributes()),
                server.secret())) {
            return Optional.of("its response has no valid Message-Authenticator");
        }
        // Older servers sign only their responses to EAP.
        if (!isEap()) {
            server.hasSigned().set(true);
        }
        return Optional.empty();
    }

    private boolean isEap() {
        return attributes.stream()
                .anyMatch(a -> a.vendor() == 0 && a.type() == Attribute.EAP_MESSAGE);
    }

    /**
     * Proxies reject logins of unknown realms without a Message-Authenticator. See CVE-2024-3596.
     */
    private boolean mustBeSigned(Packet response) {
        return server.signsResponses()
                || response.first(Attribute.MESSAGE_AUTHENTICATOR).isPresent()
                || ((isEap() || server.hasSigned().get())
                        && response.code() != Packet.ACCESS_REJECT);
    }
}
