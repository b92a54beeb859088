package io.understudy.ejb.aaa.pool;

import io.understudy.aaa.policy.PoolType;
import io.understudy.aaa.pool.PoolRepository;
import io.understudy.aaa.pool.PoolUsage;
import io.understudy.ejb.aaa.BulkSql;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.BoundSql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads and changes {@code radippool}. It has a row for each address, so all work is in bulk. */
@ApplicationScoped
public class IpPoolRepository {

    private static final int MAX_POOLS = 1_000;
    private static final int MAX_RANGES = 50;
    private static final int MAX_LEASES = 1_000;

    private static final String ENTRIES =
            "SELECT pool_name, abbrev(address), state FROM ("
                    + PoolUsage.ENTRIES
                    + ") e WHERE ? IN ('', pool_name) ORDER BY 1, address";

    private static final String LEASES =
            "SELECT abbrev(address), state, username FROM ("
                    + PoolUsage.ENTRIES
                    + ") e WHERE pool_name = ? AND state <> 'FREE' ORDER BY address LIMIT "
                    + MAX_LEASES;

    /** An address may be in several pools: it has one lease. Prefixes of two lengths would not. */
    private static final String OVERLAP =
            """
            SELECT text(other) FROM (
                SELECT framedipaddress FROM radippool
                UNION ALL SELECT address FROM understudy_pool_lease WHERE expires > now()
                UNION ALL SELECT unnest(ARRAY[framedipv6prefix, delegatedipv6prefix]) FROM radacct
                    WHERE acctstoptime IS NULL) t (other)
            WHERE family(other) = 6 AND masklen(other) <> ? AND masklen(other) < 128
                AND host(other)::inet <= ?::inet AND host(broadcast(other))::inet >= ?::inet LIMIT 1
            """;

    private static final String ADD =
            """
            INSERT INTO radippool (pool_name, framedipaddress, nasipaddress, pool_key, calledstationid,
                callingstationid, username, expiry_time)
            SELECT ?, address, '', '', '', '', '', '2000-01-01' FROM (
                SELECT unnest(?::inet[]) EXCEPT SELECT framedipaddress FROM radippool WHERE pool_name = ?
            ) t (address) ORDER BY address
            """;

    private static final String ASSIGNED =
            """
            SELECT name FROM (SELECT groupname, attribute, value FROM radgroupcheck
                UNION ALL SELECT username, attribute, value FROM radcheck) t (name, attribute, value)
            WHERE value = ? AND lower(attribute) = ANY (?) LIMIT 1
            """;

    @Inject
    @ServiceDatabase(BuiltInService.AAA)
    private EntityManager entityManager;

    private record Entry(String pool, String address, String state) {}

    /** Adds up the entries of one pool, which come in order of address. */
    private static final class Summary {
        private final Deque<PoolRange> ranges = new ArrayDeque<>();
        private final Map<String, Long> states = new HashMap<>();
        private long size;

        void add(Entry entry) {
            size++;
            states.merge(entry.state(), 1L, Long::sum);
            PoolRange.entry(entry.address()).ifPresent(this::extend);
        }

        private void extend(PoolRange next) {
            Optional<PoolRange> joined =
                    Optional.ofNullable(ranges.peekLast()).flatMap(last -> last.joined(next));
            joined.ifPresent(longer -> ranges.removeLast());
            if (ranges.size() < MAX_RANGES) {
                ranges.addLast(joined.orElse(next));
            }
        }

        IpPool view(String name) {
            return new IpPool(
                    name,
                    ranges.stream().map(PoolRange::text).toList(),
                    size,
                    states.getOrDefault("IN_USE", 0L),
                    states.getOrDefault("RESERVED", 0L));
        }
    }

    /** Returns the first 1,000 pools in order of name. */
    List<IpPool> findAll() throws ServiceException {
        return summarise("");
    }

    Optional<IpPool> find(String name) throws ServiceException {
        return summarise(name).stream().findFirst();
    }

    private List<IpPool> summarise(String name) throws ServiceException {
        Map<String, Summary> pools = new LinkedHashMap<>();
        Consumer<Entry> count =
                entry -> {
                    if (pools.size() < MAX_POOLS || pools.containsKey(entry.pool())) {
                        pools.computeIfAbsent(entry.pool(), any -> new Summary()).add(entry);
                    }
                };
        Jdbc.run(
                entityManager,
                connection -> {
                    BulkSql.forEachChunk(
                            connection,
                            ENTRIES,
                            row -> new Entry(row.getString(1), row.getString(2), row.getString(3)),
                            chunk -> chunk.forEach(count),
                            name);
                    return null;
                });
        return pools.entrySet().stream().map(pool -> pool.getValue().view(pool.getKey())).toList();
    }

    /** Returns the first 1,000 entries of a pool that are taken. */
    List<PoolLease> leases(String name) throws ServiceException {
        return Jdbc.run(
                entityManager,
                connection ->
                        BoundSql.all(
                                connection,
                                LEASES,
                                row ->
                                        new PoolLease(
                                                row.getString(1),
                                                row.getString(2),
                                                row.getString(3)),
                                name));
    }

    /** Returns whether a pool has entries of the family that this type leases. */
    public boolean serves(String name, PoolType type) throws ServiceException {
        return first(
                        "SELECT pool_name FROM radippool WHERE pool_name = ? AND family(framedipaddress) = ? LIMIT 1",
                        name,
                        type == PoolType.ADDRESS ? 4 : 6)
                .isPresent();
    }

    /** Returns a prefix of another length that overlaps a range, and is in a pool or in use. */
    Optional<String> overlap(PoolRange range) throws ServiceException {
        return first(OVERLAP, range.length(), range.highestAddress(), range.lowestAddress());
    }

    /** Returns a user or group that gets its addresses from a pool. */
    Optional<String> assignee(String name) throws ServiceException {
        return first(
                ASSIGNED,
                name,
                Stream.of(PoolType.values())
                        .map(type -> type.attribute().toLowerCase(Locale.ROOT))
                        .toList());
    }

    private Optional<String> first(String sql, Object... values) throws ServiceException {
        return Jdbc.run(
                entityManager,
                connection -> BoundSql.first(connection, sql, row -> row.getString(1), values));
    }

    /** Adds the entries that the pool does not have yet. */
    void add(String name, PoolRange range) throws ServiceException {
        change(ADD, name, range.entries(), name);
    }

    /** Removes the entries that begin within a range, or all; returns their number. */
    int remove(String name, Optional<PoolRange> range) throws ServiceException {
        String delete = "DELETE FROM radippool WHERE pool_name = ?";
        return range.isEmpty()
                ? change(delete, name)
                : change(
                        delete + " AND host(framedipaddress)::inet BETWEEN ?::inet AND ?::inet",
                        name,
                        range.get().lowestAddress(),
                        range.get().highestAddress());
    }

    /** Takes the lock of the daemons' allocations first, which lock rows in another order. */
    private int change(String sql, Object... values) throws ServiceException {
        return Jdbc.run(
                entityManager,
                connection -> {
                    PoolRepository.createTables(connection);
                    return BoundSql.change(connection, sql, values);
                });
    }
}
