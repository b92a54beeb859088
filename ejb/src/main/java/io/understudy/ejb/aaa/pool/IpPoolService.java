package io.understudy.ejb.aaa.pool;

import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Optional;

/** Manages IP pools. A pool exists as long as it has an address or prefix. */
@Stateless
@Manages(BuiltInService.AAA)
public class IpPoolService {

    @Inject private IpPoolRepository pools;

    /** Returns the pools with their use, sorted by name. */
    @ReadOnly
    public List<IpPool> list() throws ServiceException {
        return pools.findAll();
    }

    /** Returns who has the entries of a pool. */
    @ReadOnly
    public List<PoolLease> leases(String name) throws ServiceException {
        return pools.leases(require(name).name());
    }

    /** Adds a range to a new or existing pool. */
    public Updated<IpPool> add(@NotNull(message = "part-body-wrong") PoolRangeRequest request)
            throws ServiceException {
        String name = RadiusFields.validName(request.name());
        PoolRange range = PoolRange.parse(request.range(), request.prefixLength());
        if (range.isTooLarge()) {
            throw invalid("aaa-pool-large", request.range(), PoolRange.MAX_SIZE);
        }
        // Else a forgotten length would give one user the whole network.
        if (range.bits() == 128 && request.prefixLength() == null) {
            throw invalid("aaa-pool-length", request.range());
        }
        Optional<String> overlap = range.bits() == 128 ? pools.overlap(range) : Optional.empty();
        if (overlap.isPresent()) {
            throw invalid("aaa-pool-overlap", request.range(), overlap.get());
        }
        IpPool before = pools.find(name).orElse(null);
        pools.add(name, range);
        return new Updated<>(before, require(name));
    }

    /**
     * Removes a range from a pool. Open sessions keep their addresses.
     *
     * @param range empty for the whole pool
     * @return with null as the later state if the pool is gone
     */
    public Updated<IpPool> remove(String name, String range) throws ServiceException {
        IpPool before = require(name);
        Optional<PoolRange> part =
                range.isEmpty() ? Optional.empty() : Optional.of(PoolRange.parse(range, null));
        Optional<String> assignee = pools.assignee(before.name());
        int removed = pools.remove(before.name(), part);
        if (removed == 0) {
            throw invalid("aaa-pool-outside", before.name(), range);
        }
        if (removed >= before.size() && assignee.isPresent()) {
            throw invalid("aaa-pool-assigned", before.name(), assignee.get());
        }
        return new Updated<>(before, pools.find(before.name()).orElse(null));
    }

    private IpPool require(String name) throws ServiceException {
        return pools.find(RadiusFields.validName(name))
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND, "aaa-pool-unknown", name));
    }

    private static ServiceException invalid(String key, Object... values) {
        return new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, key, values);
    }
}
