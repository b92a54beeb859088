/**
 * The children of a node's app server: each is started in an enclosure and told to the guard, which
 * ends it with the lease or with the app server.
 */
package io.understudy.host.child;
