package io.understudy.web.node;

import io.understudy.access.account.AccountRegistryRepository;
import io.understudy.access.account.AccountServices;
import io.understudy.access.account.BootstrapRegistry;
import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.Outcome;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.ledger.NoQuorumException;
import io.understudy.core.node.NodeName;
import io.understudy.core.testing.Configured;
import io.understudy.node.task.ClusterJobs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** The real accounts and sessions on a document in memory, with a clock that tests move. */
public final class MemoryRoster extends Clock {

    private static final NodeName ALPHA = NodeName.of("alpha");

    /** The codes of events that were told. */
    public final List<String> told = new CopyOnWriteArrayList<>();

    /** The codes of events that are no warning. */
    public final List<String> noted = new CopyOnWriteArrayList<>();

    /** Whether a majority of the members answers. */
    public volatile boolean majority = true;

    private volatile Instant now = Instant.parse("2026-01-02T12:00:00Z");
    private volatile Document document;

    /** Returns the registry as the members store it. */
    public String document() {
        return document.text();
    }

    /** Lets time pass. */
    public void pass(Duration time) {
        now = now.plus(time);
    }

    /** Returns the ways in to one more node with the same document and the same secret. */
    public AccountServices doors() {
        return doors(Map.of());
    }

    /** The same, with further keys in the node file. */
    public AccountServices doors(Map<String, String> keys) {
        NodeConfiguration node =
                Configured.node(
                        ALPHA,
                        NodeConfiguration.Role.PRIMARY,
                        "127.83.1.1",
                        Optional.empty(),
                        "test",
                        List.of(new NodeConfiguration.Member(ALPHA, "127.83.1.1")),
                        7700,
                        "secret",
                        8080,
                        8443,
                        "data");
        Map<String, String> file = new HashMap<>(NodeFile.toProperties(node));
        file.put("cluster.members", "alpha@127.83.1.1,beta@127.83.1.2,witness@127.83.1.3");
        file.remove("cluster.voters");
        file.putAll(keys);
        return AccountServices.of(
                keys.isEmpty() ? node : NodeFile.read(file).orThrow(),
                new AccountRegistryRepository(
                        () -> Optional.ofNullable(document),
                        this::propose,
                        new BootstrapRegistry(Path.of("target", "none", "first.json"))),
                new ClusterJobs(),
                1000,
                purpose -> Arrays.copyOf(purpose.getBytes(StandardCharsets.UTF_8), 32),
                this,
                () -> Duration.between(Instant.EPOCH, now).toNanos(),
                (code, details) -> told.add(code),
                (code, details) -> noted.add(code));
    }

    private synchronized CompletionStage<Outcome> propose(
            Optional<ConfigurationVersion> expected, String text, String author) {
        if (!majority) {
            return CompletableFuture.failedFuture(new NoQuorumException("nobody answers"));
        }
        Optional<Document> present = Optional.ofNullable(document);
        boolean accepted = present.map(Document::version).equals(expected);
        if (accepted) {
            long revision = expected.map(ConfigurationVersion::revision).orElse(0L) + 1;
            document =
                    new Document(
                            new ConfigurationVersion(1, revision),
                            "id",
                            text,
                            author,
                            ALPHA,
                            now.toString());
        }
        return CompletableFuture.completedFuture(
                new Outcome(accepted, Optional.ofNullable(document)));
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }

    @Override
    public Instant instant() {
        return now;
    }
}
