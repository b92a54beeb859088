package io.understudy.aaa.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A password from inside an EAP conversation reaches the rules without an EAP-Message. */
class AuthTypeWithinEapTest {

    private final Packet plain =
            new Packet(
                    1, 0, new byte[20], List.of(RadiusRequests.text(Attribute.USER_PASSWORD, "x")));
    private final Packet withinEap =
            new EapRequest(
                            plain,
                            new Device("ap", new byte[1], Device.Demand.NO),
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))
                    .withCredentials("ann", plain.attributes().get(0))
                    .packet();

    private static Ruling rule(String op, String type, Packet request) {
        List<AttributeRow> rows = List.of(new AttributeRow(1, "ann", "Auth-Type", op, type));
        return new Policy(new PolicyTables(null, rows, null, null, null, null), ZoneOffset.UTC)
                .ruleOn("ann", request, Instant.EPOCH);
    }

    @Test
    void eapAllowsOnlyThat() {
        assertEquals(Optional.empty(), rule(":=", "EAP", withinEap).refusal());
        assertTrue(rule(":=", "EAP", plain).refusal().isPresent());
    }

    @Test
    void anAcceptThatOnlyFillsInDoesNotWaiveIt() {
        assertEquals(Optional.empty(), rule("=", "Accept", withinEap).open());
        assertTrue(rule("=", "Accept", plain).open().isPresent());
    }
}
