package io.understudy.aaa.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyFileValuesTest {

    @ParameterizedTest
    @ValueSource(strings = {"3.10", "NO", "on", "007", "1e3", ".inf"})
    void valuesAreReadAsTheirKeysExpect(String name, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve(name), "shared");
        String yaml =
                """
                servers:
                  NAME: { host: 127.0.0.1, secret-file: NAME, port: "1645", acct-port: 1_646 }
                realms:
                  "*": { servers: [NAME], group: NAME, strip-realm: "true", accounting: Off }
                """;
        Path file = Files.writeString(directory.resolve("proxy.yaml"), yaml.replace("NAME", name));
        ProxySettings.Route route = ProxyFile.read(file, Set.of(), false).routes().get("*");
        assertEquals(Optional.of(name), route.group());
        assertEquals(1645, route.servers().get(0).authPort());
        assertTrue(route.stripRealm());
        assertFalse(route.accounting());
    }
}
