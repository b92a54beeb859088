package io.understudy.node.database;

import io.understudy.core.node.NodeName;
import java.util.List;

/**
 * The primary that a standby follows.
 *
 * @param node where it runs
 * @param hosts the addresses on which it listens, the one to try first first; at least one
 */
public record Upstream(NodeName node, List<String> hosts, int port) {}
