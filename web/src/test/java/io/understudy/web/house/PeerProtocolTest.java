package io.understudy.web.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * During a rolling upgrade, members of two releases talk to each other. Each message of release
 * 1.1.0 must still be readable, and today's types must still write every field of it.
 */
class PeerProtocolTest {
    private static final Map<String, PeerEndpoint<?, ?>> ENDPOINTS = new TreeMap<>();

    /**
     * The host check replaces these. A node of 1.1.0 takes a peer without them for a silent one.
     */
    private static final Set<String> RETIRED =
            Set.of(
                    "call /address/interfaces",
                    "call /configuration/features",
                    "call /copies/preflight",
                    "call /database/inspect",
                    "call /pairing/host",
                    "call /service/lacks",
                    "stream /application/packages",
                    "stream /pairing/inventory",
                    "stream /publish/check",
                    "stream /service/survey");

    @BeforeAll
    static void findEndpoints() throws ReflectiveOperationException {
        for (var type :
                new ClassFileImporter()
                        .withImportOption(new MainCode())
                        .importPackages(
                                "io.understudy.cluster",
                                "io.understudy.node",
                                "io.understudy.storage",
                                "io.understudy.backup",
                                "io.understudy.access",
                                "io.understudy.alerts",
                                "io.understudy.ejb",
                                "io.understudy.batch")) {
            for (JavaField declared : type.getFields()) {
                if (declared.getRawType().isEquivalentTo(PeerEndpoint.class)
                        && declared.getModifiers().contains(JavaModifier.STATIC)) {
                    Field field = declared.reflect();
                    field.setAccessible(true);
                    PeerEndpoint<?, ?> endpoint = (PeerEndpoint<?, ?>) field.get(null);
                    assertNull(
                            ENDPOINTS.put(key(endpoint), endpoint), field + " is declared twice");
                }
            }
        }
    }

    /** The frame that opens the request, and its path. */
    private static String key(PeerEndpoint<?, ?> endpoint) {
        String frame =
                switch (endpoint.kind()) {
                    case CALL, MEMBER_CALL -> "call";
                    case NODE_CALL, STREAM -> "stream";
                    case CHANNEL, MEMBER_CHANNEL -> "channel";
                };
        return frame + " " + endpoint.path();
    }

    static List<JsonNode> released() throws IOException {
        try (InputStream in =
                PeerProtocolTest.class.getResourceAsStream("peer-messages-1.1.0.jsonl")) {
            return Json.STRICT.readerFor(JsonNode.class).<JsonNode>readValues(in).readAll().stream()
                    .filter(message -> !RETIRED.contains(message.get("endpoint").asText()))
                    .toList();
        }
    }

    @ParameterizedTest(name = "message {index}")
    @MethodSource("released")
    void aReleasedMessageIsReadAndWrittenWithAllItsFields(JsonNode message) throws IOException {
        String key = message.get("endpoint").asText();
        PeerEndpoint<?, ?> endpoint = ENDPOINTS.get(key);
        assertNotNull(endpoint, key + " is gone, but members of 1.1.0 use it");

        assertRoundTrip(key + " request", message.get("request"), endpoint.request());
        assertRoundTrip(key + " response", message.get("response"), endpoint.response());
    }

    @Test
    void everyEndpointIsReleasedOrKnownToBeNewer() throws IOException {
        Set<String> newer = new TreeSet<>(ENDPOINTS.keySet());
        released().forEach(message -> newer.remove(message.get("endpoint").asText()));

        assertEquals(
                Set.of(
                        "call /casting/arm",
                        "call /copies/link",
                        "call /database-certificate",
                        "call /guard/supersede",
                        "stream /cluster-backup/copy",
                        "stream /cluster-backup/flaws",
                        "stream /cluster-backup/notes",
                        "stream /host/check"),
                newer,
                "Callers of a new endpoint must cope with a peer that does not know it; then list it here.");
    }

    private static void assertRoundTrip(String where, JsonNode released, Class<?> type)
            throws IOException {
        if (released != null) {
            Object value = PeerJson.read(Json.STRICT.writeValueAsBytes(released), type);
            assertContains(where, released, Json.STRICT.readTree(PeerJson.write(value)));
        }
    }

    private static void assertContains(String where, JsonNode released, JsonNode today) {
        assertNotNull(today, where + " is no longer written");
        if (released.isObject()) {
            released.properties()
                    .forEach(
                            field ->
                                    assertContains(
                                            where + "." + field.getKey(),
                                            field.getValue(),
                                            today.get(field.getKey())));
        } else if (released.isArray()) {
            assertEquals(released.size(), today.size(), where);
            for (int i = 0; i < released.size(); i++) {
                assertContains(where + "[" + i + "]", released.get(i), today.get(i));
            }
        } else {
            assertEquals(released, today, where);
        }
    }
}
