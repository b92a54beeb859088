package io.understudy.node;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.node.alarm.CheckRunner;
import io.understudy.os.io.ResourceStack;
import java.nio.file.Path;
import java.time.Clock;
import java.util.function.LongSupplier;

/**
 * What every subsystem needs to start.
 *
 * @param node the node file
 * @param data the data directory
 * @param secretFile the file with the cluster secret
 * @param wall the wall clock, for display
 * @param nanos the monotonic clock
 * @param resources closed when the node stops or fails to start
 * @param checks the health checks of this node
 */
record NodeContext(
        NodeConfiguration node,
        Path data,
        Path secretFile,
        Clock wall,
        LongSupplier nanos,
        ResourceStack resources,
        CheckRunner checks) {}
