package io.understudy.node.configuration;

import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.config.change.ChangeSummary;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.node.face.ConfigurationDiff;
import io.understudy.node.face.ConfigurationRevision;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Lists and compares the kept versions of the configuration. A node that was offline has missed the
 * versions of that time, and reads them from the other nodes.
 */
public final class ConfigurationHistory {

    private static final PeerEndpoint<Void, Kept> KEPT =
            PeerEndpoint.nodeCall("/configuration-history", Void.class, Kept.class);
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);

    /** The versions that one node has. */
    record Kept(List<Document> documents) {}

    private final Supplier<List<Document>> own;
    private final Supplier<List<Document>> peers;

    /**
     * @param own this node's versions; the last is the current one
     * @param peers the other nodes' versions; called only when this node lacks one
     */
    public ConfigurationHistory(Supplier<List<Document>> own, Supplier<List<Document>> peers) {
        this.own = own;
        this.peers = peers;
    }

    /** Creates the history of a node, and offers its versions to the other nodes. */
    public static ConfigurationHistory serve(
            Configurations configurations, PeerServer server, PeerClient client) {
        server.handle(KEPT, request -> new Kept(configurations.kept()));
        return new ConfigurationHistory(
                configurations::kept, () -> askPeers(configurations, client));
    }

    private static List<Document> askPeers(Configurations configurations, PeerClient client) {
        return configurations.groups().stream()
                .flatMap(group -> group.nodes().stream())
                .distinct()
                .filter(client.others()::contains)
                .flatMap(peer -> client.tryAsk(peer, KEPT, null, PEER_TIMEOUT).stream())
                .flatMap(kept -> kept.documents().stream())
                .toList();
    }

    /** Returns the current version, and then the earlier ones, newest first. */
    public List<ConfigurationRevision> list() {
        List<ConfigurationRevision> revisions = new ArrayList<>();
        List<GroupConfiguration> before = List.of();
        long previous = 0;
        for (Document one : all()) {
            List<GroupConfiguration> groups = Configurations.groups(one.text());
            Phrase summary =
                    one.version().revision() == previous + 1
                            ? ChangeSummary.of(before, groups)
                            : null;
            revisions.add(
                    0,
                    new ConfigurationRevision(
                            one.version().toString(),
                            one.author(),
                            one.node().value(),
                            one.time(),
                            summary,
                            one.text()));
            before = groups;
            previous = one.version().revision();
        }
        return revisions;
    }

    /**
     * Compares two versions.
     *
     * @param from empty for the version before {@code to}
     */
    public ConfigurationDiff diff(Optional<String> from, String to) throws RefusedException {
        List<GroupConfiguration> after = groups(to);
        String base = from.isPresent() ? from.get() : predecessor(to);
        List<GroupConfiguration> before = groups(base);
        return new ConfigurationDiff(
                base,
                to,
                Configurations.differences(before, after),
                ChangeSummary.of(before, after));
    }

    /**
     * Returns the group files of a version.
     *
     * @throws RefusedException if no reachable node has it
     */
    public String document(String version) throws RefusedException {
        return find(own.get(), version)
                .or(() -> find(peers.get(), version))
                .orElseThrow(() -> notFound(Phrase.of("configuration.unknown-version", version)))
                .text();
    }

    private List<GroupConfiguration> groups(String version) throws RefusedException {
        return version.equals(Configurations.NONE)
                ? List.of()
                : Configurations.groups(document(version));
    }

    private String predecessor(String version) throws RefusedException {
        List<Document> all = all();
        int index = find(all, version).map(all::indexOf).orElse(-1);
        if (index > 0) {
            return all.get(index - 1).version().toString();
        }
        if (index == 0 && all.get(0).version().revision() == 1) {
            return Configurations.NONE;
        }
        throw notFound(Phrase.of("configuration.oldest-version", version));
    }

    /** Returns the versions oldest first. The current one is last, whatever a peer has. */
    private List<Document> all() {
        List<Document> known = new ArrayList<>(own.get());
        if (known.isEmpty()) {
            return known;
        }
        Document current = known.get(known.size() - 1);
        long newest = current.version().revision();
        long oldest = Math.max(1, newest - PastConfigurations.KEPT + 1);
        Set<Long> revisions =
                known.stream().map(one -> one.version().revision()).collect(Collectors.toSet());
        if (!LongStream.range(oldest, newest).allMatch(revisions::contains)) {
            known.addAll(peers.get());
        }
        List<Document> all =
                new ArrayList<>(
                        known.stream()
                                .filter(one -> one.version().compareTo(current.version()) < 0)
                                .distinct()
                                .sorted(Comparator.comparing(Document::version))
                                .toList());
        all.add(current);
        return all.subList(Math.max(0, all.size() - PastConfigurations.KEPT), all.size());
    }

    private static Optional<Document> find(List<Document> documents, String version) {
        return documents.stream()
                .filter(one -> one.version().toString().equals(version))
                .findFirst();
    }

    private static RefusedException notFound(Phrase cause) {
        return new RefusedException(
                ErrorCode.NOT_FOUND, cause, Phrase.of("configuration.list-versions"));
    }
}
