package io.understudy.backup.archive;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.join.HostFile;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.peer.VersionSkew;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The first entry of an archive: everything but the databases and the logs.
 *
 * @param id random, names this archive
 * @param version the release that wrote it
 * @param secret the secret file of the nodes, one character for each byte
 * @param hosts the nodes that were reachable; the first one wrote the archive
 * @param documents the replicated documents by their space
 * @param epochs the newest known epoch of each instance
 * @param databases every store that has an entry, also directories
 * @param warnings what is not included
 */
public record BackupManifest(
        String id,
        Instant created,
        String version,
        int postgresqlMajor,
        String secret,
        List<Host> hosts,
        Map<String, Document> documents,
        Map<String, Long> epochs,
        List<Store> databases,
        List<Phrase> warnings) {

    /** The directory of the event log's entries. */
    public static final String EVENTS = "events/";

    /** The directory of the audit logs' entries, with a directory for each node. */
    public static final String AUDIT = "audit/";

    /** The directory in the data directory where the compared files are restored. */
    public static final String COMPARED = "restored-host-files";

    static final String ENTRY = "manifest.json";

    /**
     * One node.
     *
     * @param properties its node file as in force
     * @param nodeFile where that is; like the other two paths, absolute
     * @param skipped files that its settings name and that are not among {@code files}
     * @param unread those of them that exist
     */
    public record Host(
            Map<String, String> properties,
            String nodeFile,
            String secretFile,
            String data,
            List<HostFile> files,
            List<String> skipped,
            List<String> unread) {
        public Host {
            unread = Objects.requireNonNullElse(unread, List.of());
        }

        public String name() {
            return properties.get("node.name");
        }
    }

    /** Returns the name of the cluster. */
    public String cluster() {
        return hosts.get(0).properties().get("cluster.name");
    }

    /** Parses and validates a manifest. The version comes first: a newer one may differ in all. */
    static BackupManifest parse(byte[] json) throws IOException {
        BackupManifest manifest;
        try {
            String version = PeerJson.read(json, JsonNode.class).path("version").asText();
            if (VersionSkew.isEarlier(ProductVersion.current(), version)) {
                throw BackupException.newer(Phrase.plain(version));
            }
            manifest = PeerJson.read(json, BackupManifest.class);
        } catch (JsonProcessingException e) {
            throw BackupException.damaged();
        }
        manifest.validate();
        return manifest;
    }

    private void validate() throws IOException {
        if (hosts.isEmpty()) {
            throw BackupException.damaged();
        }
        for (Host host : hosts) {
            for (HostFile file : host.files()) {
                file.validate();
            }
        }
        List<String> names = new ArrayList<>(documents.keySet());
        names.add(id);
        databases.forEach(store -> names.add(store.instance()));
        for (String name : names) {
            if (!name.matches("[\\w-]+")) {
                throw BackupException.unsafePath(name);
            }
        }
    }

    @Override
    public String toString() {
        return "BackupManifest[" + id + "]";
    }
}
