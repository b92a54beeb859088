package io.understudy.core.config.groupfile;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.GroupConfiguration.Assignment;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile.Located;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.publish.Publication;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Validates groups against each other: unique names, one group per node (two for a secondary that
 * backs two primaries), and no port or address conflicts on a node.
 */
final class ClusterRules {

    /** Each has a thread and a connection. */
    private static final int MOST_DIRECTORIES = 128;

    private final List<Located<GroupConfiguration>> groups;
    private final List<Place> places = new ArrayList<>();
    private final ValidationContext context;
    private final List<Problem> problems = new ArrayList<>();

    private ClusterRules(List<Located<GroupConfiguration>> groups, ValidationContext context) {
        this.groups = groups;
        this.context = context;
        for (Located<GroupConfiguration> group : groups) {
            for (int i = 0; i < group.value().instances().size() && group.whole(); i++) {
                places.add(new Place(group, i, group.value().instances().get(i)));
            }
        }
    }

    /** An instance and its position in its group. */
    private record Place(
            Located<GroupConfiguration> group, int index, InstanceConfiguration instance) {

        /** Returns the key path of a database. Managed and cold databases share one list. */
        String pathOf(String database) {
            int at = 0;
            if (group.section().isPresent()) {
                Section written = group.section().get().sections("instances").get(index);
                List<Section> databases = written.sections("databases");
                while (!database.equals(String.valueOf(databases.get(at).values().get("name")))) {
                    at++;
                }
            }
            return "databases[" + at + "]";
        }
    }

    /**
     * @param read the groups of the document, in order
     * @return the problems; a conflict is reported at the later of the two entries
     */
    static List<Problem> check(List<Located<GroupConfiguration>> read, ValidationContext context) {
        Set<String> replaced = read.stream().map(g -> g.value().name()).collect(Collectors.toSet());
        List<Located<GroupConfiguration>> all = new ArrayList<>();
        context.existing().stream()
                .filter(g -> !replaced.contains(g.name()))
                .forEach(g -> all.add(new Located<>(Optional.empty(), true, g)));
        all.addAll(read);
        ClusterRules rules = new ClusterRules(all, context);
        rules.checkNames();
        rules.checkNodes();
        rules.checkPorts();
        rules.checkColdPlaces();
        rules.checkAddresses();
        rules.checkDnsNames();
        rules.checkDirectories();
        return rules.problems;
    }

    private void report(
            Located<GroupConfiguration> group, String key, Phrase problem, Phrase mend) {
        group.section().ifPresent(s -> problems.add(new Problem(s.path(key), problem, mend)));
    }

    private void report(Place place, String key, Phrase problem, Phrase mend) {
        report(place.group(), "instances[" + place.index() + "]." + key, problem, mend);
    }

    private void checkNames() {
        Set<String> groupNames = new HashSet<>();
        for (Located<GroupConfiguration> group : groups) {
            String name = group.value().name();
            if (!name.isEmpty() && !groupNames.add(name)) {
                report(group, "group", Phrase.of("again", name), Phrase.of("own-group-name"));
            }
        }
        Map<String, String> instanceNames = new HashMap<>();
        for (Place place : places) {
            String name = place.instance().name().value();
            String other = instanceNames.putIfAbsent(name, place.group().value().name());
            if (other != null) {
                report(
                        place,
                        "name",
                        Phrase.of("as-in-group", name, other),
                        Phrase.of("choose-instance-name"));
            }
        }
    }

    private void checkNodes() {
        Map<NodeName, List<GroupConfiguration>> memberships = new HashMap<>();
        for (Located<GroupConfiguration> group : groups) {
            List<NodeName> nodes = group.value().nodes();
            // A standalone group does not restrict the pairing of its node.
            for (int i = 0; i < nodes.size() && nodes.size() > 1; i++) {
                NodeName node = nodes.get(i);
                List<GroupConfiguration> others =
                        memberships.computeIfAbsent(node, n -> new ArrayList<>());
                others.add(group.value());
                if (others.size() > 1 && !mayBackTwo(node, others)) {
                    report(
                            group,
                            "nodes[" + i + "]",
                            Phrase.of("in-group-too", node, others.get(0).name()),
                            Phrase.of("choose-node"));
                }
            }
        }
    }

    private static boolean mayBackTwo(NodeName node, List<GroupConfiguration> groups) {
        return groups.size() == 2
                && groups.stream().allMatch(g -> g.assignment() == Assignment.ACTIVE_STANDBY)
                && groups.stream().allMatch(g -> g.nodes().get(1).equals(node));
    }

    private void checkPorts() {
        Map<String, Phrase> users = new HashMap<>();
        for (Place place : places) {
            place.instance()
                    .mirror()
                    .ifPresent(
                            mirror -> {
                                Phrase words =
                                        Phrase.of(
                                                "database-of",
                                                MirrorConfiguration.NAME,
                                                place.instance().name());
                                Phrase other =
                                        Optional.ofNullable(
                                                        context.reservedPorts().get(mirror.port()))
                                                .orElseGet(
                                                        () ->
                                                                otherUser(
                                                                        place,
                                                                        users,
                                                                        mirror.port(),
                                                                        words));
                                if (other != null) {
                                    report(
                                            place,
                                            "mirror.port",
                                            Phrase.of("port-used", mirror.port(), other),
                                            Phrase.of("choose-port"));
                                }
                            });
            for (DatabaseConfiguration database : place.instance().databases()) {
                int port = database.port();
                Phrase words = Phrase.of("database-of", database.name(), place.instance().name());
                Phrase other = context.reservedPorts().get(port);
                if (other == null) {
                    other = otherUser(place, users, port, words);
                }
                if (other != null) {
                    report(
                            place,
                            place.pathOf(database.name()) + ".port",
                            Phrase.of("port-used", port, other),
                            Phrase.of("choose-port"));
                }
            }
        }
    }

    /**
     * Returns the existing user of a resource on the group's nodes, or claims it and returns null.
     */
    private static <U> U otherUser(Place place, Map<String, U> users, Object thing, U user) {
        return place.group().value().nodes().stream()
                .map(node -> users.putIfAbsent(node + " " + thing, user))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** A database of two instances would be restored by the one while the other serves it. */
    private void checkColdPlaces() {
        Map<String, String> users = new HashMap<>();
        for (Place place : places) {
            String instance = place.instance().name().value();
            Optional<CopyPlan> copies = place.instance().copies();
            for (ColdDatabase database : copies.map(CopyPlan::databases).orElse(List.of())) {
                String other =
                        otherUser(place, users, ColdDatabaseKeys.placeOf(database), instance);
                if (other != null) {
                    report(
                            place,
                            place.pathOf(database.name()),
                            Phrase.of("copied-too", other),
                            Phrase.of("name-in-one"));
                }
            }
        }
    }

    private void checkDirectories() {
        Map<NodeName, List<DirectoryConfiguration>> byNode = new HashMap<>();
        for (Place place : places) {
            List<List<DirectoryConfiguration>> nodes =
                    place.group().value().nodes().stream()
                            .map(node -> byNode.computeIfAbsent(node, n -> new ArrayList<>()))
                            .toList();
            List<DirectoryConfiguration> directories = place.instance().directories();
            for (int i = 0; i < directories.size(); i++) {
                DirectoryConfiguration directory = directories.get(i);
                String key =
                        i < place.instance().files().size()
                                ? "files[" + i + "].path"
                                : "mirror.paths";
                if (nodes.stream().anyMatch(others -> others.size() == MOST_DIRECTORIES)) {
                    report(
                            place,
                            key,
                            Phrase.of("files.too-many"),
                            Phrase.of("name-at-most", MOST_DIRECTORIES));
                    return;
                }
                nodes.stream()
                        .flatMap(List::stream)
                        .filter(directory::overlaps)
                        .findFirst()
                        .ifPresent(
                                other ->
                                        report(
                                                place,
                                                key,
                                                Phrase.of("files.overlaps", other.path()),
                                                Phrase.of("files.overlaps.next")));
                nodes.forEach(others -> others.add(directory));
            }
        }
    }

    private void checkDnsNames() {
        Map<String, String> users = new HashMap<>();
        for (Place place : places) {
            Optional<String> name = place.instance().publish().dns().map(Publication.Dns::name);
            Optional<String> other =
                    name.map(key -> users.putIfAbsent(key, place.instance().name().value()));
            if (other.isPresent()) {
                report(
                        place,
                        "publish.dns.name",
                        Phrase.of("publish.name-taken", name.orElseThrow(), other.get()),
                        Phrase.of("publish.name-taken.next"));
            }
        }
    }

    private void checkAddresses() {
        Map<IpAddress, String> users = new HashMap<>();
        for (Place place : places) {
            List<ConfiguredAddress> addresses = place.instance().virtualAddresses();
            for (int i = 0; i < addresses.size(); i++) {
                IpAddress address = addresses.get(i).address();
                String other = users.putIfAbsent(address, place.instance().name().value());
                if (other != null) {
                    report(
                            place,
                            place.instance().addressKey(i),
                            Phrase.of("address-of-instance", address, other),
                            Phrase.of("choose-free-address"));
                }
            }
        }
    }
}
