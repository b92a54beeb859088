/** Escaping and rate limiting of log records, and audit records that wait for the node. */
package io.understudy.cluster.log;
