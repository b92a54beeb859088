/**
 * Directs clients to the active node across subnets: by a route, a DNS record or the site's hook.
 * The lease decides who serves, and no guarantee depends on anything here.
 */
package io.understudy.node.publish;
