package io.understudy.ejb.aaa.pool;

/**
 * A request to add a range to a new or existing pool.
 *
 * @param range such as {@code 10.8.0.10-10.8.0.250}, {@code 10.8.0.0/24} or {@code 2001:db8::/48}
 * @param prefixLength for IPv6, the length of the prefix that each user gets
 */
public record PoolRangeRequest(String name, String range, Integer prefixLength) {}
