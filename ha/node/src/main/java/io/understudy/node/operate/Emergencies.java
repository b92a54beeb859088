package io.understudy.node.operate;

import io.understudy.cluster.member.Peering;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.NoQuorumException;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.OperationView;
import io.understudy.node.face.Emergency;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.OperatorCommand;
import io.understudy.node.face.RefusedException;
import io.understudy.node.history.Happenings;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** What only an operator's word may do to the voters. Calls wait, at most {@link #LIMIT}. */
public record Emergencies(
        NodeConfiguration node, Peering peering, Happenings happenings, PeerOffOrders orders)
        implements Emergency {

    /** A re-admission takes about 5 s. */
    static final Duration LIMIT = Duration.ofSeconds(12);

    @Override
    public void readmit(InstanceName instance, String by) throws RefusedException {
        if (!node.isVoter()) {
            String voters =
                    node.voters().stream().map(NodeName::value).collect(Collectors.joining(", "));
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("node-does-not-vote", node.name()),
                    Phrase.of("ask-one-voters-with", voters));
        }
        List<CompletableFuture<Boolean>> asked =
                List.of(
                        peering.ledger().readmit(instance).toCompletableFuture(),
                        peering.configuration().readmit().toCompletableFuture(),
                        peering.holds().readmit().toCompletableFuture(),
                        peering.removals().readmit().toCompletableFuture(),
                        peering.people().readmit().toCompletableFuture(),
                        peering.backupState().readmit().toCompletableFuture(),
                        peering.consoleAuthority().readmit().toCompletableFuture(),
                        peering.notices().readmit().toCompletableFuture(),
                        peering.services().readmit().toCompletableFuture(),
                        peering.procedures().readmit().toCompletableFuture(),
                        happenings.readmit().toCompletableFuture());
        CompletionStage<Boolean> any =
                CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                        .thenApply(all -> asked.stream().anyMatch(CompletableFuture::join));
        boolean readmitted = await(any, "The voting member " + node.name());
        if (!readmitted) {
            throw new RefusedException(
                    ErrorCode.ALREADY_THERE,
                    Phrase.of("node-votes-already-nothing", node.name(), instance),
                    Phrase.of("if-another-members-log"));
        }
        happenings.readmitted(instance, by);
    }

    @Override
    public OperationView failOverAlone(OperatorCommand command) throws RefusedException {
        return orders.submit(command);
    }

    private static <T> T await(CompletionStage<T> stage, String what) throws RefusedException {
        return MajorityWait.on(
                stage,
                LIMIT,
                Phrase.of("not-within", what, LIMIT.toSeconds()),
                Emergencies::refusal);
    }

    private static RefusedException refusal(Throwable error) {
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        if (cause instanceof NoQuorumException) {
            return new RefusedException(
                    ErrorCode.REFUSED, Phrase.cause(cause), Phrase.of("start-every-member-or"));
        }
        return new RefusedException(ErrorCode.OUTCOME_UNKNOWN, Phrase.cause(cause));
    }
}
