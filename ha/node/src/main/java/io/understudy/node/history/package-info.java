/** The past of this node and of the cluster: events, moves, and the decisions behind them. */
package io.understudy.node.history;
