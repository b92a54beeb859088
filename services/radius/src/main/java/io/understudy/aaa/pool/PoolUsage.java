package io.understudy.aaa.pool;

import io.understudy.aaa.policy.PoolType;

/** The SQL that tells which entries of {@code radippool} are taken, as allocations see it. */
public final class PoolUsage {

    /**
     * Selects {@code pool_name}, {@code address}, {@code state} ({@code IN_USE}, {@code RESERVED}
     * or {@code FREE}) and {@code username}. A lease is reserved until its session shows or ends.
     */
    public static final String ENTRIES =
            """
            SELECT p.pool_name::text, p.framedipaddress AS address,
                CASE WHEN o.address IS NOT NULL THEN 'IN_USE'
                    WHEN p.expiry_time IS NULL OR p.expiry_time <= localtimestamp(0) THEN 'FREE'
                    WHEN EXISTS (SELECT FROM understudy_pool_lease l WHERE l.address = p.framedipaddress
                        AND CASE WHEN family(l.address) = 4 THEN %s ELSE %s END OFFSET 0) THEN 'FREE'
                    ELSE 'RESERVED' END AS state,
                coalesce(o.username, p.username) AS username
            FROM radippool p LEFT JOIN (
                SELECT address, min(username) AS username
                FROM radacct, unnest(ARRAY[framedipaddress, framedipv6prefix, delegatedipv6prefix]) AS address
                WHERE acctstoptime IS NULL AND address IS NOT NULL GROUP BY address) o
                ON o.address = p.framedipaddress
            """
                    .formatted(
                            PoolRepository.sql(PoolRepository.ENDED, PoolType.ADDRESS),
                            PoolRepository.sql(PoolRepository.ENDED, PoolType.DELEGATED_PREFIX));

    private PoolUsage() {}
}
