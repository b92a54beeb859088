/** Changes by chat users, queued for the audit log. */
package io.understudy.presence.store.audit;
