package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.web.json.JsonBody;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What a release answered to GET requests, by path, before it was stopped. */
record ReleasedAnswers(JsonNode byPath) {

    static ReleasedAnswers read(Path file) throws IOException {
        return new ReleasedAnswers(JsonBody.MAPPER.readTree(file.toFile()));
    }

    JsonNode get(String path) {
        return byPath.required(path);
    }

    /**
     * Checks that today's value has everything that the release answered. Objects may gain fields.
     *
     * @param ignored fields that are not stored
     */
    static void assertKept(String what, JsonNode released, Object today, String... ignored)
            throws IOException {
        assertFalse(released.isEmpty(), "the fixture has no " + what);
        List<String> differences = new ArrayList<>();
        JsonNode tree = JsonBody.MAPPER.readTree(JsonBody.MAPPER.writeValueAsBytes(today));
        compare(what, released, tree, Set.of(ignored), differences);
        assertEquals(List.of(), differences);
    }

    private static void compare(
            String path, JsonNode old, JsonNode now, Set<String> ignored, List<String> found) {
        if (old.isObject()) {
            for (String name : (Iterable<String>) old::fieldNames) {
                if (!ignored.contains(name)) {
                    compare(path + "/" + name, old.get(name), now.path(name), ignored, found);
                }
            }
        } else if (old.isArray() && now.isArray() && old.size() == now.size()) {
            for (int i = 0; i < old.size(); i++) {
                compare(path + "/" + i, old.get(i), now.get(i), ignored, found);
            }
        } else if (!old.equals(now)) {
            found.add(path + " was " + old + " and is " + now);
        }
    }
}
