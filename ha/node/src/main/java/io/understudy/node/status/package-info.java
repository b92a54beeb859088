/**
 * The node's word on itself and on the cluster: the page, the command, the metrics, the
 * explanations.
 */
package io.understudy.node.status;
