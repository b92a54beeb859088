package io.understudy.ejb.services;

import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.Outcome;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The replicated document with the services' settings and keys. It is encrypted with a key that
 * only the nodes have. Each node also keeps a private decrypted copy: without it, a new secret for
 * the nodes would lose the keys, and with them the services' data. Thread-safe.
 */
final class ServiceRepository {

    private static final System.Logger LOG = System.getLogger(ServiceRepository.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final ReplicatedConfiguration document;
    private final ClusterCipher cipher;
    private final Path copy;
    private Snapshot cached = new Snapshot(Optional.empty(), Map.of());
    private boolean needsEncrypting;

    /** The services in one version of the document. */
    record Snapshot(Optional<Document> source, Map<String, StoredService> services) {

        StoredService of(ServiceType type) {
            return services.getOrDefault(type.id(), StoredService.NONE);
        }
    }

    /** The stored format. */
    record Content(Map<String, StoredService> services) {}

    /** The local copy of the document with this ID. */
    record LocalCopy(String id, String json) {}

    ServiceRepository(ReplicatedConfiguration document, ClusterCipher cipher, Path copy) {
        this.document = document;
        this.cipher = cipher;
        this.copy = copy;
    }

    /**
     * Returns the current content.
     *
     * @throws RefusedException if it cannot be decrypted. It must not be replaced then
     */
    synchronized Snapshot read() throws RefusedException {
        Optional<Document> current = document.current();
        if (current.isPresent() && !current.equals(cached.source())) {
            try {
                cached = new Snapshot(current, parse(open(current.get())));
            } catch (IOException e) {
                throw unreadable();
            }
        }
        return cached;
    }

    private String open(Document current) throws IOException, RefusedException {
        Optional<String> json = cipher.decrypt(current.text());
        needsEncrypting = json.isEmpty();
        if (json.isPresent()) {
            keepCopy(new LocalCopy(current.id(), json.get()));
            return json.get();
        }
        LocalCopy local = PeerJson.read(copy, LocalCopy.class);
        if (!local.id().equals(current.id())) {
            throw unreadable();
        }
        return local.json();
    }

    private void keepCopy(LocalCopy local) {
        try {
            ServiceFiles.writePrivately(copy, PeerJson.write(local));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot write {0}: {1}", copy, e.toString());
        }
    }

    private static Map<String, StoredService> parse(String json) throws IOException {
        return PeerJson.read(json.getBytes(StandardCharsets.UTF_8), Content.class).services();
    }

    static RefusedException unreadable() {
        return new RefusedException(
                ErrorCode.WRONG_STATE,
                Phrase.of("services.unreadable"),
                Phrase.of("services.unreadable.next"));
    }

    /** Encrypts the document with the current secret, if an earlier one was used. */
    void encryptAgainIfNeeded(String by) throws RefusedException {
        Snapshot current;
        synchronized (this) {
            current = read();
            if (!needsEncrypting) {
                return;
            }
        }
        propose(current, current.services(), by);
    }

    /** Stores a service, unless the document has changed since {@code base}. */
    void save(Snapshot base, ServiceType type, StoredService service, String by)
            throws RefusedException {
        propose(base, with(base, type, service), by);
    }

    /** Refuses what {@link #save} would find too large. */
    void checkSize(Snapshot base, ServiceType type, StoredService service) throws RefusedException {
        encrypt(with(base, type, service));
    }

    private static Map<String, StoredService> with(
            Snapshot base, ServiceType type, StoredService service) {
        Map<String, StoredService> services = new TreeMap<>(base.services());
        services.put(type.id(), service);
        return services;
    }

    private String encrypt(Map<String, StoredService> services) throws RefusedException {
        String text =
                cipher.encrypt(
                        new String(PeerJson.write(new Content(services)), StandardCharsets.UTF_8));
        if (text.length() > ReplicatedConfiguration.MAXIMUM_BYTES) {
            throw new RefusedException(
                    ErrorCode.TOO_LARGE,
                    Phrase.of(
                            "services.too-large",
                            ReplicatedConfiguration.MAXIMUM_BYTES / 1024 * 3 / 4),
                    Phrase.of("services.file-too-large.next"));
        }
        return text;
    }

    /** Replaces all entries, unless the document has changed since {@code base}. */
    void propose(Snapshot base, Map<String, StoredService> services, String by)
            throws RefusedException {
        Outcome outcome =
                MajorityWait.confirmed(
                        document.propose(
                                base.source().map(Document::version), encrypt(services), by),
                        LIMIT);
        if (!outcome.accepted()) {
            throw conflict();
        }
    }

    static RefusedException conflict() {
        return new RefusedException(ErrorCode.EDIT_CONFLICT, Phrase.of("services.conflict"));
    }
}
