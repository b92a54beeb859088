package io.understudy.node.configuration;

import static io.understudy.node.hostcheck.Findings.notice;

import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.Outcome;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.change.ChangeEffect;
import io.understudy.core.config.change.GroupDiff;
import io.understudy.core.config.change.OrdinaryChange;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.group.QuorumLoss;
import io.understudy.core.config.group.TwoToOne;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.PairingView;
import io.understudy.node.face.ApplyView;
import io.understudy.node.face.ConfigurationView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.FormerConfiguration;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.node.hostcheck.Findings;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The groups of the cluster: read from the replicated configuration, changed through it. */
public final class Configurations {

    private static final System.Logger LOG = System.getLogger(Configurations.class.getName());
    private static final long LIMIT_SECONDS = 10;
    static final String NONE = "0.0";

    private final Supplier<NodeConfiguration> node;
    private final ReplicatedConfiguration replicated;
    private final Ledger ledger;
    private final Supplier<Set<NodeName>> witnesses;
    private final PastConfigurations past = new PastConfigurations(Configurations::groups);
    private volatile ProposalCheck hosts;
    private volatile LinkNotices links;
    private volatile Read read = new Read(NONE, List.of());

    /** Where a document to apply comes from. */
    public enum Origin {
        /** A user's file. Enabled services that it omits are kept. */
        FILE,
        /** The protection of an application: as a file, but each of its nodes must be checked. */
        PROTECTION,
        /** An earlier version: as a file, but a cold standby accepts it too. */
        ROLLBACK,
        /** Enabling or disabling a service, which is applied as it is. */
        SERVICE_CHANGE
    }

    /** What the document of a version says; parsed once. */
    private record Read(String version, List<GroupConfiguration> groups) {}

    public Configurations(
            Supplier<NodeConfiguration> node,
            ReplicatedConfiguration replicated,
            Ledger ledger,
            Supplier<Set<NodeName>> witnesses) {
        this.ledger = ledger;
        this.node = node;
        this.replicated = replicated;
        this.witnesses = witnesses;
        known().forEach(past::keep);
        replicated.listen(stored -> past.keep(read(stored)));
    }

    private Document read(Document stored) {
        return StoredConfiguration.read(stored, node.get());
    }

    private Optional<Document> current() {
        return replicated.current().map(this::read);
    }

    private List<Document> known() {
        return Stream.concat(replicated.former().stream(), replicated.current().stream())
                .map(this::read)
                .toList();
    }

    /** Returns what knows from now on whose change went before something. */
    public RecentChanges recent(LongSupplier nanos) {
        RecentChanges changes = new RecentChanges(known(), Configurations::groups, nanos);
        replicated.listen(stored -> changes.learned(read(stored)));
        return changes;
    }

    /** Returns the configurations before the one in force, the newest first. */
    public List<FormerConfiguration> former() {
        return past.before(version());
    }

    List<Document> kept() {
        return past.all();
    }

    /** Has every document checked against the hosts that are to serve; before the first apply. */
    public void checkBy(ProposalCheck proposals, LinkNotices roundTrips) {
        hosts = proposals;
        links = roundTrips;
    }

    public String version() {
        return replicated.current().map(d -> d.version().toString()).orElse(NONE);
    }

    public ConfigurationView view() {
        return new ConfigurationView(version(), current().map(Document::text).orElse(""));
    }

    /** Returns the groups in force; none where the document in force cannot be read here. */
    public List<GroupConfiguration> groups() {
        Optional<Document> current = replicated.current();
        String version = current.map(d -> d.version().toString()).orElse(NONE);
        if (!read.version().equals(version)) {
            read = new Read(version, groups(read(current.orElseThrow()).text()));
        }
        return read.groups();
    }

    /** Returns the groups as this node left them, if others are in force by now. */
    public Optional<List<GroupConfiguration>> groupsLeft() {
        return replicated
                .atStart()
                .filter(left -> !replicated.current().equals(Optional.of(left)))
                .map(left -> groups(read(left).text()));
    }

    /** Returns an instance in force. */
    public Optional<InstanceConfiguration> instance(InstanceName name) {
        return groups().stream()
                .flatMap(group -> group.instances().stream())
                .filter(instance -> instance.name().equals(name))
                .findFirst();
    }

    static List<GroupConfiguration> groups(String text) {
        Checked<List<GroupConfiguration>> read =
                YamlDocument.groups(text, ValidationContext.unknown());
        if (!read.isGood()) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the configuration in force cannot be read by this version, nothing is"
                            + " changed: {0}",
                    read.problems());
        }
        return read.value().orElse(List.of());
    }

    public ApplyView apply(
            String document,
            Origin origin,
            String by,
            boolean dryRun,
            Optional<String> expected,
            Consoles consoles)
            throws InvalidConfigurationException, RefusedException {
        Optional<Document> current = current();
        if (expected.isPresent() && !expected.get().equals(version())) {
            throw past.changed(expected.get(), current);
        }
        List<GroupConfiguration> before = groups();
        List<GroupConfiguration> written =
                good(YamlDocument.groups(document, surroundings(before)));
        EnabledServices.Result completed =
                origin == Origin.SERVICE_CHANGE
                        ? new EnabledServices.Result(written, List.of())
                        : EnabledServices.keep(before, written, surroundings(before));
        List<GroupConfiguration> wanted = completed.groups();
        List<Problem> fixed = new ArrayList<>(FixedParts.problems(before, wanted));
        // A rollback brings the removed instance itself back.
        if (origin != Origin.ROLLBACK && current.isPresent()) {
            fixed.addAll(ReusedNames.problems(before, wanted, ledger::read));
        }
        if (!fixed.isEmpty()) {
            throw new InvalidConfigurationException(fixed);
        }
        if (!dryRun && origin != Origin.ROLLBACK) {
            consoles.requireChangeable(wanted);
        }
        List<Sentence> found = checkOnNodes(wanted, before, origin == Origin.PROTECTION);
        List<GroupConfiguration> after = GroupFile.merge(before, wanted);
        List<String> differences = differences(before, after);
        boolean same = differences.isEmpty();
        List<ChangeEffect> effects = ChangeEffect.of(before, after);
        List<Sentence> notices = new ArrayList<>(completed.notices());
        if (origin == Origin.ROLLBACK) {
            after.stream()
                    .filter(group -> !wanted.contains(group))
                    .forEach(
                            group ->
                                    notices.add(
                                            notice("GROUP_KEPT", Map.of("name", group.name()))));
        }
        effects.forEach(e -> notices.add(notice(e.kind().name(), e.values())));
        notices.addAll(found);
        notices.addAll(voterNotices(after));
        for (GroupConfiguration group : wanted) {
            if (group.onQuorumLoss() == QuorumLoss.CONTINUE) {
                // The price of going on without a majority.
                String kind = node.get().arbiter().isPresent() ? "QUORUM_LOSS_IGNORED" : "GOES_ON";
                notices.add(notice(kind, Map.of("group", group.name())));
            }
        }
        GroupFile.withChallengeFactor(YamlDocument.parse(document).orThrow().tree())
                .forEach(group -> notices.add(notice("CHALLENGE_FACTOR", Map.of("group", group))));
        notices.addAll(DatabaseNotices.of(before, wanted));
        notices.addAll(FreezeNotices.of(wanted));
        if (dryRun || same) {
            boolean interrupts = effects.stream().anyMatch(e -> e.kind().interrupts());
            boolean commands = !OrdinaryChange.of(before, after);
            return new ApplyView(version(), false, differences, notices, interrupts, commands);
        }
        if (origin != Origin.ROLLBACK && current.isPresent()) {
            ReusedNames.reset(before, wanted, ledger);
        }
        return put(current, after, differences, notices, by);
    }

    /**
     * Puts one group in the place of another as a whole, its nodes too.
     *
     * @param seen the group as it was when the change was decided on
     */
    public ApplyView reshape(GroupConfiguration seen, GroupConfiguration wanted, String by)
            throws InvalidConfigurationException, RefusedException {
        Optional<Document> current = current();
        List<GroupConfiguration> before = groups();
        if (!before.contains(seen)) {
            throw past.changed(NONE, current);
        }
        List<GroupConfiguration> read =
                good(GroupFile.read(GroupFile.toTree(wanted), surroundings(before)));
        List<GroupConfiguration> after = GroupFile.merge(before, read);
        List<String> differences = differences(before, after);
        // A pair that is taken apart needs nothing new of a host.
        boolean more = wanted.nodes().size() > seen.nodes().size();
        List<Sentence> notices = new ArrayList<>();
        if (more) {
            notices.addAll(checkOnNodes(read, before, false));
        }
        return put(current, after, differences, notices, by);
    }

    /**
     * Puts a group in its place whose other node is new, or a new group.
     *
     * @param tree the group as its file has it
     * @param expected the version that was seen; empty: whatever is in force
     * @param dryRun true: only tells what would change
     */
    public PairingView pair(
            Map<String, Object> tree, Optional<String> expected, boolean dryRun, String by)
            throws InvalidConfigurationException, RefusedException {
        Optional<Document> current = current();
        if (expected.isPresent() && !expected.get().equals(version())) {
            throw past.changed(expected.get(), current);
        }
        List<GroupConfiguration> before = groups();
        List<GroupConfiguration> wanted = good(GroupFile.read(tree, surroundings(before)));
        List<Sentence> notices = checkOnNodes(wanted, before, false);
        List<GroupConfiguration> after = GroupFile.merge(before, wanted);
        List<String> differences = differences(before, after);
        notices.addAll(voterNotices(after));
        notices.addAll(DatabaseNotices.of(before, wanted));
        ApplyView view =
                dryRun
                        ? new ApplyView(version(), false, differences, notices, false, false)
                        : put(current, after, differences, notices, by);
        String document = YamlDocument.write(GroupFile.toTree(wanted.get(0)));
        List<String> lines = view.told(Messages.in(Locale.ENGLISH)).differences();
        return new PairingView(view.version(), !dryRun, document, lines);
    }

    static List<String> differences(
            List<GroupConfiguration> before, List<GroupConfiguration> after) {
        List<String> lines = new ArrayList<>();
        GroupDiff.between(before, after).forEach(change -> lines.add(change.line()));
        return lines;
    }

    private ValidationContext surroundings(List<GroupConfiguration> existing) {
        return ValidationContext.of(node.get(), existing).withWitnesses(witnesses.get());
    }

    private static <T> T good(Checked<T> read) throws InvalidConfigurationException {
        if (!read.isGood()) {
            throw new InvalidConfigurationException(read.problems());
        }
        return read.value().orElseThrow();
    }

    private ApplyView put(
            Optional<Document> current,
            List<GroupConfiguration> after,
            List<String> differences,
            List<Sentence> notices,
            String by)
            throws RefusedException {
        String text = StoredConfiguration.write(after);
        Outcome outcome = propose(current.map(Document::version), text, by);
        if (!outcome.accepted()) {
            String was = current.map(d -> d.version().toString()).orElse(NONE);
            throw past.changed(was, outcome.current().map(this::read));
        }
        return new ApplyView(
                outcome.current().orElseThrow().version().toString(), true, differences, notices);
    }

    /**
     * Checks groups on the nodes that are to run them, and returns the notices.
     *
     * @throws InvalidConfigurationException if a node cannot run them
     */
    private List<Sentence> checkOnNodes(
            List<GroupConfiguration> wanted, List<GroupConfiguration> before, boolean strict)
            throws InvalidConfigurationException {
        Findings found = hosts.check(wanted, before, strict);
        found.problems().addAll(tokensIn(wanted));
        List<Sentence> notices = new ArrayList<>(found.notices());
        if (!found.problems().isEmpty()) {
            throw new InvalidConfigurationException(found.problems(), notices);
        }
        notices.addAll(links.of(wanted));
        return notices;
    }

    /** A node that answers for a token would write its entry behind the vote's back. */
    private List<Problem> tokensIn(List<GroupConfiguration> groups) {
        List<String> tokens =
                node.get().arbiter().map(ArbiterSettings::gatewayTokens).orElse(List.of());
        return groups.stream()
                .flatMap(group -> group.instances().stream())
                .flatMap(instance -> instance.virtualAddresses().stream())
                .map(virtual -> virtual.address().toString())
                .filter(tokens::contains)
                .map(
                        token ->
                                new Problem(
                                        "addresses",
                                        Phrase.of("is-token", token),
                                        Phrase.of("write-other-address")))
                .toList();
    }

    private List<Sentence> voterNotices(List<GroupConfiguration> all) {
        List<Sentence> notices = new ArrayList<>();
        for (TwoToOne shape : TwoToOne.among(all)) {
            if (node.get().voters().containsAll(shape.primaries())) {
                notices.add(
                        notice(
                                "PRIMARIES_VOTE",
                                Map.of(
                                        "first", shape.first().value(),
                                        "second", shape.second().value(),
                                        "backup", shape.backup().value())));
            }
        }
        return notices;
    }

    private Outcome propose(Optional<ConfigurationVersion> expected, String text, String by)
            throws RefusedException {
        try {
            return replicated
                    .propose(expected, text, by)
                    .toCompletableFuture()
                    .get(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    Phrase.of("no-majority-members-confirmed", e.getCause()));
        } catch (TimeoutException e) {
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    Phrase.of("no-majority-confirmed-in-time", LIMIT_SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN, Phrase.of("applying-was-interrupted-look"));
        }
    }
}
