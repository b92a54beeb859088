package io.understudy.node.protect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.parse.Scalars;
import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.node.face.ProtectionPlan.PlanEntry;
import io.understudy.node.paths.PathRules;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The instance that is being planned, with the reason for each part. */
final class Draft {

    final ObjectNode instance = GroupTrees.object();
    final List<PlanEntry> entries = new ArrayList<>();
    final Set<PlanEntry> warnings = new LinkedHashSet<>();
    final Set<PlanEntry> obstacles = new LinkedHashSet<>();

    /** What both hosts need. */
    final Set<String> packages = new TreeSet<>();

    /** The units and jobs that the user has left out. */
    final Set<String> without = new HashSet<>();

    /** Whether a profile or the user has said which database server it uses, if any. */
    boolean knowsDatabase;

    /** The MariaDB schema whose MEMORY tables may be converted; empty if there is none. */
    String memorySchema = "";

    /** The paths that the user wants mirrored, and those that the user wants copied. */
    final Set<String> mirrored = new HashSet<>();

    final Set<String> copied = new HashSet<>();

    /** The paths that the user or a profile has named. */
    final Set<String> listed = new HashSet<>();

    /** A profile's mirror settings, other than its paths. */
    final ObjectNode mirrorKeys = GroupTrees.object();

    private final Set<String> foundToCompare = new HashSet<>();

    /** Returns the name that a unit gives to a service or an instance. */
    static String nameOf(String unit) {
        return unit.replaceFirst("(@-)?\\.service$", "").replaceAll("[^\\w-]+", "-");
    }

    static boolean isCritical(JsonNode service) {
        return Scalars.flag(GroupTrees.plain(service.get("critical")))
                .orElse(!service.path("runs").asText().equals("both"));
    }

    void warn(String key, Object... values) {
        warnings.add(new PlanEntry("", "", Phrase.of(key, values)));
    }

    void refuse(String field, Phrase why) {
        obstacles.add(new PlanEntry(field, "", why.asSentence()));
    }

    List<String> values(String kind) {
        return entries.stream()
                .filter(one -> one.kind().equals(kind))
                .map(PlanEntry::value)
                .toList();
    }

    List<String> units() {
        return instance.path("services").findValuesAsText("unit");
    }

    private boolean isLeftOut(String name) {
        return without.contains(name) || without.contains(name.replaceFirst("\\.service$", ""));
    }

    void addService(ObjectNode service, Phrase reason) {
        if (service.has("unit")
                && (isLeftOut(service.path("unit").asText())
                        || units().contains(service.path("unit").asText()))) {
            return;
        }
        instance.withArrayProperty("services").add(service);
        entries.add(
                new PlanEntry(
                        "service",
                        service.path(service.has("unit") ? "unit" : "name").asText(),
                        reason));
        describeProbe(service.path("probe"), reason);
    }

    void addUnit(String unit, boolean critical, Phrase reason) {
        addService(
                GroupTrees.object()
                        .put("name", nameOf(unit))
                        .put("kind", "systemd")
                        .put("unit", unit)
                        .put("critical", critical),
                reason);
    }

    /** Sets the probe of the first service; an empty one removes it. */
    void setProbe(JsonNode probe, Phrase reason) {
        setProbe(instance.at("/services/0"), probe, reason);
    }

    void setProbe(String unit, JsonNode probe, Phrase reason) {
        GroupTrees.find(instance.path("services"), "unit", unit)
                .ifPresent(service -> setProbe(service, probe, reason));
    }

    private void setProbe(JsonNode entry, JsonNode probe, Phrase reason) {
        if (entry instanceof ObjectNode service) {
            String former = describe(service.path("probe"));
            entries.removeIf(one -> one.kind().equals("probe") && one.value().equals(former));
            service.remove("probe");
            if (!probe.isEmpty()) {
                service.set("probe", probe);
            }
            describeProbe(probe, reason);
        }
    }

    private void describeProbe(JsonNode probe, Phrase reason) {
        if (!probe.isEmpty()) {
            entries.add(new PlanEntry("probe", describe(probe), reason));
        }
    }

    private static String describe(JsonNode probe) {
        return probe.propertyStream()
                .map(
                        one ->
                                one.getKey()
                                        + ": "
                                        + (one.getValue().isValueNode()
                                                ? one.getValue().asText()
                                                : one.getValue()))
                .collect(Collectors.joining(", "));
    }

    void addDatabase(ObjectNode database, Phrase reason) {
        instance.withArrayProperty("databases").add(database);
        entries.add(
                new PlanEntry(
                        "database",
                        database.path("adopt").asText(database.path("name").asText()),
                        reason));
    }

    static ObjectNode database(InstalledServer server) {
        return GroupTrees.object()
                .put("name", "db")
                .put("engine", server.engine())
                .put("adopt", server.directory())
                .put("port", server.port());
    }

    boolean replicates(String path) {
        return values("files").stream().anyMatch(outer -> PathRules.within(path, outer));
    }

    /** Returns whether a path is replicated, compared or declared local. */
    boolean accountsFor(String path) {
        return Stream.of("files", "database", "compare", "local")
                .flatMap(kind -> values(kind).stream())
                .anyMatch(outer -> PathRules.within(path, outer));
    }

    void addPath(String path, Phrase reason) {
        addFiles(GroupTrees.object().put("path", path), reason);
    }

    /** Of two nested paths, the outer one stays. */
    void addFiles(JsonNode files, Phrase reason) {
        String path = files.path("path").asText();
        if (!replicates(path)) {
            removePaths(inner -> PathRules.within(inner, path));
            Predicate<String> covered =
                    one -> foundToCompare.contains(one) && PathRules.within(one, path);
            if (instance.get("compare") instanceof ArrayNode compared) {
                compared.removeIf(one -> covered.test(one.asText()));
            }
            entries.removeIf(one -> one.kind().equals("compare") && covered.test(one.value()));
            instance.withArrayProperty("files").add(files);
            entries.add(new PlanEntry("files", path, reason));
        }
    }

    /** Compares a path that was found, until a directory around it is replicated. */
    void compareFound(String path, Phrase reason) {
        if (!values("compare").contains(path)) {
            foundToCompare.add(path);
            addText("compare", path, reason);
        }
    }

    void removePaths(Predicate<String> unwanted) {
        instance.withArrayProperty("files")
                .removeIf(one -> unwanted.test(one.path("path").asText()));
        entries.removeIf(one -> one.kind().equals("files") && unwanted.test(one.value()));
    }

    /** Adds to {@code jobs}, {@code compare} or {@code local}. */
    void addText(String key, String value, Phrase reason) {
        if (!values(key).contains(value) && !isLeftOut(value)) {
            instance.withArrayProperty(key).add(value);
            entries.add(new PlanEntry(key, value, reason));
        }
    }

    /** Returns whether an instance has one of these units, database servers or replicated paths. */
    boolean sharesWith(InstanceConfiguration other) {
        return other.units().stream().anyMatch(units()::contains)
                || other.absoluteFiles().stream()
                        .anyMatch(
                                theirs ->
                                        replicates(theirs)
                                                || values("files").stream()
                                                        .anyMatch(
                                                                ours ->
                                                                        PathRules.within(
                                                                                ours, theirs)))
                || other.databases().stream()
                        .flatMap(one -> one.adoption().stream())
                        .anyMatch(one -> values("database").contains(one.directory()));
    }

    /** Takes the paths that are local or compared out of what an instance replicates. */
    void exclude(ObjectNode from) {
        for (String path :
                Stream.concat(values("local").stream(), values("compare").stream()).toList()) {
            from.withArrayProperty("files").removeIf(one -> one.path("path").asText().equals(path));
            for (JsonNode files : from.path("files")) {
                String outer = files.path("path").asText();
                if (PathRules.within(path, outer)) {
                    String pattern = path.substring(outer.length());
                    ArrayNode patterns = ((ObjectNode) files).withArrayProperty("exclude");
                    patterns.removeIf(one -> one.asText().equals(pattern)).add(pattern);
                }
            }
        }
    }

    /** Returns the plan as a profile, for the user to edit. */
    ObjectNode asProfile(List<String> mirroredPaths) {
        ObjectNode profile = GroupTrees.object().putPOJO("packages", List.copyOf(packages));
        profile.setAll(instance.deepCopy().remove(List.of("addresses")));
        if (!mirroredPaths.isEmpty()) {
            profile.withArrayProperty("files")
                    .removeIf(one -> mirroredPaths.contains(one.path("path").asText()));
            mirroredPaths.forEach(profile.putObject("mirror").putArray("paths")::add);
        }
        if (knowsDatabase) {
            profile.withArrayProperty("databases");
        }
        return memorySchema.isEmpty()
                ? profile
                : profile.put("convert-memory-tables", memorySchema);
    }

    /**
     * Returns an existing instance with this application added. Of a shared unit, only the probe is
     * new.
     */
    ObjectNode addedTo(ObjectNode existing, String application) {
        ObjectNode merged = existing.deepCopy();
        instance.properties()
                .forEach(
                        key -> {
                            if (key.getValue().isArray()) {
                                ArrayNode list = merged.withArrayProperty(key.getKey());
                                key.getValue()
                                        .forEach(
                                                item ->
                                                        merge(
                                                                key.getKey(),
                                                                list,
                                                                item.deepCopy(),
                                                                application));
                            } else {
                                merged.putIfAbsent(key.getKey(), key.getValue());
                            }
                        });
        return merged;
    }

    private static void merge(String key, ArrayNode list, JsonNode item, String application) {
        Predicate<String> known =
                field ->
                        item.has(field)
                                && list.valueStream()
                                        .anyMatch(one -> one.path(field).equals(item.path(field)));
        boolean present =
                switch (key) {
                    case "services" ->
                            known.test("unit") && (!item.has("probe") || known.test("probe"));
                    case "databases" -> known.test("adopt");
                    case "files" ->
                            list.valueStream()
                                    .anyMatch(
                                            one ->
                                                    PathRules.within(
                                                            item.path("path").asText(),
                                                            one.path("path").asText()));
                    default -> list.valueStream().anyMatch(item::equals);
                };
        if (!present) {
            if (key.equals("files")) {
                list.removeIf(
                        inner ->
                                PathRules.within(
                                        inner.path("path").asText(), item.path("path").asText()));
            }
            if (key.equals("services") && item instanceof ObjectNode service) {
                if (known.test("unit")) {
                    service.retain("name", "probe", "interval", "delay", "critical")
                            .put("kind", "probe");
                }
                if (known.test("name")) {
                    service.put("name", application + "-" + service.path("name").asText());
                }
            }
            list.add(item);
        }
    }
}
