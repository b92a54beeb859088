package io.understudy.aaa.login;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Proof;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Computes the attributes with which a client proves a password. A challenge has 16 bytes. */
public final class ClientCredentials {

    private ClientCredentials() {}

    /** Returns CHAP-Challenge and CHAP-Password (RFC 2865, section 2.2). */
    public static List<Attribute> chap(String password, byte[] challenge) {
        byte[] identifier = {1};
        byte[] digest = Proof.md5(identifier, password.getBytes(StandardCharsets.UTF_8), challenge);
        byte[] response =
                ByteBuffer.allocate(1 + digest.length).put(identifier).put(digest).array();
        return List.of(
                Attribute.of(Attribute.CHAP_CHALLENGE, challenge),
                Attribute.of(Attribute.CHAP_PASSWORD, response));
    }

    /** Returns MS-CHAP-Challenge and MS-CHAP2-Response (RFC 2548, section 2.3.2). */
    public static List<Attribute> msChap2(
            String user, String password, byte[] challenge, byte[] peerChallenge) {
        ByteBuffer response = ByteBuffer.allocate(MsChap2.LENGTH).put(2, peerChallenge);
        String withoutDomain = user.substring(user.indexOf('\\') + 1);
        byte[] challengeHash = new MsChap2(withoutDomain, challenge, response.array()).both();
        byte[] proof = MsChap2.ntResponse(NtHash.of(password), challengeHash);
        response.put(MsChap2.LENGTH - proof.length, proof);
        return List.of(
                new Attribute(Attribute.MICROSOFT, Attribute.MS_CHAP_CHALLENGE, challenge),
                new Attribute(Attribute.MICROSOFT, Attribute.MS_CHAP2_RESPONSE, response.array()));
    }
}
