/**
 * A running node. {@link io.understudy.node.NodeRuntime} puts it together; faces ask it through
 * {@link io.understudy.node.face.Node}.
 */
package io.understudy.node;
