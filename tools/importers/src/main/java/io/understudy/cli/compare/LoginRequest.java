package io.understudy.cli.compare;

import io.understudy.aaa.login.ClientCredentials;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.RadiusRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One Access-Request of the requests file.
 *
 * @param line where it begins
 * @param attributes all but the password
 * @param password empty for a login without one, as by MAC address
 */
record LoginRequest(
        int line, String user, List<Attribute> attributes, Optional<Password> password) {

    /** The ways to prove a password, with the names that radclient has for them. */
    enum Method {
        PAP("User-Password"),
        CHAP("CHAP-Password"),
        MS_CHAP2("MS-CHAP-Password");

        private final String attribute;

        Method(String attribute) {
            this.attribute = attribute;
        }

        static Optional<Method> of(String attribute) {
            return List.of(values()).stream()
                    .filter(method -> method.attribute.equalsIgnoreCase(attribute))
                    .findFirst();
        }
    }

    record Password(Method method, String text) {
        @Override
        public String toString() {
            return method.name();
        }
    }

    /**
     * Encodes the request for one server, with a Message-Authenticator.
     *
     * @param nonce 16 random bytes. Both servers get the same, so that they derive the same keys.
     */
    byte[] encode(RadiusRequests encoder, byte[] nonce) {
        byte[] authenticator = encoder.authenticator();
        List<Attribute> all = new ArrayList<>(attributes);
        password.ifPresent(
                given ->
                        all.addAll(
                                switch (given.method()) {
                                    case PAP ->
                                            List.of(encoder.password(given.text(), authenticator));
                                    case CHAP -> ClientCredentials.chap(given.text(), nonce);
                                    case MS_CHAP2 ->
                                            ClientCredentials.msChap2(
                                                    user, given.text(), nonce, nonce);
                                }));
        return encoder.login(true, authenticator, all.toArray(Attribute[]::new));
    }
}
