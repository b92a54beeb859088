package io.understudy.ejb.services;

import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.ejb.clusters.ClusterRegistry;
import io.understudy.ejb.clusters.RegisteredCluster;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.node.face.RefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the registered clusters as the settings of one more entry in the services' encrypted
 * document. Earlier releases preserve an unknown entry there, but would drop a new field, and would
 * not replicate a new document.
 */
final class StoredClusters implements ClusterRegistry {
    private static final String ENTRY = "other-clusters";

    private final ServiceRepository repository;

    /** For the tokens, because each node keeps a decrypted copy of the document. */
    private final ClusterCipher cipher;

    StoredClusters(ServiceRepository repository, ClusterCipher cipher) {
        this.cipher = cipher;
        this.repository = repository;
    }

    @Override
    public Map<String, RegisteredCluster> read() throws RefusedException {
        return parse(repository.read());
    }

    @Override
    public void change(String by, Change change) throws RefusedException {
        Snapshot base = repository.read();
        Map<String, RegisteredCluster> clusters = parse(base);
        change.apply(clusters);
        Map<String, String> settings = new TreeMap<>();
        clusters.forEach((name, cluster) -> settings.put(name, format(cluster)));
        Map<String, StoredService> entries = new TreeMap<>(base.services());
        entries.put(ENTRY, StoredService.NONE.withSettings(settings));
        repository.propose(base, entries, by);
    }

    private String format(RegisteredCluster cluster) {
        byte[] json = PeerJson.write(cluster.withToken(cipher.encrypt(cluster.token())));
        return new String(json, StandardCharsets.UTF_8);
    }

    /** After a change of the nodes' secret a token is empty, and is shown as refused. */
    private Map<String, RegisteredCluster> parse(Snapshot snapshot) throws RefusedException {
        Map<String, RegisteredCluster> clusters = new TreeMap<>();
        StoredService entry = snapshot.services().getOrDefault(ENTRY, StoredService.NONE);
        for (String json : entry.settings().values()) {
            try {
                RegisteredCluster cluster =
                        PeerJson.read(
                                json.getBytes(StandardCharsets.UTF_8), RegisteredCluster.class);
                String token = cipher.decrypt(cluster.token()).orElse("");
                clusters.put(cluster.name(), cluster.withToken(token));
            } catch (IOException damaged) {
                throw ServiceRepository.unreadable();
            }
        }
        return clusters;
    }
}
