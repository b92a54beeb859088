package io.understudy.core.config.groupfile;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseConfiguration.WithoutStandby;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.files.DirectoryKeys;
import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.config.group.DuringMove;
import io.understudy.core.config.group.GroupConfiguration.Assignment;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.group.LeaseLoss;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.core.config.publish.Publication;
import io.understudy.core.config.publish.PublishKeys;
import io.understudy.core.config.service.Hook;
import io.understudy.core.config.service.HookKeys;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKeys;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys of an instance, and the rules for the instances of a group. */
final class InstanceKeys {

    /**
     * A pair's report to its peers has a bound; see the figures in docs/reference/benchmarks.md.
     */
    private static final int MOST = 256;

    private static final ValueType<InstanceName> NAME =
            ValueType.TEXT.to(
                    text -> Optional.of(text).filter(InstanceName::isValid).map(InstanceName::of),
                    Phrase.of("use-name"),
                    InstanceName::value);

    private static final ValueType<List<String>> JOBS =
            textsMatching(
                    "\\w[\\w:.@\\\\-]*\\.(timer|socket|path)|/(etc/cron\\.(d|hourly|daily|weekly|monthly)|var/spool/cron(/crontabs)?)/\\w[\\w.-]*",
                    Phrase.of("write-or", "NAME.timer", "/etc/cron.d/NAME"));

    private static final ValueType<List<String>> HOST_PATHS =
            textsMatching(
                    "(?!/(proc|sys|dev)\\b)(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+)+/?",
                    Phrase.of("write-like", "/PATH", "/etc/apache2"));

    private final List<NodeName> nodes;
    private final Assignment assignment;
    private final Timers timers;
    private final ValidationContext context;
    private final boolean full;
    private int asked;

    /**
     * @param nodes one or two nodes; empty if they were invalid
     * @param full whether derived values are written too
     */
    InstanceKeys(
            List<NodeName> nodes,
            Assignment assignment,
            Timers timers,
            ValidationContext context,
            boolean full) {
        this.nodes = nodes;
        this.assignment = assignment;
        this.timers = timers;
        this.context = context;
        this.full = full;
    }

    ValueType<List<InstanceConfiguration>> kind() {
        return ValueType.list("[instances](#instances)", this::instance, (section, instance) -> {})
                .checked(this::check)
                .as(all -> nodes.isEmpty() ? List.of() : all, all -> all);
    }

    InstanceConfiguration instance(Keys<InstanceConfiguration> keys) {
        InstanceName name =
                keys.required("name", NAME, InstanceName.of("nms"), i -> i.name())
                        .describe("unique in the cluster");
        ValueType<NodeName> node =
                new ValueType<>("a node of the group", this::home, NodeName::value);
        NodeName home =
                keys.or("home", node, usualHome(), i -> i.home())
                        .describe("the first; alternating if balanced", "its preferred node");
        ValueType<List<String>> moving = new AddressReader(nodes, context).kind();
        List<String> addresses =
                keys.rare("addresses", moving, List.of(), i -> i.subnetAddresses())
                        .describe(
                                "virtual IP addresses, which [move with"
                                        + " it](../operate/virtual-ip.md)");
        List<Integer> ports =
                keys.rare("ports", new PortReader(context).kind(), List.of(), i -> i.ports())
                        .describe(
                                "which are [closed](../operate/network.md#guarded-ports) without its lease");
        Publication publish =
                keys.rare(
                                "publish",
                                new PublishKeys(nodes).kind(),
                                Publication.NONE,
                                i -> i.publish())
                        .describe(
                                "none",
                                "how clients follow it [to another subnet](../install/subnets.md)");
        if (publish.usesNodeAddress() && ports.isEmpty()) {
            keys.refuse(
                    "publish",
                    Phrase.of("publish.needs-ports"),
                    Phrase.of("publish.needs-ports.next"));
        }
        List<ServiceConfiguration> services =
                keys.rare("services", ServiceKeys.kind(timers), List.of(), i -> i.services())
                        .describe("what it runs, in start order");
        List<Hook> hooks =
                keys.rare("hooks", HookKeys.KIND, List.of(), i -> i.hooks())
                        .describe("commands that are run when it starts or stops");
        Optional<LeaseLoss> onLeaseLoss =
                keys.optional(
                                "on-lease-loss",
                                ValueType.word(LeaseLoss.class),
                                i -> i.onLeaseLoss())
                        .describe(
                                "`freeze`; `kill` with an OCF service or an `after-stop` hook",
                                "what becomes of its processes when [the lease runs"
                                        + " out](../operate/groups.md#when-the-lease-runs-out)");
        DuringMove duringMove =
                keys.rare(
                                "during-move",
                                ValueType.word(DuringMove.class),
                                DuringMove.HOLD,
                                i -> i.duringMove())
                        .describe(
                                "whether [new connections](../operate/clients.md) wait during a move or restart");
        ValueType<Databases> list =
                new DatabaseKeys(new ColdDatabaseKeys(context, addresses)).kind();
        Databases databases =
                keys.rare("databases", list, Databases.NONE, Databases::of)
                        .describe("which start before the services");
        if (!databases.anyCopied()) {
            keys.refuse("copies", Phrase.of("nothing-to-copy"), Phrase.of("write-cold"));
        }
        List<ColdDatabase> copied = databases.copied();
        Optional<CopyPlan> copies =
                keys.optional("copies", CopyKeys.kind(copied, full), i -> i.copies())
                        .describe("every night", "scheduled backups of its databases, if any")
                        .or(() -> Optional.of(Keys.usual(k -> CopyKeys.copies(k, copied, full))))
                        .filter(plan -> !copied.isEmpty());
        List<DirectoryConfiguration> files =
                keys.rare("files", DirectoryKeys.KIND, List.of(), i -> i.files())
                        .describe(
                                "which are [replicated](../operate/file-replication.md) to the standby");
        Optional<MirrorConfiguration> mirror =
                keys.optional("mirror", MirrorKeys.KIND, i -> i.mirror())
                        .describe(
                                "none",
                                "directories that are [mirrored synchronously](../operate/mirrors.md)");
        if (mirror.isPresent()
                && databases.run().stream()
                        .anyMatch(
                                d ->
                                        d.protection()
                                                        != DatabaseConfiguration.Protection
                                                                .SYNCHRONOUS
                                                || d.name().equals(MirrorConfiguration.NAME))) {
            // The ledger has one mode for all of an instance's replicas.
            keys.refuse(
                    "mirror",
                    Phrase.of("mirror.with-database"),
                    Phrase.of("mirror.with-database.next"));
        }
        if (!files.isEmpty()
                && databases.run().stream()
                        .anyMatch(d -> d.withoutStandby() == WithoutStandby.WAIT)) {
            // Such an instance never records that its standby is behind.
            keys.refuse("files", Phrase.of("files.with-wait"), Phrase.of("files.with-wait.next"));
        }
        if (databases.run().stream().anyMatch(d -> d.withoutStandby() == WithoutStandby.WAIT)
                && databases.run().stream()
                        .anyMatch(d -> d.engine() != DatabaseConfiguration.Engine.POSTGRESQL)) {
            // Waiting commits block the backup lock, so a standby could never be rebuilt.
            keys.refuse(
                    "databases",
                    Phrase.of("adopt.mariadb-wait"),
                    Phrase.of("adopt.mariadb-wait.next"));
        }
        return new InstanceConfiguration(
                name,
                home,
                nodes.size() == 2 && home.equals(nodes.get(0)) ? nodes.get(1) : first(),
                Stream.concat(
                                addresses.stream(),
                                publish.routedAddresses().stream().map(String::valueOf))
                        .toList(),
                services,
                databases.run(),
                ports,
                hooks,
                copies,
                files,
                onLeaseLoss,
                publish,
                duringMove,
                keys.rare("jobs", JOBS, List.of(), i -> i.jobs())
                        .describe(
                                "timers, sockets, path units, cron files and crontabs that [run only on the active node](../operate/protect-application.md#units-and-jobs)"),
                keys.rare("compare", HOST_PATHS, List.of(), i -> i.compare())
                        .describe(
                                "paths that [should be equal on both hosts](../operate/protect-application.md#differences-between-the-hosts)"),
                keys.rare("local", HOST_PATHS, List.of(), i -> i.local())
                        .describe(
                                "paths that [each host keeps for itself](../operate/protect-application.md#every-path-is-accounted-for)"),
                mirror);
    }

    private static ValueType<List<String>> textsMatching(String pattern, Phrase next) {
        return ValueType.TEXTS.checked(
                (section, key, texts) ->
                        texts.stream()
                                .filter(text -> !text.matches(pattern))
                                .forEach(text -> section.report(key, Phrase.of("is", text), next)));
    }

    private NodeName usualHome() {
        boolean second = asked % 2 == 1 && assignment == Assignment.BALANCED && nodes.size() == 2;
        asked++;
        return second ? nodes.get(1) : first();
    }

    /** Returns the first node, or a placeholder if the nodes are invalid. */
    private NodeName first() {
        return nodes.isEmpty() ? NodeName.of("none") : nodes.get(0);
    }

    private void check(Section group, String key, List<InstanceConfiguration> good) {
        boolean balanced = assignment == Assignment.BALANCED;
        Phrase problem =
                asked == 1 ? Phrase.of("names-instance") : Phrase.of("names-instances", asked);
        if (!group.has(key)) {
            group.report(key, Phrase.of("missing"), Phrase.of("add-instances"));
        } else if (asked > MOST) {
            group.report(key, problem, Phrase.of("write-at-most", MOST));
        } else if (asked < 2 && balanced) {
            group.report(key, problem, Phrase.of("write-two"));
        } else if (asked < 1) {
            group.report(key, problem, Phrase.of("write-one"));
        } else if (balanced
                && nodes.size() == 2
                && good.size() == asked
                && good.stream().map(InstanceConfiguration::home).distinct().count() == 1) {
            // Reported at the last instance, which could move to the other node.
            group.report(
                    key + "[" + (asked - 1) + "].home",
                    Phrase.of("home-of-all", good.get(0).home()),
                    Phrase.of("give-homes"));
        }
    }

    /** Returns the home node that is written; empty after a problem here or with the nodes. */
    private Optional<NodeName> home(Section section, String key) {
        Optional<String> given = ValueType.TEXT.read(section, key);
        Optional<NodeName> home =
                nodes.stream().filter(n -> given.equals(Optional.of(n.value()))).findFirst();
        if (!section.has(key) && assignment == Assignment.NONE && nodes.size() == 2) {
            section.report(key, Phrase.of("missing"), Phrase.of("write", "home: " + nodes.get(0)));
        } else if (given.isPresent() && home.isEmpty() && !nodes.isEmpty()) {
            section.report(
                    key,
                    Phrase.of("no-node-of-group", given.get()),
                    nodes.size() == 1
                            ? Phrase.of("write", nodes.get(0))
                            : Phrase.of("write-or", nodes.get(0), nodes.get(1)));
        } else if (assignment == Assignment.ACTIVE_STANDBY
                && home.filter(h -> !h.equals(nodes.get(0))).isPresent()) {
            section.report(
                    key,
                    Phrase.of("second-node", home.get()),
                    Phrase.of("write-home-first", nodes.get(1), nodes.get(0)));
        }
        return home;
    }
}
