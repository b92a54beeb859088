/** Pools of IPv4 addresses and IPv6 prefixes. The RADIUS daemons lease from them. */
package io.understudy.ejb.aaa.pool;
