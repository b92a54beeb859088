package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Store;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.StandbyContents;
import io.understudy.storage.compare.ContentComparison;
import io.understudy.storage.compare.Fingerprints;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares this node's stores with those of their standby, and reads its own for the other node.
 */
final class ContentChecks {
    private static final PeerEndpoint<Wanted, InputStream> ROWS =
            PeerEndpoint.stream("/content-check/rows", Wanted.class);

    /** A large file is read before anything is sent. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final NodeAccess node;

    /**
     * On the wire. The answer is the number of fingerprints, -1 if they have this digest, and each.
     */
    record Wanted(Store store, Contents.Range range, String digest) {}

    ContentChecks(NodeAccess node) {
        this.node = node;
        node.server()
                .handleStream(
                        ROWS,
                        (request, out) -> {
                            try (Contents contents = open(request.body().store())) {
                                answer(
                                        contents.read(request.body().range()),
                                        request.body().digest(),
                                        new DataOutputStream(new BufferedOutputStream(out)));
                            }
                        });
    }

    private static void answer(List<String> rows, String digest, DataOutputStream out)
            throws IOException {
        boolean equal = Fingerprints.digest(rows).equals(digest);
        out.writeInt(equal ? -1 : rows.size());
        for (String row : equal ? List.<String>of() : rows) {
            out.writeUTF(row);
        }
        out.flush();
    }

    private Contents open(Store store) throws BackupException {
        return node.contents(store.instanceName())
                .flatMap(all -> all.open(store.name()))
                .orElseThrow(() -> Stores.notServed(store));
    }

    private Optional<List<String>> ask(NodeName peer, Wanted wanted) throws DatabaseException {
        try (DataInputStream in =
                new DataInputStream(
                        new BufferedInputStream(node.client().open(peer, ROWS, wanted, TIMEOUT)))) {
            int count = in.readInt();
            List<String> rows = new ArrayList<>();
            while (rows.size() < count) {
                rows.add(in.readUTF());
            }
            return count < 0 ? Optional.empty() : Optional.of(rows);
        } catch (IOException e) {
            throw new DatabaseException(Phrase.of("on-node", peer, Trouble.describe(e)), e);
        }
    }

    private NodeName standby(Store store) throws BackupException {
        return new Stores(node).instanceOf(store).peerOf(node.node().name());
    }

    private ContentComparison comparison(Store store, Contents own, Runnable progress)
            throws BackupException {
        NodeName peer = standby(store);
        return new ContentComparison(
                own, (range, digest) -> ask(peer, new Wanted(store, range, digest)), progress);
    }

    /** Returns the last results of the instances that this node serves, by store. */
    Map<Store, StandbyContents.Checked> results() {
        Map<Store, StandbyContents.Checked> results = new HashMap<>();
        for (InstanceConfiguration instance : new Stores(node).here()) {
            if (node.serves(instance.name()) && !instance.alone()) {
                node.contents(instance.name())
                        .ifPresent(
                                contents ->
                                        contents.results()
                                                .forEach(
                                                        (name, checked) ->
                                                                results.put(
                                                                        new Store(
                                                                                instance.name()
                                                                                        .value(),
                                                                                name),
                                                                        checked)));
            }
        }
        results.keySet()
                .retainAll(
                        new Stores(node)
                                .instances().stream()
                                        .flatMap(one -> Stores.compared(one).stream())
                                        .toList());
        return results;
    }

    List<Fault> faults() throws BackupException {
        List<Fault> faults = new ArrayList<>();
        for (Map.Entry<Store, StandbyContents.Checked> one : results().entrySet()) {
            Store store = one.getKey();
            if (one.getValue().differs()) {
                faults.add(
                        Fault.of(
                                        "STANDBY_DIFFERS",
                                        Severity.ALARM,
                                        store,
                                        standby(store),
                                        one.getValue().result().detail(),
                                        store.instance())
                                .inInstance(store.instance())
                                .about(store.name()));
            }
        }
        return faults;
    }

    /** Returns whether the range that differed no longer does, as after a rebuild. */
    boolean isRepaired(Store store, Contents.Range range) throws InterruptedException {
        try (Contents own = open(store)) {
            return comparison(store, own, () -> {}).compare(range).verdict()
                    != ContentComparison.Verdict.DIFFERENT;
        } catch (DatabaseException | IOException standbyAway) {
            return false;
        }
    }

    /**
     * Compares a store, and returns what is wrong with it. A difference stays until it is
     * disproved.
     */
    Optional<Phrase> check(Store store, Runnable progress)
            throws IOException, InterruptedException {
        StandbyContents all =
                node.contents(store.instanceName()).orElseThrow(() -> Stores.notServed(store));
        long epoch = node.epoch(store.instanceName());
        ContentComparison.Result result;
        try (Contents own = open(store)) {
            result = comparison(store, own, progress).run();
        }
        if (!node.serves(store.instanceName()) || node.epoch(store.instanceName()) != epoch) {
            throw Stores.notServed(store);
        }
        Phrase message =
                switch (result.verdict()) {
                    case EQUAL -> null;
                    case INCONCLUSIVE -> Phrase.of("compare.inconclusive", store, result.detail());
                    case DIFFERENT ->
                            Phrase.of(
                                    "compare.differs",
                                    result.detail(),
                                    standby(store),
                                    store.instance());
                };
        StandbyContents.Checked checked =
                new StandbyContents.Checked(
                        node.wall().instant().truncatedTo(ChronoUnit.SECONDS), result, message);
        boolean differed = all.difference(store.name()).isPresent();
        boolean disproved =
                message == null
                        || (result.verdict() == ContentComparison.Verdict.INCONCLUSIVE
                                && result.range() != null);
        if (!differed || checked.differs() || disproved) {
            all.record(store.name(), checked);
            if (checked.differs() != differed) {
                node.tell(
                        Optional.of(store.instanceName()),
                        differed ? "INFO" : "ALARM",
                        differed ? "STANDBY_EQUAL" : "STANDBY_DIFFERS",
                        differed
                                ? Map.of("database", store.name())
                                : Map.of("database", store.name(), "why", message));
            }
        }
        return Optional.ofNullable(message);
    }
}
