package io.understudy.presence.view;

import java.util.Map;

/**
 * A node's presence server.
 *
 * @param silent whether its report is too old to be believed; it then counts nobody
 * @param drained whether an operator wants it empty
 * @param upgrading whether an upgrade was asked for and has not ended
 * @param upgradeTrouble why the last upgrade failed; empty if it did not
 * @param counters of sessions, under the names that Cisco IM and Presence has for them
 */
public record PresenceServer(
        String node,
        boolean silent,
        boolean drained,
        boolean upgrading,
        String upgradeTrouble,
        ServerReport report,
        Map<String, Integer> counters) {

    /** Returns whether it takes users now. */
    public boolean works() {
        return !silent && !upgrading && report.state() == ServerReport.State.READY;
    }
}
