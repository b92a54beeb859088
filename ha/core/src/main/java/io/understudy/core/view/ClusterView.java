package io.understudy.core.view;

import io.understudy.core.state.Gravity;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The whole state as one node sees it: the body of {@code GET /api/v1/cluster}, the source of the
 * status page and of {@code understudy status}. Names of states and reasons are the enum names;
 * faces translate them. Nullable members are null where there is nothing to say. {@code headline}:
 * the most urgent alarm's, else the gravest instance's; null where there is neither. {@code
 * casting}: null with a witness.
 */
public record ClusterView(
        String cluster,
        String node,
        String version,
        String time,
        String configuration,
        boolean redundant,
        @EnglishInJson Phrase redundancyProblem,
        List<Member> members,
        List<Group> groups,
        Headline headline,
        CastingView casting,
        ProtectionView protection,
        List<AlarmView> alarms) {

    /** Returns the same view with these alarms and this headline. */
    public ClusterView withAlarms(List<AlarmView> open, Headline first) {
        return new ClusterView(
                cluster,
                node,
                version,
                time,
                configuration,
                redundant,
                redundancyProblem,
                members,
                groups,
                first,
                casting,
                protection,
                open);
    }

    /** Returns the same view with other instances, and the headline of the gravest of them. */
    public ClusterView with(BiFunction<Group, Instance, Instance> change) {
        List<Group> changed = groups.stream().map(g -> g.with(i -> change.apply(g, i))).toList();
        return new ClusterView(
                cluster,
                node,
                version,
                time,
                configuration,
                redundant,
                redundancyProblem,
                members,
                changed,
                changed.stream()
                        .flatMap(g -> g.instances().stream())
                        .map(Instance::headline)
                        .filter(Objects::nonNull)
                        .max(Comparator.comparing(h -> Gravity.valueOf(h.gravity())))
                        .orElse(null),
                casting,
                protection,
                alarms);
    }

    /** Returns the same view with each member changed. */
    public ClusterView withMembers(UnaryOperator<Member> change) {
        return new ClusterView(
                cluster,
                node,
                version,
                time,
                configuration,
                redundant,
                redundancyProblem,
                members.stream().map(change).toList(),
                groups,
                headline,
                casting,
                protection,
                alarms);
    }

    /** Returns the same view with the wanted instances, and the groups that have any of them. */
    public ClusterView only(Predicate<Instance> wanted) {
        return new ClusterView(
                cluster,
                node,
                version,
                time,
                configuration,
                redundant,
                redundancyProblem,
                members,
                groups.stream()
                        .map(g -> g.of(g.instances().stream().filter(wanted).toList()))
                        .filter(g -> !g.instances().isEmpty())
                        .toList(),
                headline,
                casting,
                protection,
                alarms);
    }

    /**
     * A node or the witness. {@code contact} is HEARD, SILENT, GONE or SELF; {@code voter} whether
     * it votes now, {@code seat} whether it is one of those that should; {@code removed} whether an
     * operator removed it, so that it is refused until it is admitted. {@code paths}: the two
     * networks by which it is reached, where there is a direct link to it; else empty. {@code
     * loss}: a {@link io.understudy.core.peer.Loss} where it is not heard and more is known, else
     * null. {@code hazelcast}: null for a witness.
     */
    public record Member(
            String name,
            String role,
            String address,
            String contact,
            Long sinceMillis,
            Double meanResponseMillis,
            Double jitterMillis,
            boolean voter,
            String version,
            boolean seat,
            boolean removed,
            List<Path> paths,
            String loss,
            HazelcastView hazelcast) {

        /** Returns the same member with its Hazelcast membership. */
        public Member with(HazelcastView membership) {
            return new Member(
                    name,
                    role,
                    address,
                    contact,
                    sinceMillis,
                    meanResponseMillis,
                    jitterMillis,
                    voter,
                    version,
                    seat,
                    removed,
                    paths,
                    loss,
                    membership);
        }
    }

    /**
     * A network by which a member is reached: {@code path} a {@link io.understudy.core.peer.Path},
     * {@code address} the member's on it, {@code state} a {@link
     * io.understudy.core.peer.PathState}, {@code sinceMillis} for how long that has been so.
     */
    public record Path(
            String path,
            String address,
            String state,
            Long sinceMillis,
            Double meanResponseMillis,
            Double jitterMillis) {}

    /**
     * A redundancy group. {@code timers}: every timer in force by its key in a group file; clients
     * find {@code relogin-least} and {@code relogin-most} there.
     */
    public record Group(
            String name,
            String description,
            String assignment,
            String failover,
            String fallback,
            String onQuorumLoss,
            List<String> nodes,
            List<NodeState> states,
            List<Instance> instances,
            Map<String, String> timers) {

        private Group with(UnaryOperator<Instance> change) {
            return of(instances.stream().map(change).toList());
        }

        private Group of(List<Instance> others) {
            return new Group(
                    name,
                    description,
                    assignment,
                    failover,
                    fallback,
                    onQuorumLoss,
                    nodes,
                    states,
                    others,
                    timers);
        }
    }

    /**
     * A node's state in a group: {@code state} one of the twelve of the presence redundancy groups,
     * {@code pairState} one of the nine of the health-monitor pairs, {@code reason} a {@link
     * io.understudy.core.ledger.Reason}, {@code advice} a message key; {@code gravity} how grave
     * the state is and {@code adviceGravity} the situation that the advice is about, each a {@link
     * io.understudy.core.state.Gravity}.
     */
    public record NodeState(
            String node,
            String state,
            String pairState,
            String reason,
            String advice,
            String gravity,
            String adviceGravity) {}

    /**
     * An instance. {@code phase} is this node's own phase for it. One that stands alone has the
     * same node as home and backup, {@code protection} ALONE, and no {@code promotableNode}. {@code
     * lastMove}: the newest known here, or null. {@code withoutStandby}: WAIT, CONTINUE, or null
     * without a database. {@code preview}: where the voters are not redundant, what the loss of
     * each further member would do; else empty. {@code promotableReasons}: causes first. {@code
     * remedy}: the {@link io.understudy.core.recovery.OperatorAction} that mends what is the
     * matter, or null. {@code copies}: whether it has databases that are copied by schedule; what
     * there is to say of them is asked for by itself, as {@link CopiesView}. {@code cold}: whether
     * one of them comes from copies alone, so that a failover serves older data. {@code waiting}:
     * changes of the configuration that what runs does not have yet. {@code files}: the replicated
     * directories on each node that is heard.
     */
    public record Instance(
            String name,
            String home,
            String backup,
            String assigned,
            String holder,
            String active,
            long epoch,
            Long leaseLeftMillis,
            String phase,
            String reason,
            boolean parked,
            Hold hold,
            String protection,
            List<String> inSync,
            String promotableNode,
            boolean promotable,
            List<String> promotableReasons,
            List<String> addresses,
            List<Address> addressStates,
            List<Ports> ports,
            List<Action> actions,
            List<Service> services,
            List<Database> databases,
            Takeover takeover,
            MoveView lastMove,
            String withoutStandby,
            List<ExplanationView.Sentence> preview,
            String remedy,
            boolean copies,
            boolean cold,
            List<Waiting> waiting,
            Headline headline,
            List<DirectoryView> files) {

        /** Returns the same instance with its headline, and with what a loss would do. */
        public Instance with(Headline first, List<ExplanationView.Sentence> losses) {
            return copy(first, losses, services);
        }

        /** Returns the same instance without one of its services. */
        public Instance without(String service) {
            return copy(
                    headline,
                    preview,
                    services.stream().filter(s -> !s.name().equals(service)).toList());
        }

        private Instance copy(
                Headline first, List<ExplanationView.Sentence> losses, List<Service> kept) {
            return new Instance(
                    name,
                    home,
                    backup,
                    assigned,
                    holder,
                    active,
                    epoch,
                    leaseLeftMillis,
                    phase,
                    reason,
                    parked,
                    hold,
                    protection,
                    inSync,
                    promotableNode,
                    promotable,
                    promotableReasons,
                    addresses,
                    addressStates,
                    ports,
                    actions,
                    kept,
                    databases,
                    takeover,
                    lastMove,
                    withoutStandby,
                    losses,
                    remedy,
                    copies,
                    cold,
                    waiting,
                    first,
                    files);
        }
    }

    /**
     * A change that holds only from another start on: {@code part} is SERVICE for a service that
     * runs as it was started, or DATABASE for a database that does not listen at new addresses;
     * {@code command} brings the change in, null where only a restart of the node does.
     */
    public record Waiting(String node, String part, String name, String command) {}

    /**
     * What a takeover by the promotable node would cost.
     *
     * @param expectedMillis the usual downtime
     * @param longestMillis the downtime at the longest, which is if the active host is lost
     * @param lossBytes the log that would be lost, where that is known
     * @param measuredMoves how many moves the times are based on. With 0 they follow from the
     *     timers, and lack the start of the services.
     * @param unreplicated the paths with data that only one node has
     */
    public record Takeover(
            long expectedMillis,
            long longestMillis,
            boolean lossless,
            Long lossBytes,
            Integer measuredMoves,
            List<String> unreplicated) {

        /** A node of 1.1 reports no paths. */
        public Takeover {
            unreplicated = unreplicated == null ? List.of() : unreplicated;
        }
    }

    /** A hold for maintenance: who, why, since and until when (ISO 8601), and what is left. */
    public record Hold(String by, String reason, String since, String until, long leftMillis) {}

    /**
     * A virtual address where it is installed. {@code reached} is a {@link
     * io.understudy.core.address.Confirmation.Verdict}, or PENDING before anybody was asked; {@code
     * by} who found that out, {@code mac} what answers for it, {@code confirmedAfterMillis} how
     * long after its installation it was first confirmed from another host, {@code rival} the
     * hardware address of another host that claimed it within the last minute.
     */
    public record Address(
            String address,
            String node,
            long sinceMillis,
            String reached,
            String by,
            String mac,
            Long confirmedAfterMillis,
            String rival,
            @EnglishInJson Phrase problem) {
        /** Returns whether no other host has reached it, although one can try. */
        public boolean awaitsConfirmation() {
            return !reached.equals("CONFIRMED") && !reached.equals("UNKNOWN");
        }
    }

    /**
     * Ports of an instance that a node's kernel guards: {@code state} OPEN where the node may
     * serve, CLOSED where it may not, OFF where nothing is guarded, with the {@code problem}.
     */
    public record Ports(
            String node, List<Integer> ports, String state, @EnglishInJson Phrase problem) {}

    /**
     * What an operator could ask for now: {@code kind} an {@link
     * io.understudy.core.recovery.OperatorAction}, {@code why} a message key without its prefix
     * {@code button.}: why it is offered, or why not. The node that acts may still refuse.
     */
    public record Action(String kind, boolean offered, String why) {}

    /**
     * A service on a node; {@code condition} a ServiceCondition; {@code problem} why it does not
     * work, or, where it is stopped, that an operator stopped it; {@code mode} a {@link
     * io.understudy.core.config.service.StartMode}, null for what is watched at all times; {@code
     * byHand} whether an operator stopped it; {@code use} null where nothing is known; {@code
     * endings} and {@code lastEnding}: how often it failed of late and came back, and how the last
     * time; {@code keyFingerprint} identifies the key of a built-in service, else null. A running
     * service's {@code problem} is a warning.
     */
    public record Service(
            String name,
            String node,
            boolean critical,
            String condition,
            int restarts,
            Long pid,
            @EnglishInJson Phrase problem,
            String mode,
            boolean byHand,
            Use use,
            int endings,
            @EnglishInJson Phrase lastEnding,
            String keyFingerprint) {

        /** Returns whether it was started by hand after a change, and has not worked since. */
        public boolean failsWithNewSettings() {
            return problem != null && problem.find("heard.new-settings").isPresent();
        }

        /** Returns whether its restarts are used up. With new settings it then stays DOWN. */
        public boolean restartsFailed() {
            return "FAILED".equals(condition)
                    || (failsWithNewSettings() && problem.find("heard.see-log").isPresent());
        }
    }

    /**
     * What a service uses, some seconds old at most; each is null where it is not known or does not
     * apply. {@code started}: when its processes were started, ISO 8601; {@code cpuPercent}: of one
     * core, over the seconds before; {@code memoryBytes}: resident, of all its processes; of a
     * volume {@code latencyMillis}: how long the last write and flush took, and {@code
     * usedPercent}: of what others than root may fill.
     */
    public record Use(
            String started,
            Double cpuPercent,
            Long memoryBytes,
            Double latencyMillis,
            Integer usedPercent) {}

    /**
     * A database on a node; {@code role} a DatabaseRole, {@code replication} a ReplicationMode,
     * {@code version} of the engine that runs it there, or null.
     */
    public record Database(
            String name,
            String engine,
            String node,
            String role,
            String replication,
            boolean standbyAttached,
            Long lagBytes,
            Integer resyncPercent,
            Long resyncLeftSeconds,
            String position,
            @EnglishInJson Phrase problem,
            String version) {}
}
