package io.understudy.ejb.services;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import io.understudy.ejb.services.PlacementRules.Choice;
import io.understudy.json.Json;
import io.understudy.node.service.BundledCommand;
import io.understudy.presence.ejabberd.UploadDirectories;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

/** Adds a service to a group file, or removes it, and leaves everything else as it is. */
final class GroupEditor {

    private static final String NAME = "name";
    private static final String SERVICES = "services";
    private static final String FILES = "files";
    private static final String USERS = "users";

    /** The first start of presence creates tables and compiles modules. */
    private static final Duration PRESENCE_START = Duration.ofMinutes(2);

    private final ObjectNode group;
    private final Timers timers;
    private final List<Phrase> changes = new ArrayList<>();

    /** Edits an existing group. */
    GroupEditor(GroupConfiguration existing) {
        group = Json.STRICT.valueToTree(GroupFile.toTree(existing));
        timers = existing.timers();
    }

    /** Starts a new group. */
    GroupEditor(String name, List<NodeName> nodes) {
        group = Json.STRICT.createObjectNode().put("group", name);
        nodes.forEach(node -> group.withArrayProperty("nodes").add(node.value()));
        timers = Timers.FAST;
        List<String> names = nodes.stream().map(NodeName::value).toList();
        changes.add(Phrase.of("services.change.group", name, String.join(", ", names)));
    }

    /**
     * Adds what the service lacks.
     *
     * @param external its former entry, if it runs from a properties file; else null
     * @param databasePort for a new database
     */
    void add(ServiceType type, Choice choice, Map<String, Object> external, int databasePort) {
        ObjectNode instance = addInstances(choice);
        ObjectNode entry = external == null ? entry(type) : Json.STRICT.valueToTree(external);
        if (!contains(instance, entry)) {
            addDatabase(instance, type.defaultName(), databasePort, external == null);
            addService(instance, entry);
        }
        if (type == ServiceType.PRESENCE) {
            choice.placement().homes().forEach(this::addUsers);
            addUploads(instance);
        }
    }

    /** Adds what a further presence group lacks. Database and uploads are the first group's. */
    void joinPresence(Choice choice) {
        ObjectNode instance = addInstances(choice);
        ObjectNode entry = entry(ServiceType.PRESENCE);
        if (!contains(instance, entry)) {
            addService(instance, entry);
        }
        choice.placement().homes().forEach(this::addUsers);
    }

    /** Adds the missing instances and addresses; returns the instance of the service. */
    private ObjectNode addInstances(Choice choice) {
        Placement placement = choice.placement();
        List<String> homes = placement.homes();
        for (String home : homes) {
            ObjectNode instance =
                    instanceOrNew(
                            home,
                            home.equals(homes.get(0)) ? firstNode() : otherNode(homes.get(0)));
            for (String address : choice.newAddresses().getOrDefault(home, List.of())) {
                instance.withArrayProperty("addresses").add(address);
                changes.add(Phrase.of("services.change.address", address, home));
            }
        }
        return instanceOrNew(placement.instance(), homeOf(homes.get(0)));
    }

    private static boolean contains(ObjectNode instance, ObjectNode entry) {
        return find(instance.path(SERVICES), s -> s.path("start").equals(entry.get("start")))
                .isPresent();
    }

    private static ObjectNode entry(ServiceType type) {
        ObjectNode entry =
                Json.STRICT
                        .createObjectNode()
                        .put(NAME, type.id())
                        .put("kind", "process")
                        .put("runs", "both");
        entry.set("start", Json.STRICT.valueToTree(BundledCommand.of(type.id())));
        return entry;
    }

    private void addService(ObjectNode instance, ObjectNode entry) {
        instance.withArrayProperty(SERVICES).add(entry);
        changes.add(Phrase.of("services.change.service", name(entry), name(instance)));
    }

    private void addDatabase(ObjectNode instance, String name, int port, boolean withBackup) {
        ArrayNode databases = instance.withArrayProperty("databases");
        if (databases.isEmpty()) {
            databases
                    .addObject()
                    .put(NAME, name)
                    .put("engine", "postgresql")
                    .put("protection", "synchronous")
                    .put("port", port);
            changes.add(Phrase.of("services.change.database", name, port));
        } else {
            changes.add(
                    Phrase.of(
                            "services.change.shared-database",
                            name(databases.get(0)),
                            name(instance)));
        }
        ObjectNode database = (ObjectNode) databases.get(0);
        if (withBackup && !database.path("copies").asBoolean()) {
            database.put("copies", true);
            changes.add(Phrase.of("services.change.backup", name(database)));
        }
    }

    private void addUsers(String home) {
        ObjectNode instance = instance(home).orElseThrow();
        if (find(instance.path(SERVICES), GroupEditor::isUsers).isPresent()) {
            return;
        }
        ObjectNode users = Json.STRICT.createObjectNode().put(NAME, USERS).put("kind", USERS);
        users.putArray("after");
        addService(instance, users);
        if (timers.startLimit().compareTo(PRESENCE_START) < 0) {
            raiseStartLimit();
        }
    }

    /** A database that waits for its standby cannot share an instance with replicated files. */
    private void addUploads(ObjectNode instance) {
        boolean waits =
                find(
                                instance.path("databases"),
                                one -> one.path("withoutStandby").asText().equals("wait"))
                        .isPresent();
        if (!waits && find(instance.path(FILES), GroupEditor::isUploads).isEmpty()) {
            instance.withArrayProperty(FILES).addObject().put("path", UploadDirectories.REPLICATED);
            changes.add(
                    Phrase.of(
                            "presence.change.uploads",
                            UploadDirectories.REPLICATED,
                            name(instance)));
        }
    }

    private void removeUploads(ObjectNode instance) {
        if (instance.get(FILES) instanceof ArrayNode files) {
            for (int i = files.size() - 1; i >= 0; i--) {
                if (isUploads(files.get(i))) {
                    files.remove(i);
                    changes.add(
                            Phrase.of(
                                    "presence.change.uploads-removed",
                                    UploadDirectories.REPLICATED));
                }
            }
        }
    }

    private static boolean isUploads(JsonNode directory) {
        return directory.path("path").asText().equals(UploadDirectories.REPLICATED);
    }

    private void raiseStartLimit() {
        // Only the default profile has so short a limit, and single values start from it.
        ObjectNode values =
                group.path("timers").isObject()
                        ? (ObjectNode) group.get("timers")
                        : group.putObject("timers");
        String limit = PRESENCE_START.toMinutes() + "m";
        if (!values.path(Timer.START_LIMIT.key()).asText().equals(limit)) {
            values.put(Timer.START_LIMIT.key(), limit);
            changes.add(Phrase.of("services.change.group-key", Timer.START_LIMIT.key(), limit));
        }
    }

    private ObjectNode instanceOrNew(String name, String homeNode) {
        return instance(name).orElseGet(() -> addInstance(name, homeNode));
    }

    private ObjectNode addInstance(String name, String homeNode) {
        changes.add(Phrase.of("services.change.instance", name, homeNode));
        if (!homeNode.equals(firstNode())
                && group.path("assignment").asText("active-standby").equals("active-standby")) {
            group.put("assignment", "balanced");
            changes.add(Phrase.of("services.change.group-key", "assignment", "balanced"));
        }
        return group.withArrayProperty("instances")
                .addObject()
                .put(NAME, name)
                .put("home", homeNode);
    }

    /**
     * Removes a service, and for presence the homes' claims on their users.
     *
     * @return its entry
     */
    Map<String, Object> remove(ServiceType type, String instanceName, String service) {
        ObjectNode instance = instance(instanceName).orElseThrow();
        ObjectNode entry =
                find(instance.path(SERVICES), s -> name(s).equals(service)).orElseThrow();
        removeServices(instance, entry::equals);
        if (type == ServiceType.PRESENCE) {
            group.get("instances")
                    .forEach(home -> removeServices((ObjectNode) home, GroupEditor::isUsers));
            removeUploads(instance);
        }
        return Json.STRICT.convertValue(entry, new TypeReference<Map<String, Object>>() {});
    }

    private void removeServices(ObjectNode instance, Predicate<JsonNode> unwanted) {
        ArrayNode kept = Json.STRICT.createArrayNode();
        for (JsonNode service : instance.path(SERVICES)) {
            if (unwanted.test(service)) {
                changes.add(Phrase.of("services.change.removed", name(service), name(instance)));
            } else {
                kept.add(service);
            }
        }
        instance.set(SERVICES, kept);
    }

    /** Returns what was changed. */
    List<Phrase> changes() {
        return List.copyOf(changes);
    }

    /** Returns the group file. */
    String text() {
        return YamlDocument.write(group);
    }

    /** Returns one file with the groups of several editors. */
    static String text(List<GroupEditor> editors) {
        return YamlDocument.write(editors.stream().map(editor -> editor.group).toList());
    }

    private String firstNode() {
        return group.get("nodes").get(0).asText();
    }

    private String homeOf(String instance) {
        return instance(instance).orElseThrow().path("home").asText(firstNode());
    }

    private String otherNode(String instance) {
        JsonNode nodes = group.get("nodes");
        return homeOf(instance).equals(firstNode())
                ? nodes.get(nodes.size() - 1).asText()
                : firstNode();
    }

    private Optional<ObjectNode> instance(String name) {
        return find(group.path("instances"), instance -> name(instance).equals(name));
    }

    private static Optional<ObjectNode> find(JsonNode list, Predicate<JsonNode> wanted) {
        return StreamSupport.stream(list.spliterator(), false)
                .filter(wanted)
                .map(ObjectNode.class::cast)
                .findFirst();
    }

    private static boolean isUsers(JsonNode service) {
        return service.path("kind").asText().equals(USERS);
    }

    private static String name(JsonNode entry) {
        return entry.path(NAME).asText();
    }
}
