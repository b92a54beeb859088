/** Runs rolling upgrades and failover rehearsals, by the same requests that operators use. */
package io.understudy.node.procedure;
