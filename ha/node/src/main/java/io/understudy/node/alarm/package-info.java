/** Runs a node's health checks and shares their results with the other nodes. */
package io.understudy.node.alarm;
