package io.understudy.presence.server;

import io.understudy.part.health.ServiceFault;
import io.understudy.presence.view.ServerReport;
import io.understudy.presence.view.SessionCount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A presence server's state after its last orders.
 *
 * @param emptied the homes that are about to leave, and have no user left to send ahead
 * @param unreachable a node of another group whose server works, and to which there is no link
 */
record ServerStanding(
        ServerReport report,
        Set<String> emptied,
        boolean queriesFail,
        Optional<String> unreachable) {

    /** Returns that of a server which does not run. */
    static ServerStanding down(ServerReport.State state, String trouble) {
        return new ServerStanding(
                new ServerReport(state, "", trouble, false, List.of(), SessionCount.NONE),
                Set.of(),
                false,
                Optional.empty());
    }

    /**
     * Returns a fault while ejabberd's own queries fail. Their errors may quote users' messages.
     */
    Optional<ServiceFault> fault() {
        return queriesFail
                ? Optional.of(new ServiceFault(ServiceFault.Kind.DATABASE, "", "", Map.of()))
                : Optional.empty();
    }
}
