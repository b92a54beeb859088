/** Escaping and rate limiting of log records. */
package io.understudy.cluster.log;
