package io.understudy.core.peer;

import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;

/**
 * A time in which a member stood still, and after which the same process went on.
 *
 * @param since its last heartbeat before
 * @param length until its next one
 */
public record Pause(NodeName member, Moment since, Duration length) {}
