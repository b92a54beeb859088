package io.understudy.node.status;

import io.understudy.core.view.CastingView;
import java.util.Map;

/** Logs lasting changes of the casting vote and its arbiter. Not thread-safe. */
public final class CastingEvents {

    /** A problem is reported once it has been seen so many times in a row. */
    private static final int CONFIRMATIONS = 3;

    /** Where the events go. Must not block. */
    public interface Log {
        void append(String code, String severity, Map<String, ?> details);
    }

    private final String node;
    private final Log log;
    private boolean alone;
    private int problems;

    public CastingEvents(String node, Log log) {
        this.node = node;
        this.log = log;
    }

    /** Compares the state with what was last reported; to be called about once a second. */
    public void observe(CastingView now) {
        Map<String, String> pair = Map.of("node", node, "peer", now.peer());
        // The vote also changes hands briefly at each switchover, while the peer answers.
        if (!alone && now.alone() && now.peerConfigured() == null) {
            alone = true;
            log.append("CASTING_ALONE", "WARNING", pair);
        } else if (alone && now.together()) {
            alone = false;
            log.append("CASTING_TOGETHER", "INFO", pair);
        }
        if (now.problem() == null) {
            if (problems == CONFIRMATIONS) {
                log.append("ARBITER_BACK", "INFO", Map.of("node", node));
            }
            problems = 0;
        } else if (problems < CONFIRMATIONS && ++problems == CONFIRMATIONS) {
            log.append("ARBITER_LOST", "ALARM", Map.of("node", node, "why", now.problem()));
        }
    }
}
