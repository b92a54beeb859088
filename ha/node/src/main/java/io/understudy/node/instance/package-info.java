/**
 * The parts of one instance on this node, databases, services, volumes, addresses and hooks, and
 * the steps that the recovery core has done on them.
 */
package io.understudy.node.instance;
