package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.recovery.OperatorAction;

/**
 * What an operator asks for.
 *
 * @param kind what to do
 * @param instance to which instance
 * @param acceptLoss true if the operator accepts that acknowledged writes may be lost; only then is
 *     a copy promoted that is not proven complete
 * @param by who asked, for the event log
 * @param comment why, in the operator's words, for the event log; may be empty
 */
public record OperatorCommand(
        OperatorAction kind,
        InstanceName instance,
        boolean acceptLoss,
        String by,
        String comment) {}
