package io.understudy.access.https;

import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.Outcome;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.node.NodeName;
import io.understudy.pki.X509Certificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The replicated document with the CA certificate, its encrypted key and the nodes' host names. Of
 * two concurrent proposals, one wins on all members.
 */
final class SharedAuthority {

    private static final String AUTHOR = "understudy";

    private final ReplicatedConfiguration document;
    private final String secret;
    private final Duration limit;

    /**
     * The stored and transmitted form.
     *
     * @param certificate DER in Base64
     * @param key {@linkplain ConsoleAuthority#seal encrypted}, in Base64
     * @param hosts the host names of each node
     */
    record Kept(String certificate, String key, Map<String, List<String>> hosts) {

        /** Returns the authority's certificate. */
        X509Certificate authority() throws GeneralSecurityException {
            return X509Certificates.read(Base64.getDecoder().decode(certificate));
        }

        /** Returns the host names of each node. */
        Map<NodeName, List<String>> names() {
            Map<NodeName, List<String>> names = new TreeMap<>();
            hosts.forEach((node, host) -> names.put(NodeName.of(node), host));
            return names;
        }

        /** Returns a copy with a node's host names replaced. */
        Kept with(NodeName node, List<String> names) {
            Map<String, List<String>> all = new TreeMap<>(hosts);
            all.put(node.value(), names);
            return new Kept(certificate, key, all);
        }
    }

    /**
     * @param document keeps it; closed by its owner
     * @param secret 64 hexadecimal digits, the same on all members
     * @param limit how long a proposal may take
     */
    SharedAuthority(ReplicatedConfiguration document, String secret, Duration limit) {
        this.document = document;
        this.secret = secret;
        this.limit = limit;
    }

    /** Returns the authority's certificate out of the document. */
    static X509Certificate certificate(Document document) {
        try {
            return read(document).authority();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The console CA cannot be read", e);
        }
    }

    /** Returns the nodes that have published their host names. */
    static Set<NodeName> nodes(Document document) {
        return read(document).names().keySet();
    }

    /** Returns the local replica; empty if there is no CA yet. */
    Optional<Kept> kept() {
        return document.current().map(SharedAuthority::read);
    }

    /**
     * Returns the CA with its decrypted key.
     *
     * @throws GeneralSecurityException if the cluster secret has changed
     */
    ConsoleAuthority open(Kept kept) throws GeneralSecurityException {
        return ConsoleAuthority.open(
                kept.authority(), Base64.getDecoder().decode(kept.key()), secret);
    }

    /** Returns the stored form of a CA. */
    Kept keep(ConsoleAuthority authority, Map<String, List<String>> hosts)
            throws GeneralSecurityException {
        Base64.Encoder text = Base64.getEncoder();
        return new Kept(
                text.encodeToString(authority.certificate().getEncoded()),
                text.encodeToString(authority.seal(secret)),
                hosts);
    }

    /**
     * Proposes a successor to a version. If another one has arrived since, that one wins: a new
     * member's own CA must never replace the cluster's.
     *
     * @param base the version from which {@code next} was made; empty for the first one
     * @return the winning version, possibly another member's; empty if no quorum answered in time,
     *     in which case the proposal may still win
     */
    Optional<Kept> propose(Optional<Kept> base, Kept next) throws InterruptedException {
        Optional<Document> current = document.current();
        if (!current.map(SharedAuthority::read).equals(base)) {
            return current.map(SharedAuthority::read);
        }
        String text = new String(PeerJson.write(next), StandardCharsets.UTF_8);
        try {
            Outcome outcome =
                    document.propose(current.map(Document::version), text, AUTHOR)
                            .toCompletableFuture()
                            .get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return outcome.current().map(SharedAuthority::read);
        } catch (ExecutionException | TimeoutException none) {
            return Optional.empty();
        }
    }

    private static Kept read(Document document) {
        try {
            return PeerJson.read(document.text().getBytes(StandardCharsets.UTF_8), Kept.class);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The console CA cannot be read; do all members run the same version?", e);
        }
    }
}
