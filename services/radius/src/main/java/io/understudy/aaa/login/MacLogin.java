package io.understudy.aaa.login;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Policy;
import java.util.Arrays;
import java.util.Optional;

/**
 * Recognises MAC authentication by the request. The name alone proves nothing: a student number of
 * twelve digits looks like a MAC address too.
 *
 * @param name the user name, read as a MAC address
 * @param station the Calling-Station-Id; empty text if there is none
 * @param callCheck whether Service-Type is Call-Check, which marks MAC authentication
 */
record MacLogin(MacAddress name, String station, boolean callCheck) {

    private static final int SERVICE_TYPE = 6;
    private static final byte[] CALL_CHECK = {0, 0, 0, 10};

    /** Returns empty if the user name, without its domain, cannot be a MAC address. */
    static Optional<MacLogin> candidate(Packet request) {
        return MacAddress.read(Policy.person(request.text(Attribute.USER_NAME)))
                .map(
                        name ->
                                new MacLogin(
                                        name,
                                        request.text(Attribute.CALLING_STATION_ID),
                                        request.first(SERVICE_TYPE)
                                                .filter(a -> Arrays.equals(a.value(), CALL_CHECK))
                                                .isPresent()));
    }

    /** Returns whether the device itself shows that this is MAC authentication. */
    boolean isConfirmedByDevice() {
        return callCheck || MacAddress.read(station).filter(name::equals).isPresent();
    }

    /**
     * Returns why a login is refused although its password, if one is needed, is right. A MAC
     * address is no secret, so it is valid only where the device sees no other one.
     *
     * @param open whether the account has no password
     * @param addressAsPassword whether the request's password is the address
     */
    Optional<String> refusal(boolean open, boolean addressAsPassword) {
        boolean otherStation =
                MacAddress.read(station).filter(seen -> !seen.equals(name)).isPresent();
        if (otherStation && (open || addressAsPassword || callCheck)) {
            return Optional.of("the name is a hardware address, and the device sees " + station);
        }
        if (open && !addressAsPassword && !isConfirmedByDevice()) {
            return Optional.of(
                    "the account has no password and is valid for MAC authentication only");
        }
        return Optional.empty();
    }
}
