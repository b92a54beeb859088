package io.understudy.backup.cluster;

import io.understudy.backup.catalog.CatalogEntry;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/** The archives of another node. */
record PeerArchives(PeerClient client, NodeName peer) implements ArchiveLocation {

    static final PeerEndpoint<Void, BackupArchives> LIST =
            PeerEndpoint.nodeCall("/cluster-backup/list", Void.class, BackupArchives.class);
    static final PeerEndpoint<String, InputStream> READ =
            PeerEndpoint.stream("/cluster-backup/read", String.class);
    static final PeerEndpoint<String, Void> DELETE =
            PeerEndpoint.nodeCall("/cluster-backup/delete", String.class, Void.class);
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    @Override
    public List<CatalogEntry> list() throws IOException {
        return client.ask(peer, LIST, null, PEER_TIMEOUT).archives().stream()
                .map(ArchiveLocation::entry)
                .toList();
    }

    @Override
    public InputStream open(CatalogEntry archive) throws IOException {
        return client.open(peer, READ, archive.id(), READ_TIMEOUT);
    }

    @Override
    public void delete(CatalogEntry archive) throws IOException {
        client.ask(peer, DELETE, archive.id(), PEER_TIMEOUT);
    }
}
