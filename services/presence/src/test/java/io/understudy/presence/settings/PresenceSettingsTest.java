package io.understudy.presence.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PresenceSettingsTest {

    @TempDir private Path directory;

    private PresenceSettings read(int clusterPort, String line) throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("presence.properties"),
                        """
                        presence.domain=chat.example.org
                        presence.certificate-file=chat.pem
                        presence.key-file=presence.key
                        """
                                + line);
        Map<String, String> environment =
                Map.of(
                        "UNDERSTUDY_STATE_FILE", directory.resolve("run/state").toString(),
                        "UNDERSTUDY_NODE_PORTS", "cluster.port TCP 10.77.0.1 " + clusterPort,
                        "UNDERSTUDY_DATABASE_1_NAME", "chat",
                        "UNDERSTUDY_DATABASE_1_USER", "chat",
                        "UNDERSTUDY_DATABASE_1_PASSWORD_FILE", "password",
                        "UNDERSTUDY_DATABASE_1_HOST", "10.77.0.1",
                        "UNDERSTUDY_DATABASE_1_PORT", "5432");
        return PresenceSettings.read(file, environment, "alpha");
    }

    @Test
    void theDefaultLinkPortAvoidsTheDefaultClusterPort() throws IOException {
        assertEquals(22004, read(22001, "").linkPort());
    }

    @Test
    void aSiteThatMovedTheClusterPortKeepsItsLinkPort() throws IOException {
        assertEquals(22001, read(24001, "").linkPort());
    }

    @Test
    void aLinkPortEqualToTheClusterPortIsRefusedWithBothKeys() {
        String message =
                assertThrows(
                                IllegalArgumentException.class,
                                () -> read(22001, "presence.link-port=22001"))
                        .getMessage();

        assertTrue(message.startsWith("presence.link-port and cluster.port "), message);
    }

    @Test
    void theWebPortAndArchiveExpiryCanBeTurnedOff() throws IOException {
        ChatFeatures features =
                read(22001, "presence.web-port=Off\npresence.archive-retention-days=off")
                        .features();

        assertTrue(features.webPort().isEmpty());
        assertTrue(features.archiveRetention().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "presence.web-port=5222",
                "presence.web-port=no",
                "presence.upload-url=http://chat.example.org/upload",
                "presence.upload-max-mb=0",
                "presence.push-services=https://push.example.org"
            })
    void aWrongFeatureSettingIsRefusedWithItsKey(String line) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> read(22001, line)).getMessage();

        assertTrue(message.startsWith(line.split("=", 2)[0] + " "), message);
    }

    @Test
    void theDefaultAddressCoversAnIpv6VirtualAddress() throws IOException {
        List<String> both = List.of("10.77.0.100", "fd00:77::100");

        assertEquals("::", read(22001, "").listenAddress(both));
        assertEquals("0.0.0.0", read(22001, "").listenAddress(List.of("10.77.0.100")));
        assertEquals("10.77.0.1", read(22001, "presence.address=10.77.0.1").listenAddress(both));
    }
}
