package io.understudy.node.pairing;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.view.HostView;
import java.time.Duration;
import java.util.List;

/** Reports the members whose clock differs from this node's. */
public final class ClockCheck {

    public static final Duration INTERVAL = Duration.ofMinutes(1);

    /** A third of the life of a one-time code, and far more than the error of the measurement. */
    private static final long MAX_OFFSET_MILLIS = 10_000;

    private ClockCheck() {}

    /** Both members of a pair find the same fault: neither knows which clock is right. */
    public static List<Fault> faults(String self, List<HostView> hosts) {
        return hosts.stream()
                .filter(
                        host ->
                                host.clockAheadMillis() != null
                                        && Math.abs(host.clockAheadMillis()) > MAX_OFFSET_MILLIS)
                .map(
                        host ->
                                host.clockAheadMillis() > 0
                                        ? fault(host.name(), self, host.clockAheadMillis())
                                        : fault(self, host.name(), -host.clockAheadMillis()))
                .toList();
    }

    private static Fault fault(String ahead, String behind, long millis) {
        return Fault.of(
                        "CLOCK_OFFSET",
                        Severity.WARNING,
                        ahead,
                        behind,
                        Math.round(millis / 1000.0))
                .onNode(ahead)
                .about(behind);
    }
}
