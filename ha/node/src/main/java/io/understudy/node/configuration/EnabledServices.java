package io.understudy.node.configuration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.json.Json;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.hostcheck.Findings;
import io.understudy.node.service.BuiltInServices;
import io.understudy.node.service.BundledCommand;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Completes a group file that omits a service which {@code understudy service enable} added. The
 * service and what it depends on are copied from the current configuration; only {@code disable}
 * removes it.
 */
final class EnabledServices {

    private static final String INSTANCES = "instances";
    private static final String SERVICES = "services";
    private static final String DATABASES = "databases";
    private static final String ADDRESSES = "addresses";
    private static final String COPIES = "copies";
    private static final String FILES = "files";
    private static final String NAME = "name";

    /** The replicated directory that enabling presence adds. */
    private static final String UPLOADS = "presence-uploads";

    /**
     * The completed file.
     *
     * @param notices one for each service that was kept
     */
    record Result(List<GroupConfiguration> groups, List<Sentence> notices) {}

    private final GroupConfiguration current;
    private final GroupConfiguration wanted;
    private final ObjectNode source;
    private final ObjectNode target;

    private EnabledServices(GroupConfiguration current, GroupConfiguration wanted) {
        this.current = current;
        this.wanted = wanted;
        source = Json.STRICT.valueToTree(GroupFile.toTree(current));
        target = Json.STRICT.valueToTree(GroupFile.toTree(wanted));
    }

    /**
     * Returns the groups of {@code file} with the enabled services that it omits.
     *
     * @throws InvalidConfigurationException if the file conflicts with one of them
     */
    static Result keep(
            List<GroupConfiguration> current,
            List<GroupConfiguration> file,
            ValidationContext context)
            throws InvalidConfigurationException {
        Set<String> kept = new LinkedHashSet<>();
        List<Object> trees = new ArrayList<>();
        for (GroupConfiguration wanted : file) {
            GroupConfiguration existing =
                    current.stream()
                            .filter(group -> group.name().equals(wanted.name()))
                            .findFirst()
                            .orElse(wanted);
            EnabledServices merge = new EnabledServices(existing, wanted);
            kept.addAll(merge.keepOmitted(current, file));
            trees.add(Json.STRICT.convertValue(merge.target, Object.class));
        }
        if (kept.isEmpty()) {
            return new Result(file, List.of());
        }
        Checked<List<GroupConfiguration>> merged = GroupFile.read(trees, context);
        if (!merged.isGood()) {
            List<Problem> problems = new ArrayList<>();
            problems.add(
                    new Problem(
                            "",
                            Phrase.of("configuration.conflicts", String.join(", ", kept)),
                            Phrase.of("configuration.conflicts.next")));
            problems.addAll(merged.problems());
            throw new InvalidConfigurationException(problems);
        }
        return new Result(
                merged.orThrow(),
                kept.stream()
                        .map(name -> Findings.notice("SERVICE_KEPT", Map.of(NAME, name)))
                        .toList());
    }

    private List<String> keepOmitted(
            List<GroupConfiguration> cluster, List<GroupConfiguration> file) {
        List<String> kept = new ArrayList<>();
        for (InstanceConfiguration instance : current.instances()) {
            for (ServiceConfiguration service : instance.services()) {
                if (service.start().equals(BundledCommand.of(service.name()))
                        && !lists(cluster, file, instance, service.name())) {
                    keepWithDependencies(instance, service.name());
                    kept.add(service.name());
                }
            }
        }
        return kept;
    }

    /**
     * A file may change the service's command, or run it under another name or elsewhere. Another
     * group that runs it already, as with presence, does not replace it.
     */
    private boolean lists(
            List<GroupConfiguration> cluster,
            List<GroupConfiguration> file,
            InstanceConfiguration instance,
            String name) {
        boolean sameName =
                FixedParts.find(file, instance).stream()
                        .flatMap(found -> found.services().stream())
                        .anyMatch(service -> service.name().equals(name));
        List<String> otherGroups =
                cluster.stream()
                        .filter(group -> !group.equals(current) && runs(group, name))
                        .map(GroupConfiguration::name)
                        .toList();
        return sameName
                || file.stream()
                        .anyMatch(
                                group -> !otherGroups.contains(group.name()) && runs(group, name));
    }

    private static boolean runs(GroupConfiguration group, String name) {
        return group.instances().stream()
                .flatMap(any -> any.services().stream())
                .flatMap(service -> BuiltInServices.commandOf(service).stream())
                .anyMatch(name::equals);
    }

    private void keepWithDependencies(InstanceConfiguration instance, String service) {
        ObjectNode from = instanceIn(source, instance).orElseThrow();
        ObjectNode to = keepInstance(instance);
        keepElement(from, to, SERVICES, NAME, service);
        keepBackups(from, to);
        if (!service.equals("devices")) {
            keepAddresses(instance);
        }
        if (service.equals("presence")) {
            keepElement(from, to, FILES, "path", UPLOADS);
            keepUsers();
            keepStartLimit();
        }
    }

    /** Returns the instance in the file. One that the file omits is added without its services. */
    private ObjectNode keepInstance(InstanceConfiguration instance) {
        if (instanceIn(target, instance).isEmpty()) {
            keepElement(source, target, INSTANCES, NAME, instance.name().value());
            instanceIn(target, instance).orElseThrow().remove(SERVICES);
            if (!instance.home().equals(current.nodes().get(0))) {
                target.set("assignment", source.get("assignment"));
            }
        }
        return instanceIn(target, instance).orElseThrow();
    }

    /** A built-in service uses the first database of its instance. */
    private static void keepBackups(ObjectNode from, ObjectNode to) {
        if (from.path(DATABASES).path(0).path(COPIES).asBoolean()
                && to.path(DATABASES).path(0) instanceof ObjectNode database) {
            database.put(COPIES, true);
            keepKey(from, to, COPIES);
        }
    }

    /** A service without an address is reached at that of an instance which has no database. */
    private void keepAddresses(InstanceConfiguration instance) {
        for (InstanceConfiguration home : current.instances()) {
            if (home.equals(instance)
                    || (instance.addresses().isEmpty() && home.databases().isEmpty())) {
                instanceIn(target, home)
                        .ifPresent(
                                to ->
                                        keepKey(
                                                instanceIn(source, home).orElseThrow(),
                                                to,
                                                ADDRESSES));
            }
        }
    }

    private void keepUsers() {
        for (InstanceConfiguration home : current.instances()) {
            if (home.services().stream().anyMatch(service -> service.kind() == ServiceKind.USERS)) {
                ObjectNode from = instanceIn(source, home).orElseThrow();
                ObjectNode to = keepInstance(home);
                keepElement(from, to, SERVICES, "kind", "users");
                keepKey(from, to, ADDRESSES);
            }
        }
    }

    /** Presence needs more time than the default profile allows; single values start from that. */
    private void keepStartLimit() {
        Duration limit = current.timers().startLimit();
        if (wanted.timers().startLimit().equals(Timers.FAST.startLimit())
                && limit.compareTo(Timers.FAST.startLimit()) > 0) {
            ObjectNode timers =
                    target.get("timers") instanceof ObjectNode values
                            ? values
                            : target.putObject("timers");
            timers.put(Timer.START_LIMIT.key(), DurationText.format(limit));
        }
    }

    private static void keepKey(ObjectNode from, ObjectNode to, String key) {
        if (from.has(key)) {
            to.putIfAbsent(key, from.get(key));
        }
    }

    /** Copies a missing element of a list to its current position, so that the order stays. */
    private static void keepElement(
            ObjectNode from, ObjectNode to, String list, String key, String value) {
        int index = indexOf(from.path(list), key, value);
        if (index >= 0 && indexOf(to.path(list), key, value) < 0) {
            JsonNode copy = from.get(list).get(index).deepCopy();
            to.withArrayProperty(list).insert(index, copy);
        }
    }

    private static Optional<ObjectNode> instanceIn(
            ObjectNode group, InstanceConfiguration instance) {
        JsonNode instances = group.path(INSTANCES);
        return Optional.ofNullable(
                (ObjectNode) instances.get(indexOf(instances, NAME, instance.name().value())));
    }

    private static int indexOf(JsonNode list, String key, String value) {
        return IntStream.range(0, list.size())
                .filter(i -> list.get(i).path(key).asText().equals(value))
                .findFirst()
                .orElse(-1);
    }
}
