package io.understudy.node.operate;

import io.understudy.cluster.casting.CastingService;
import io.understudy.core.casting.OrderResult;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.OperationView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.OperatorCommand;
import io.understudy.node.face.RefusedException;
import io.understudy.node.history.Happenings;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.status.CastingViews;
import io.understudy.text.Phrase;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Carries out {@code failover --peer-is-off}: takes the casting vote, then fails over. */
public record PeerOffOrders(
        NodeName node,
        CastingService casting,
        CastingViews views,
        Requests requests,
        Happenings events,
        Executor timer) {

    OperationView submit(OperatorCommand command) throws RefusedException {
        CastingView before =
                views.view()
                        .orElseThrow(
                                () ->
                                        refused(
                                                Phrase.of("peer-off-witness"),
                                                Phrase.of("peer-off-omit")));
        // Not checked for maintenance mode here: ending that needs the vote.
        InstanceLoop loop = requests.loop(command.instance());
        OrderResult result = casting.order();
        if (result != OrderResult.DONE) {
            throw refusal(result, before.peer());
        }
        if (!before.alone()) {
            events.append(
                    Optional.empty(),
                    "PEER_DECLARED_OFF",
                    "WARNING",
                    Map.of(
                            "node",
                            node.value(),
                            "peer",
                            before.peer(),
                            "by",
                            command.by(),
                            "parted",
                            Objects.requireNonNullElse(before.lastTogether(), "UNKNOWN")));
        }
        return requests.failOverHere(loop, command, timer);
    }

    private RefusedException refusal(OrderResult result, String peer) {
        return switch (result) {
            case PEER_ANSWERS ->
                    refused(Phrase.of("peer-off-answers", peer), Phrase.of("peer-off-omit"));
            case NEVER_PAIRED ->
                    refused(
                            Phrase.of("peer-off-never-paired", peer),
                            Phrase.of("peer-off-start", peer));
            default ->
                    new RefusedException(
                            ErrorCode.OUTCOME_UNKNOWN,
                            Phrase.of("peer-off-failed", node),
                            Phrase.of("peer-off-retry"));
        };
    }

    private static RefusedException refused(Phrase cause, Phrase next) {
        return new RefusedException(ErrorCode.WRONG_STATE, cause, next);
    }
}
