package io.understudy.presence.view;

import java.util.List;

/**
 * A presence server's word on itself.
 *
 * @param trouble why it is broken; else empty
 * @param linked whether it reaches the other server of its group; without one, any other server
 * @param serves the homes whose users it has taken
 * @param sessions its sessions now
 */
public record ServerReport(
        State state,
        String version,
        String trouble,
        boolean linked,
        List<String> serves,
        SessionCount sessions) {

    /** How ejabberd is. */
    public enum State {
        STARTING,
        READY,
        /** It ended or did not start, and has not been ready again. */
        BROKEN,
        UPGRADING
    }
}
