package io.understudy.backup.archive;

import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.join.HostFile;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.peer.SecretException;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.SavedText;
import io.understudy.core.join.OpenSeat;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The cluster of an archive as it is to be rebuilt, with new addresses. Validated; reads no file.
 */
public final class RestorePlan {

    private static final String DIRECT_ADDRESS = "node.direct-address";

    private final BackupManifest manifest;
    private final Map<String, BackupManifest.Host> hosts = new LinkedHashMap<>();
    private final Map<String, Document> documents;
    private final List<InstanceConfiguration> instances;
    private final List<InstanceConfiguration> former;

    /**
     * Applies the changes to an archive's configuration.
     *
     * @param map {@code OLD=NEW} pairs for node files, group file and the services' settings
     * @param settings keys for the node files of all members; an empty value removes the key
     * @throws BackupException if a change is malformed, or its result invalid
     */
    public RestorePlan(BackupManifest manifest, List<String> map, Map<String, String> settings)
            throws BackupException {
        this.manifest = manifest;
        Replacements replacements = new Replacements(map);
        for (BackupManifest.Host host : manifest.hosts()) {
            hosts.put(host.name(), changed(host, replacements, settings));
        }
        // Holds and removals concern the lost hosts.
        documents = new TreeMap<>(manifest.documents());
        documents.keySet().removeAll(Set.of("holds", "removals"));
        documents.computeIfPresent(
                ReplicatedConfiguration.SPACE, (space, old) -> changed(old, replacements));
        replacements.requireAllUsed();
        instances = instances(documents);
        former = instances(manifest.documents());
        if (!names(instances).equals(names(former))) {
            throw renamed();
        }
    }

    private static BackupManifest.Host changed(
            BackupManifest.Host host, Replacements replacements, Map<String, String> settings)
            throws BackupException {
        Map<String, String> properties = new TreeMap<>(host.properties());
        properties.replaceAll((key, value) -> replacements.apply(value));
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            String key = setting.getKey();
            boolean removes = setting.getValue().isEmpty();
            if (key.matches("node\\..*|data\\..*|cluster\\.(name|members|secret-file)")
                    && !(key.equals(DIRECT_ADDRESS) && removes)) {
                throw new BackupException(
                        Phrase.of("backup.set-refused", key), Phrase.of("backup.map-syntax"));
            }
            properties.compute(key, (same, old) -> removes ? null : setting.getValue());
        }
        NodeConfiguration node = valid(NodeFile.read(properties));
        if (!names(node).equals(names(valid(NodeFile.read(host.properties()))))) {
            throw renamed();
        }
        return new BackupManifest.Host(
                NodeFile.toProperties(node),
                replacements.apply(host.nodeFile()),
                replacements.apply(host.secretFile()),
                replacements.apply(host.data()),
                host.files().stream().map(file -> changed(file, replacements)).toList(),
                host.skipped(),
                host.unread());
    }

    private static HostFile changed(HostFile file, Replacements replacements) {
        byte[] content = file.content();
        if (file.path().matches(".*\\.(properties|conf|ya?ml)")) {
            String text = SavedText.settings(content).value().orElse("");
            String changed = replacements.apply(text);
            content = changed.equals(text) ? content : changed.getBytes(StandardCharsets.UTF_8);
        }
        return HostFile.of(replacements.apply(file.path()), file.permissions(), content)
                .ownedBy(file.owner());
    }

    private static Document changed(Document old, Replacements replacements) {
        String text = replacements.apply(old.text());
        return text.equals(old.text())
                ? old
                : new Document(
                        new ConfigurationVersion(
                                old.version().epoch() + 1, old.version().revision() + 1),
                        old.id(),
                        text,
                        "restore",
                        old.node(),
                        old.time());
    }

    private static List<InstanceConfiguration> instances(Map<String, Document> documents)
            throws BackupException {
        Document groups = documents.get(ReplicatedConfiguration.SPACE);
        return groups == null
                ? List.of()
                : valid(YamlDocument.groups(groups.text(), ValidationContext.unknown())).stream()
                        .flatMap(group -> group.instances().stream())
                        .toList();
    }

    private static List<String> names(NodeConfiguration node) {
        return node.members().stream().map(member -> member.name().value()).toList();
    }

    private static List<String> names(List<InstanceConfiguration> instances) {
        List<String> names = new ArrayList<>();
        for (InstanceConfiguration instance : instances) {
            names.add(instance.name().value());
            instance.databases().forEach(database -> names.add(database.name()));
        }
        return names;
    }

    private static BackupException renamed() {
        return new BackupException(Phrase.of("backup.map-renames"), Phrase.of("backup.map-syntax"));
    }

    private static <T> T valid(Checked<T> checked) throws BackupException {
        if (!checked.isGood()) {
            Problem problem = checked.problems().get(0);
            throw new BackupException(
                    Phrase.of("backup.result-invalid", problem.field(), problem.problem()),
                    Phrase.of("backup.map-syntax"));
        }
        return checked.orThrow();
    }

    public BackupManifest manifest() {
        return manifest;
    }

    /** Returns the nodes that can be restored, beginning with the one that wrote the archive. */
    public List<BackupManifest.Host> hosts() {
        return List.copyOf(hosts.values());
    }

    public List<InstanceConfiguration> instances() {
        return instances;
    }

    /** Returns the instance of a store of the archive. */
    public InstanceConfiguration instanceOf(Store store) throws BackupException {
        return instances.stream()
                .filter(one -> one.name().equals(store.instanceName()))
                .findFirst()
                .orElseThrow(BackupException::damaged);
    }

    /** Returns a store of the archive under the name that it has after the changes. */
    public Store mapped(Store store) throws BackupException {
        List<Store> before =
                former.stream().flatMap(instance -> Store.of(instance).stream()).toList();
        if (!before.contains(store)) {
            throw BackupException.damaged();
        }
        return instances.stream()
                .flatMap(instance -> Store.of(instance).stream())
                .toList()
                .get(before.indexOf(store));
    }

    /** Returns a password of the restored databases; see {@code DatabasePlace}. */
    public Function<String, String> passwords() throws BackupException {
        try {
            return Secret.of(manifest.secret().getBytes(StandardCharsets.ISO_8859_1)).ofNodes()
                    ::deriveHex;
        } catch (SecretException e) {
            throw BackupException.damaged();
        }
    }

    /** Returns the virtual addresses as the archive has them. */
    public Set<IpAddress> formerVirtualAddresses() {
        return former.stream()
                .flatMap(instance -> instance.virtualAddresses().stream())
                .map(ConfiguredAddress::address)
                .collect(Collectors.toSet());
    }

    Map<String, Document> documents() {
        return documents;
    }

    /** Returns the node that gets an instance's data if {@code restored} is restored first. */
    static NodeName holder(InstanceConfiguration instance, NodeName restored) {
        return instance.concerns(restored) ? restored : instance.home();
    }

    /** Returns the databases that {@code member} gets from the archive. */
    List<Store> databases(NodeName member, NodeName restored) {
        Set<String> held =
                instances.stream()
                        .filter(instance -> holder(instance, restored).equals(member))
                        .map(instance -> instance.name().value())
                        .collect(Collectors.toSet());
        return manifest.databases().stream()
                .filter(database -> held.contains(database.instance()))
                .toList();
    }

    /** Returns the node files and other files of the members that are to join {@code self}. */
    List<RestoreRecord.Member> members(BackupManifest.Host self) {
        NodeConfiguration node = NodeFile.read(self.properties()).orThrow();
        List<RestoreRecord.Member> members = new ArrayList<>();
        for (OpenSeat seat : OpenSeat.besides(node)) {
            BackupManifest.Host host = hosts.get(seat.name());
            Map<String, String> file =
                    new TreeMap<>(host == null ? seat.nodeFile() : host.properties());
            file.put("cluster.secret-file", "secret");
            String role = file.get("node.role");
            // A node that was away gets the services' files of this one: keys are the same on both.
            List<HostFile> files =
                    host != null ? host.files() : role.equals("witness") ? List.of() : self.files();
            members.add(
                    new RestoreRecord.Member(
                            new OpenSeat(seat.name(), role, seat.address(), file),
                            files,
                            databases(NodeName.of(seat.name()), node.name())));
        }
        return members;
    }

    /**
     * Returns the secret of the rebuilt cluster. Its first line is new, so that no old member can
     * connect to a new one. The line that encrypts stored data stays.
     */
    String secret() throws BackupException {
        byte[] old = manifest.secret().getBytes(StandardCharsets.ISO_8859_1);
        String text = new String(SavedText.secret(old), StandardCharsets.ISO_8859_1);
        String members = Secret.forWitness(text);
        String nodes = members.equals(text) ? "nodes " + text : text.substring(members.length());
        String renewed = Secret.forWitness(Secret.fresh()) + "\n" + nodes.strip();
        try {
            Secret kept = Secret.of(renewed.getBytes(StandardCharsets.ISO_8859_1)).ofNodes();
            if (kept.equals(Secret.of(old).ofNodes())) {
                return renewed;
            }
        } catch (SecretException e) {
            System.getLogger(RestorePlan.class.getName())
                    .log(System.Logger.Level.DEBUG, "the secret is not one line of text", e);
        }
        throw new BackupException(
                Phrase.of("backup.secret-unusable"), Phrase.of("backup.change-secret"));
    }

    /** Throws if an archive with this manifest could not be restored as it is. */
    public static void check(BackupManifest manifest) throws BackupException {
        new RestorePlan(manifest, List.of(), Map.of()).secret();
    }
}
