/** Operators' requests to a node, and how they are done on the node that must act. */
package io.understudy.node.operate;
