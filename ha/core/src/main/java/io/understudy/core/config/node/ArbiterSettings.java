package io.understudy.core.config.node;

import io.understudy.core.casting.Arbiter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a pair without a witness.
 *
 * @param kind the arbiter
 * @param gateway the address to watch; empty for that of the default route
 * @param gatewayTokens two IPv4 addresses; empty for IPv6 link-local ones
 * @param share the directory on the share: an absolute path, or an rclone remote
 * @param rcloneConfig the file that describes that remote; empty for the default
 * @param fenceAgent the name or path of the fence agent
 * @param fenceOptionsFile the file with the agent's options, which address the other node
 * @param fenceTime how long the fence device may take to power a host off; empty for the default
 * @param startAloneAfter how long a node that has started waits before it assumes the other is off
 */
public record ArbiterSettings(
        Arbiter kind,
        Optional<String> gateway,
        List<String> gatewayTokens,
        Optional<String> share,
        Optional<String> rcloneConfig,
        Optional<String> fenceAgent,
        Optional<String> fenceOptionsFile,
        Optional<Duration> fenceTime,
        Optional<Duration> startAloneAfter) {

    /** Returns rclone's configuration file, as configured or by default. */
    public String rcloneConfigInForce() {
        return rcloneConfig.orElse("/etc/understudy/rclone.conf");
    }

    /** Returns the fence device's time, as configured or by default. */
    public Duration fenceTimeInForce() {
        return fenceTime.orElse(Arbiter.DEFAULT_FENCE_TIME);
    }

    /** Returns the shortest lease within which a holder can win the vote. */
    public Duration leastLease() {
        return kind.leastLease(fenceTimeInForce());
    }
}
