package io.understudy.node.operate;

import io.understudy.cluster.member.Removals;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.ledger.NoQuorumException;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Departure;
import io.understudy.core.peer.Departure.Found;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.Membership;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.RemovalView;
import io.understudy.node.face.ShapeView;
import io.understudy.node.history.Happenings;
import io.understudy.node.status.ClusterViews;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Removes members that will not come back, and admits them again. Calls wait for a majority. */
public record Departures(
        Supplier<NodeConfiguration> node,
        Configurations configurations,
        ClusterViews views,
        GroupChanges shapes,
        Removals removals,
        Happenings happenings)
        implements Membership {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    @Override
    public RemovalView remove(NodeName leaving, boolean force, String by)
            throws RefusedException, InvalidConfigurationException {
        Optional<Found> found =
                Departure.obstacle(
                        leaving,
                        node.get().name(),
                        node.get().members().stream()
                                .map(NodeConfiguration.Member::name)
                                .collect(Collectors.toSet()),
                        heard(),
                        force,
                        groups());
        if (found.isPresent()) {
            throw refusal(found.get(), leaving);
        }
        boolean news = removals.of(leaving).isEmpty();
        await(removals.remove(leaving, by));
        if (news) {
            happenings.removed(leaving, by);
        }
        List<ShapeView> alone = new ArrayList<>();
        for (GroupConfiguration group : configurations.groups()) {
            if (group.nodes().contains(leaving)) {
                NodeName keep =
                        group.nodes().stream()
                                .filter(n -> !n.equals(leaving))
                                .findFirst()
                                .orElseThrow();
                alone.add(shapes.unpair(group.name(), Optional.of(keep), by));
            }
        }
        return new RemovalView(leaving.value(), true, votes(leaving), alone);
    }

    @Override
    public RemovalView admit(NodeName returning, String by) throws RefusedException {
        boolean was = await(removals.admit(returning, by));
        if (!was) {
            throw new RefusedException(
                    ErrorCode.ALREADY_THERE, Phrase.of("node-not-removed", returning));
        }
        happenings.admitted(returning, by);
        return new RemovalView(returning.value(), false, votes(returning), List.of());
    }

    private boolean votes(NodeName member) {
        return node.get().voters().contains(member);
    }

    private Set<NodeName> heard() {
        return views.view().members().stream()
                .filter(m -> m.contact().equals("HEARD"))
                .map(m -> NodeName.of(m.name()))
                .collect(Collectors.toSet());
    }

    private List<Departure.Group> groups() {
        List<Departure.Group> groups = new ArrayList<>();
        for (GroupConfiguration group : configurations.groups()) {
            Map<String, Optional<NodeName>> active = new HashMap<>();
            for (InstanceConfiguration instance : group.instances()) {
                active.put(instance.name().value(), views.active(instance));
            }
            groups.add(new Departure.Group(group.name(), group.nodes(), active));
        }
        return groups;
    }

    private RefusedException refusal(Found found, NodeName leaving) {
        String about = found.about();
        return switch (found.obstacle()) {
            case UNKNOWN ->
                    new RefusedException(
                            ErrorCode.REFUSED,
                            Phrase.of("node-no-member-cluster", about),
                            Phrase.of("name-one-clustermembers"));
            case SELF ->
                    new RefusedException(
                            ErrorCode.REFUSED,
                            Phrase.of("node-one-that-asked", about),
                            Phrase.of("ask-another-member-with"));
            case HEARD ->
                    new RefusedException(
                            ErrorCode.WRONG_STATE,
                            Phrase.of("node-heard-need-not", about),
                            Phrase.of("take-its-groups-apart"));
            case NOT_FORCED ->
                    new RefusedException(
                            ErrorCode.REFUSED,
                            Phrase.of("node-may-come-back", about),
                            Phrase.of("if-will-not-come"));
            case ONLY_COPY ->
                    new RefusedException(
                            ErrorCode.WRONG_STATE,
                            Phrase.of("group-stands-alone-on", about, leaving),
                            Phrase.of("nobody-else-has-its"));
            case NOT_SERVED ->
                    new RefusedException(
                            ErrorCode.WRONG_STATE,
                            Phrase.of("instance-not-served-by-node", about),
                            Phrase.of("bring-up-there-first", about));
        };
    }

    private static <T> T await(CompletionStage<T> stage) throws RefusedException {
        return MajorityWait.on(
                stage,
                LIMIT,
                Phrase.of("members-not-within", LIMIT.toSeconds()),
                cause ->
                        new RefusedException(
                                cause instanceof NoQuorumException
                                        ? ErrorCode.NO_MAJORITY
                                        : ErrorCode.OUTCOME_UNKNOWN,
                                Phrase.cause(cause)));
    }
}
