/** The routes of rolling upgrades and failover rehearsals. */
package io.understudy.web.procedure;
