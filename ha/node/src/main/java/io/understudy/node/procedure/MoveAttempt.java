package io.understudy.node.procedure;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.procedure.ClusterFacts;
import io.understudy.core.recovery.OperatorAction;
import io.understudy.core.view.OperationView;
import io.understudy.node.face.OperatorCommand;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.Locale;
import java.util.Optional;

/**
 * One planned move to a node. A refusal is repeated, because it costs clients nothing. A move that
 * has failed is not, because each attempt is an outage.
 */
final class MoveAttempt {

    private static final long RETRY_MILLIS = 3_000;

    /** The status may show the old node for a moment after the move. */
    private static final long SETTLE_MILLIS = 15_000;

    private final ProcedureContext context;
    private final ClusterFacts.InstanceFacts instance;
    private final String to;
    private Optional<String> operation = Optional.empty();
    private long lastActivity;
    private Optional<Phrase> refusal = Optional.empty();

    MoveAttempt(ProcedureContext context, ClusterFacts.InstanceFacts instance, String to) {
        this.context = context;
        this.instance = instance;
        this.to = to;
        lastActivity = context.millis() - RETRY_MILLIS;
    }

    boolean isDue() {
        return operation.isEmpty() && context.millis() - lastActivity >= RETRY_MILLIS;
    }

    /**
     * Asks for the move. Unlike a switchover, these requests name a direction and can be repeated.
     */
    void submit(String by, String comment) {
        lastActivity = context.millis();
        OperatorAction action =
                to.equals(instance.home()) ? OperatorAction.FALLBACK : OperatorAction.FAILOVER;
        try {
            operation =
                    Optional.of(
                            context.actions()
                                    .submit(
                                            new OperatorCommand(
                                                    action,
                                                    InstanceName.of(instance.name()),
                                                    false,
                                                    by,
                                                    comment))
                                    .id());
            refusal = Optional.empty();
        } catch (RefusedException e) {
            refusal = Optional.of(e.message());
        }
    }

    /** Returns why the last request was refused. */
    Optional<Phrase> refusal() {
        return refusal;
    }

    /** Returns why the move has failed. To be called while the instance is not on its new node. */
    Optional<Phrase> failure() {
        if (operation.isEmpty()) {
            return Optional.empty();
        }
        Optional<OperationView> view = context.actions().operation(operation.get(), Locale.ENGLISH);
        switch (view.map(OperationView::state).orElse("")) {
            case "FAILED" -> {
                return Optional.of(
                        Phrase.of(
                                "procedure.move-failed",
                                instance.name(),
                                to,
                                view.get().message()));
            }
            case "REFUSED" -> {
                refusal = Optional.of(Phrase.plain(view.get().message()));
                operation = Optional.empty();
            }
            case "RUNNING" -> lastActivity = context.millis();
            default -> {
                if (context.millis() - lastActivity > SETTLE_MILLIS) {
                    return Optional.of(Phrase.of("procedure.did-not-stay", instance.name(), to));
                }
            }
        }
        return Optional.empty();
    }
}
