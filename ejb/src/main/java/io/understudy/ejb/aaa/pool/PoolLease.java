package io.understudy.ejb.aaa.pool;

/**
 * An address or prefix that is taken.
 *
 * @param state {@code IN_USE} or {@code RESERVED}
 */
public record PoolLease(String address, String state, String user) {}
