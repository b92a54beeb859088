package io.understudy.ejb.aaa.pool;

import java.util.List;

/**
 * A pool and its use.
 *
 * @param ranges the first 50
 * @param inUse the entries that an open session has
 * @param reserved the entries that are leased, and that no session has reported yet
 */
public record IpPool(String name, List<String> ranges, long size, long inUse, long reserved) {}
