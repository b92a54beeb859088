package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.util.Locale;
import java.util.Optional;

/**
 * What an operator asks of one service.
 *
 * @param instance whose service
 * @param service its name in the group file
 * @param action what is to be done with it
 * @param confirmed the operator knows that this may move the instance
 * @param by who asked, for the event log
 * @param node where; empty: the active node, or the asked one for a service that runs on both
 */
public record ServiceRequest(
        InstanceName instance,
        String service,
        Action action,
        boolean confirmed,
        String by,
        Optional<NodeName> node) {

    /** The actions on a service by hand. */
    public enum Action {
        /** Start it. */
        START,
        /** Stop it until it is started by hand, or its instance anew. */
        STOP,
        /** Stop it and start it as it is configured now. */
        RESTART;

        /** Returns the action as commands and addresses write it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
