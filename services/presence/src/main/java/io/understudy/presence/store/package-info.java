/** The presence service's tables, and its row among the servers. */
package io.understudy.presence.store;
