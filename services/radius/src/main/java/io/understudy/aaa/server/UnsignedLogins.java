package io.understudy.aaa.server;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Detects a wrong secret in a PAP login without Message-Authenticator. */
final class UnsignedLogins {

    private UnsignedLogins() {}

    /**
     * Returns whether the password decrypts to random bytes. A real password, even a wrong one in a
     * legacy encoding, almost always ends in padding.
     *
     * @param rejected whether the login was rejected; a rule may accept it without a password
     */
    static boolean hasWrongSecret(Packet request, byte[] secret, boolean rejected) {
        Optional<Attribute> hidden = request.first(Attribute.USER_PASSWORD);
        if (request.code() != Packet.ACCESS_REQUEST
                || hidden.isEmpty()
                || request.first(Attribute.MESSAGE_AUTHENTICATOR).isPresent()) {
            return false;
        }
        byte[] password = Proof.password(request, hidden.get().value(), secret);
        if (password.length < hidden.get().value().length) {
            return false;
        }
        String text = new String(password, StandardCharsets.UTF_8);
        return text.indexOf(0xfffd) >= 0 && (rejected || text.chars().anyMatch(c -> c < ' '));
    }
}
