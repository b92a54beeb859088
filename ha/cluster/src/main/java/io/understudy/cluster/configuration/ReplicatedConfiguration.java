package io.understudy.cluster.configuration;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.register.RegisterVoter;
import io.understudy.cluster.register.SharedValue;
import io.understudy.cluster.register.Suffrage;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The configuration of the cluster, the same on every member. A change needs a majority and the
 * version it was made from; of two concurrent ones, one wins and the other is told which. Every
 * member, the witness included, keeps the newest one it learned in {@code current.json} and starts
 * with it even when it is alone; a member that was away learns the newest when it sees a majority.
 */
public final class ReplicatedConfiguration implements AutoCloseable {

    /** A configuration may have this many bytes as UTF-8. */
    public static final int MAXIMUM_BYTES = 256 * 1024;

    /** The space of the configuration itself. */
    public static final String SPACE = "configuration";

    private static final String KEY = "group";
    private static final int FORMER = 31;

    /** Changes of different things in one text may meet. */
    private static final int TRIES = 5;

    /** An answer waits for the listeners as long as for so many rounds of calls. */
    private static final int LISTENING_ROUNDS = 4;

    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

    private final NodeName self;
    private final Path file;
    private final Duration limit;
    private final Clock clock;
    private final Consumer<String> alarm;
    private final RegisterVoter voter;
    private final DocumentSigner signer;
    private final SharedValue value;
    private final List<Consumer<Document>> listeners = new CopyOnWriteArrayList<>();
    private final SecureRandom random = new SecureRandom();
    private final FormerDocuments former;
    private final Optional<Document> atStart;
    private volatile Optional<Document> current;

    /**
     * Opens the directory, makes it if there is none, and reads the configuration kept there.
     *
     * @param space names its registers and addresses, different from any other's
     * @param node this member
     * @param secret signs the documents
     * @param directory {@code DATA/configuration}, this member's own
     * @param server answers the others; told before it starts
     * @param client calls the others; closed by its owner
     * @param limit for each round of calls
     * @param clock wall time for people
     * @param alarm gets a sentence for the operator when a file is damaged; must not block
     * @param suffrage whether this member's voter votes at all
     * @throws IOException if the directory cannot be read
     */
    public ReplicatedConfiguration(
            String space,
            NodeConfiguration node,
            Secret secret,
            Path directory,
            PeerServer server,
            PeerClient client,
            Duration limit,
            Clock clock,
            Consumer<String> alarm,
            Suffrage suffrage)
            throws IOException {
        this.self = node.name();
        this.limit = limit;
        this.clock = clock;
        this.alarm = alarm;
        this.voter = new RegisterVoter(space, directory.resolve("voter"), alarm, suffrage);
        this.file = directory.resolve("current.json");
        // Of what else is kept in this way nobody goes back to an earlier one.
        int kept = space.equals(SPACE) ? FORMER : 0;
        this.former = new FormerDocuments(directory.resolve("former"), kept, alarm);
        this.atStart = load();
        this.current = atStart;
        this.signer = new DocumentSigner(secret, node.clusterName(), space);
        voter.restrictToNodes(this::isAuthentic);
        if (node.isVoter()) {
            voter.serve(server);
        }
        this.value = new SharedValue(space, KEY, node, voter, client, this::learned, limit);
        value.start(server, LOOK_EVERY);
    }

    /** Looks now for what others have put in force. Any thread. */
    public void lookSoon() {
        value.lookSoon();
    }

    /** Returns the configuration that was on this member's disk, whatever it has learned since. */
    public Optional<Document> atStart() {
        return atStart;
    }

    /** Returns the configuration as this member knows it; empty if there never was one. */
    public Optional<Document> current() {
        return current;
    }

    /** Returns the configurations that this member learned before the present one, oldest first. */
    public List<Document> former() {
        return former.all();
    }

    /** Adds a listener: it hears every configuration learned from now on; must not block. */
    public void listen(Consumer<Document> listener) {
        listeners.add(listener);
    }

    /**
     * Changes the text, whatever comes in between: then it is done again to what came.
     *
     * @param change gets the present text, empty if there is none, and returns the next one; the
     *     same if there is nothing to change
     * @return the text in force at the end, which lacks the change if others were always first;
     *     exceptionally as {@link #propose}
     */
    public CompletionStage<String> change(String author, UnaryOperator<String> change) {
        return change(current(), author, change, TRIES);
    }

    private CompletionStage<String> change(
            Optional<Document> present, String author, UnaryOperator<String> change, int tries) {
        String before = text(present);
        String after = tries == 0 ? before : change.apply(before);
        if (after.equals(before)) {
            return CompletableFuture.completedFuture(before);
        }
        return propose(present.map(Document::version), after, author)
                .thenCompose(
                        outcome ->
                                outcome.accepted()
                                        ? CompletableFuture.completedFuture(after)
                                        : change(outcome.current(), author, change, tries - 1));
    }

    private static String text(Optional<Document> document) {
        return document.map(Document::text).orElse("");
    }

    /**
     * Proposes a configuration.
     *
     * @param expected the version it was made from; empty for the first one ever
     * @param text the group file's text, valid and at most {@link #MAXIMUM_BYTES}
     * @param author who asks for it
     * @return accepted, or the configuration that was in its way; exceptionally {@link
     *     io.understudy.core.ledger.NoQuorumException} without a majority, and then the outcome is
     *     unknown: read again before repeating
     * @throws IllegalArgumentException if the text is too large
     */
    public CompletionStage<Outcome> propose(
            Optional<ConfigurationVersion> expected, String text, String author) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAXIMUM_BYTES) {
            throw new IllegalArgumentException(
                    "The configuration has "
                            + bytes
                            + " bytes; at most "
                            + MAXIMUM_BYTES
                            + " are allowed.");
        }
        byte[] id = new byte[8];
        random.nextBytes(id);
        String proposal = HexFormat.of().formatHex(id);
        String time = OffsetDateTime.now(clock).truncatedTo(ChronoUnit.SECONDS).toString();
        CompletionStage<Optional<String>> chosen =
                value.change(
                        (present, attempt) -> {
                            Optional<Document> old = present.map(ReplicatedConfiguration::parse);
                            if (!old.map(Document::version).equals(expected)) {
                                // Perhaps this very proposal, completed by another member.
                                return Optional.empty();
                            }
                            long revision = old.map(d -> d.version().revision()).orElse(0L) + 1;
                            ConfigurationVersion version =
                                    new ConfigurationVersion(attempt.epoch(), revision);
                            Document next =
                                    new Document(version, proposal, text, author, self, time);
                            return Optional.of(signer.sign(text(next)));
                        });
        CompletableFuture<Optional<Document>> inForce =
                chosen.thenApply(now -> now.map(ReplicatedConfiguration::parse))
                        .toCompletableFuture();
        answerDespiteListeners(proposal, inForce);
        return inForce.thenApply(
                now -> new Outcome(now.map(d -> d.id().equals(proposal)).orElse(false), now));
    }

    /**
     * A configuration that is in force here was accepted, however long its listeners take: the
     * first instance of a host waits for PostgreSQL to be unpacked.
     */
    private void answerDespiteListeners(
            String proposal, CompletableFuture<Optional<Document>> inForce) {
        long wait = limit.multipliedBy(LISTENING_ROUNDS).toNanos();
        CompletableFuture.delayedExecutor(wait, TimeUnit.NANOSECONDS)
                .execute(
                        () ->
                                current.filter(now -> now.id().equals(proposal))
                                        .ifPresent(now -> inForce.complete(Optional.of(now))));
    }

    /** An older document is refused even if it is signed, so that a witness cannot replay it. */
    private boolean isAuthentic(String text) {
        Document offered;
        try {
            offered = parse(text);
        } catch (UncheckedIOException notADocument) {
            return false;
        }
        Optional<Document> known = current;
        return known.filter(one -> one.equals(offered)).isPresent()
                || (signer.verify(text)
                        && known.filter(one -> one.version().compareTo(offered.version()) >= 0)
                                .isEmpty());
    }

    private void learned(String text) {
        Document next = parse(text);
        boolean newer = current.isEmpty() || next.version().compareTo(current.get().version()) > 0;
        if (!newer) {
            return;
        }
        try {
            DurableFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            alarm.accept(
                    "The configuration "
                            + next.version()
                            + " cannot be written to "
                            + file
                            + " ("
                            + e.getMessage()
                            + "). Free disk space; it applies here until this member restarts.");
        }
        Optional<Document> before = current;
        current = Optional.of(next);
        listeners.forEach(listener -> listener.accept(next));
        before.ifPresent(former::keep);
    }

    private Optional<Document> load() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(PeerJson.read(file, Document.class));
        } catch (com.fasterxml.jackson.core.JacksonException e) {
            Path aside = file.resolveSibling("current.damaged");
            Files.move(file, aside, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
            alarm.accept(
                    "The configuration kept in "
                            + file
                            + " is damaged and was set aside as "
                            + aside
                            + ". It is fetched again from the other members.");
            return Optional.empty();
        }
    }

    /** Adds a document that is not in force to the {@link #former} ones. */
    public void keepAsFormer(Document document) {
        former.keep(document);
    }

    /** Reads the value of a register. */
    public static Document parse(String text) {
        try {
            return PeerJson.read(text.getBytes(StandardCharsets.UTF_8), Document.class);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The replicated configuration cannot be read; do all members run the same"
                            + " version?",
                    e);
        }
    }

    /** Writes the value of a register. */
    public static String text(Document document) {
        return new String(PeerJson.write(document), StandardCharsets.UTF_8);
    }

    /** Returns this member's voter. */
    public RegisterVoter voter() {
        return voter;
    }

    /** Lets this member's voter vote again after its file was damaged; an operator's act. */
    public CompletionStage<Boolean> readmit() {
        return value.readmit();
    }

    /** Ends the threads and the vote. */
    @Override
    public void close() {
        value.close();
        voter.close();
    }
}
