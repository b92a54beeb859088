package io.understudy.presence.view;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The sessions of one presence server.
 *
 * @param going how many are being sent to the other one
 * @param users how many of each home have an active session
 */
public record SessionCount(int active, int inactive, int going, Map<String, Integer> users) {

    /** A server without sessions. */
    public static final SessionCount NONE = new SessionCount(0, 0, 0, Map.of());

    /** Returns the counters under the names that Cisco IM and Presence has for them. */
    public Map<String, Integer> counters() {
        Map<String, Integer> counters = new LinkedHashMap<>();
        counters.put("JsmSessionsClient", active);
        counters.put("JsmSessionsClientInactive", inactive);
        counters.put("JsmSessionsComposed", users.values().stream().mapToInt(n -> n).sum());
        counters.put("ActiveJsmSessions", active);
        counters.put("InactiveJsmSessions", inactive);
        return counters;
    }
}
