package io.understudy.cluster.report;

import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;

/**
 * What a member told of itself.
 *
 * @param node who
 * @param boot its process
 * @param version counts the reports of the process, from 1
 * @param json the text, opaque here
 * @param received when it came, by this host's monotonic clock
 */
public record Report(NodeName node, long boot, long version, String json, Moment received) {}
