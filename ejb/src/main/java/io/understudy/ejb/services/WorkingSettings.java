package io.understudy.ejb.services;

import io.understudy.cluster.peer.PeerJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Stores the settings with which each service last worked on this node. */
final class WorkingSettings {

    /**
     * In the service's directory. Release 1.1 deletes it there when it changes the settings, so an
     * outdated one does not survive a rollback.
     */
    static final String FILE = ".working.json";

    private static final System.Logger LOG = System.getLogger(WorkingSettings.class.getName());

    private final Path data;
    private final Map<ServiceType, Optional<StoredService>> cache = new ConcurrentHashMap<>();

    WorkingSettings(Path data) {
        this.data = data;
    }

    /** Returns empty if the service has not worked here yet. */
    Optional<StoredService> of(ServiceType type) {
        return cache.computeIfAbsent(type, this::read);
    }

    private Optional<StoredService> read(ServiceType type) {
        if (!Files.exists(file(type))) {
            return Optional.empty();
        }
        try {
            return Optional.of(PeerJson.read(file(type), StoredService.class));
        } catch (IOException e) {
            // The parser's message may quote a key.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot read {0}; it is written again when the service works",
                    file(type));
            return Optional.empty();
        }
    }

    /** The settings are on disk when this returns. */
    void save(ServiceType type, StoredService service) throws IOException {
        if (!of(type).equals(Optional.of(service))) {
            ServiceFiles.writePrivately(file(type), PeerJson.write(service));
            cache.put(type, Optional.of(service));
        }
    }

    void delete(ServiceType type) throws IOException {
        Files.deleteIfExists(file(type));
        cache.put(type, Optional.empty());
    }

    private Path file(ServiceType type) {
        return ServiceFiles.directory(data, type).resolve(FILE);
    }
}
