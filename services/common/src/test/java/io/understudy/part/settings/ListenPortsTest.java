package io.understudy.part.settings;

import static io.understudy.part.settings.ListenPorts.Protocol.TCP;
import static io.understudy.part.settings.ListenPorts.Protocol.UDP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenPortsTest {

    private final ListenPorts ports =
            new ListenPorts(
                    Map.of(
                            "UNDERSTUDY_NODE_PORTS",
                            "http.port TCP 10.77.0.1 8080,https.port TCP 0.0.0.0 8443",
                            "UNDERSTUDY_DATABASE_1_HOST",
                            "10.77.0.1",
                            "UNDERSTUDY_DATABASE_1_PORT",
                            "5432"));

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, 8080, http.port in the node file",
        "10.77.0.1, 8080, http.port in the node file",
        "10.77.0.100, 8443, https.port in the node file",
        "::, 5432, the database's port in the group file"
    })
    void aClashIsRefusedWithBothKeys(String address, int port, String other) {
        String message =
                assertThrows(
                                IllegalArgumentException.class,
                                () -> ports.reserve("licences.port", TCP, List.of(address), port))
                        .getMessage();

        assertTrue(message.startsWith("licences.port and " + other + " both use TCP"), message);
    }

    @Test
    void anotherAddressOrProtocolIsNoClash() {
        assertEquals(8080, ports.reserve("licences.port", TCP, List.of("10.77.0.100"), 8080));
        assertEquals(8443, ports.reserve("radius.auth-port", UDP, List.of(), 8443));
    }

    @Test
    void twoKeysOfOneServiceClash() {
        ports.reserve("radius.auth-port", UDP, List.of(), 1812);

        String message =
                assertThrows(
                                IllegalArgumentException.class,
                                () -> ports.reserve("radius.acct-port", UDP, List.of(), 1812))
                        .getMessage();

        assertTrue(message.startsWith("radius.acct-port and radius.auth-port both use"), message);
    }
}
