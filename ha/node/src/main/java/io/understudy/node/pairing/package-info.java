/** Hosts that join, and two nodes that become a pair: for the wizard of the console. */
package io.understudy.node.pairing;
