/** The decisions of a rolling upgrade and of a failover rehearsal. */
package io.understudy.core.procedure;
