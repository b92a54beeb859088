package io.understudy.node.protect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Adds an instance to the tree of a group file, and takes one out. */
final class GroupTrees {

    /** Ends the name of the empty instance that stays in a group, which cannot be without one. */
    private static final String PLACEHOLDER = "-released";

    private GroupTrees() {}

    static ObjectNode object() {
        return Json.LENIENT.createObjectNode();
    }

    /** A scalar that the YAML reader has kept as it was written becomes text. */
    static JsonNode json(Object tree) {
        if (tree instanceof Map<?, ?> map) {
            ObjectNode object = object();
            map.forEach((key, value) -> object.set(String.valueOf(key), json(value)));
            return object;
        }
        if (tree instanceof List<?> list) {
            return Json.LENIENT
                    .createArrayNode()
                    .addAll(list.stream().map(GroupTrees::json).toList());
        }
        return Json.LENIENT.valueToTree(
                tree == null || tree instanceof Boolean || tree instanceof Number
                        ? tree
                        : tree.toString());
    }

    static Object plain(JsonNode tree) {
        return Json.LENIENT.convertValue(tree, Object.class);
    }

    static ObjectNode of(GroupConfiguration group) {
        return (ObjectNode) json(GroupFile.toTree(group));
    }

    static ObjectNode newGroup(String name, String home, String backup) {
        ObjectNode group = object().put("group", name);
        group.putArray("nodes").add(home).add(backup);
        return group;
    }

    /** Returns the entry of a list that has this value at a key. */
    static Optional<ObjectNode> find(JsonNode list, String key, String value) {
        return list.valueStream()
                .filter(one -> one.path(key).asText().equals(value))
                .map(ObjectNode.class::cast)
                .findFirst();
    }

    static boolean isPlaceholder(JsonNode instance) {
        return instance.path("name").asText().endsWith(PLACEHOLDER)
                && instance.propertyStream()
                        .allMatch(key -> Set.of("name", "home").contains(key.getKey()));
    }

    /** Returns a copy with this instance, in the place of the one of its name or at the end. */
    static ObjectNode with(ObjectNode group, ObjectNode instance) {
        ObjectNode changed = group.deepCopy();
        ArrayNode instances =
                changed.withArrayProperty("instances").removeIf(GroupTrees::isPlaceholder);
        find(instances, "name", instance.path("name").asText())
                .orElseGet(instances::addObject)
                .removeAll()
                .setAll(instance);
        return assign(changed);
    }

    static ObjectNode without(ObjectNode group, String name) {
        ObjectNode changed = group.deepCopy();
        ArrayNode instances =
                changed.withArrayProperty("instances")
                        .removeIf(one -> one.path("name").asText().equals(name));
        if (instances.isEmpty()) {
            instances
                    .addObject()
                    .put("name", name.substring(0, Math.min(name.length(), 50)) + PLACEHOLDER)
                    .set("home", group.at("/instances/0/home"));
        }
        return assign(changed);
    }

    /** Sets the assignment that fits the homes of the instances. */
    private static ObjectNode assign(ObjectNode group) {
        List<JsonNode> homes =
                group.path("instances")
                        .valueStream()
                        .map(one -> one.path("home"))
                        .distinct()
                        .toList();
        if (!group.path("assignment").asText().equals("none")) {
            group.put("assignment", homes.size() > 1 ? "balanced" : "active-standby");
            if (homes.size() == 1) {
                List<JsonNode> nodes =
                        Stream.concat(homes.stream(), group.path("nodes").valueStream())
                                .distinct()
                                .toList();
                group.putArray("nodes").addAll(nodes);
            }
        }
        return group;
    }
}
