package io.understudy.presence.server;

import io.understudy.presence.view.ServerReport;
import io.understudy.presence.view.SessionCount;
import java.util.List;
import java.util.Set;

/**
 * A presence server's state after its last orders.
 *
 * @param emptied the homes that are about to leave, and have no user left to send ahead
 */
record ServerStanding(ServerReport report, Set<String> emptied) {

    /** Returns that of a server which does not run. */
    static ServerStanding down(ServerReport.State state, String trouble) {
        return new ServerStanding(
                new ServerReport(state, "", trouble, false, List.of(), SessionCount.NONE),
                Set.of());
    }
}
