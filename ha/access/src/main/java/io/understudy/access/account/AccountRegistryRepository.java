package io.understudy.access.account;

import io.understudy.access.account.model.AccountRegistry;
import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.Outcome;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Stores the replicated account registry. Reads are local; changes need a quorum. Until the cluster
 * has stored a registry, the local {@link BootstrapRegistry} applies. Thread-safe.
 */
public final class AccountRegistryRepository {

    /** Interval between attempts to replicate the bootstrap registry. */
    public static final Duration REPLICATION_INTERVAL = Duration.ofSeconds(2);

    private static final System.Logger LOG =
            System.getLogger(AccountRegistryRepository.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Attempts per change; a change that loses a race is reapplied to the new version. */
    private static final int MAX_ATTEMPTS = 5;

    /** The author recorded when the bootstrap registry is replicated. */
    private static final String SELF = "understudy";

    private final Supplier<Optional<Document>> current;
    private final Proposal proposal;
    private final BootstrapRegistry bootstrap;
    private volatile Cached read = new Cached(Optional.empty(), AccountRegistry.EMPTY);

    private record Cached(Optional<ConfigurationVersion> version, AccountRegistry registry) {}

    /** Replaces the document by compare-and-set. */
    public interface Proposal {

        /** As {@link ReplicatedConfiguration#propose}. */
        CompletionStage<Outcome> propose(
                Optional<ConfigurationVersion> expected, String text, String author);
    }

    /** A change to the registry. It may be applied more than once. */
    interface Change {

        /** Returns the new registry, or an equal one if nothing changes. */
        AccountRegistry of(AccountRegistry present) throws RefusedException;
    }

    /**
     * @param current returns the local copy of the document
     * @param proposal changes the document
     * @param bootstrap stores the registry until there is a quorum
     */
    public AccountRegistryRepository(
            Supplier<Optional<Document>> current, Proposal proposal, BootstrapRegistry bootstrap) {
        this.current = current;
        this.proposal = proposal;
        this.bootstrap = bootstrap;
    }

    /** Returns the local copy of the registry. */
    AccountRegistry registry() {
        return registry(current.get());
    }

    private AccountRegistry registry(Optional<Document> document) {
        return document.isPresent() ? read(document).registry() : bootstrap.registry();
    }

    /** Replicates the bootstrap registry, if there is one. Blocks on the quorum. */
    public void replicateBootstrap() {
        if (!bootstrap.isEmpty()) {
            mergeBootstrap();
        }
    }

    /** Merges the bootstrap registry into the cluster's. Does nothing without a quorum. */
    void mergeBootstrap() {
        AccountRegistry own = bootstrap.registry();
        try {
            if (current.get().isEmpty()) {
                Outcome outcome =
                        MajorityWait.confirmed(
                                proposal.propose(Optional.empty(), text(own), SELF), LIMIT);
                read(outcome.current());
                if (!outcome.accepted()) {
                    // Another member was first; the next attempt adds the missing accounts.
                    return;
                }
            } else {
                change(SELF, present -> present.withMissing(own.accounts()));
            }
            bootstrap.discard(own);
        } catch (RefusedException later) {
            LOG.log(System.Logger.Level.DEBUG, "accounts of this host alone", later);
        }
    }

    /**
     * Changes the registry. Needs a quorum once the cluster has stored a registry.
     *
     * @return the new registry
     */
    AccountRegistry change(String by, Change change) throws RefusedException {
        Optional<Document> present = current.get();
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            AccountRegistry before = registry(present);
            AccountRegistry after = change.of(before);
            if (after.equals(before)) {
                return before;
            }
            Outcome outcome;
            try {
                outcome =
                        MajorityWait.confirmed(
                                proposal.propose(present.map(Document::version), text(after), by),
                                LIMIT);
            } catch (RefusedException refusal) {
                if (present.isPresent() || refusal.code() != ErrorCode.NO_MAJORITY) {
                    throw refusal;
                }
                present = current.get();
                if (present.isEmpty() && bootstrap.replace(before, after)) {
                    return after;
                }
                continue;
            }
            if (outcome.accepted()) {
                read(outcome.current());
                if (present.isEmpty()) {
                    bootstrap.discard(before);
                }
                return after;
            }
            present = outcome.current();
        }
        throw new RefusedException(
                ErrorCode.OPERATION_UNDER_WAY, Phrase.of("others-change-accounts-at"));
    }

    private Cached read(Optional<Document> document) {
        Cached last = read;
        Optional<ConfigurationVersion> version = document.map(Document::version);
        boolean newer =
                version.isPresent()
                        && (last.version().isEmpty()
                                || version.get().compareTo(last.version().get()) > 0);
        if (newer) {
            last = new Cached(version, parse(document.get().text()));
            read = last;
        }
        return last;
    }

    private static AccountRegistry parse(String text) {
        try {
            return PeerJson.read(text.getBytes(StandardCharsets.UTF_8), AccountRegistry.class);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The replicated accounts cannot be read; do all members run the same version?",
                    e);
        }
    }

    private static String text(AccountRegistry registry) throws RefusedException {
        byte[] text = PeerJson.write(registry);
        if (text.length > ReplicatedConfiguration.MAXIMUM_BYTES) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("there-are-more-accounts"),
                    Phrase.of("remove-what-nobody-uses"));
        }
        return new String(text, StandardCharsets.UTF_8);
    }
}
