package io.understudy.web.aaa;

import static io.understudy.web.aaa.AaaParameters.required;

import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.pool.IpPool;
import io.understudy.ejb.aaa.pool.IpPoolService;
import io.understudy.ejb.aaa.pool.PoolLease;
import io.understudy.ejb.aaa.pool.PoolRangeRequest;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** REST resource for pools of IPv4 addresses and IPv6 prefixes. */
@Path("aaa")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class IpPoolResource {

    private static final String POOL = "The name of the pool";

    @Inject private IpPoolService pools;

    /** Lists pools with their use. */
    @GET
    @Path("pools")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List IP pools with their use")
    public List<IpPool> listPools() throws ServiceException {
        return pools.list();
    }

    /** Lists who has the addresses of a pool. */
    @GET
    @Path("pools/leases")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List the first 1,000 taken addresses of an IP pool")
    public List<PoolLease> listLeases(
            @Parameter(description = POOL, required = true) @QueryParam("name") String name)
            throws RefusedException, ServiceException {
        return pools.leases(required("name", name));
    }

    /** Adds a range to a pool. */
    @POST
    @Path("pools")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(summary = "Add a range to a new or existing IP pool")
    public IpPool addRange(PoolRangeRequest body, @Context HttpServletRequest request)
            throws ServiceException {
        Updated<IpPool> pool = pools.add(body);
        RecordedChange.note(request, pool.before(), pool.after(), "");
        return pool.after();
    }

    /** Removes a range from a pool, or the whole pool. */
    @DELETE
    @Path("pools")
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(
            summary = "Remove a range from an IP pool, or the whole pool",
            description = "Returns what is left of it. Open sessions keep their addresses.")
    public IpPool removeRange(
            @Parameter(description = POOL, required = true) @QueryParam("name") String name,
            @Parameter(description = "The range; without it, the whole pool") @QueryParam("range")
                    String range,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.name(request, required("name", name));
        Updated<IpPool> pool = pools.remove(name, range == null ? "" : required("range", range));
        RecordedChange.note(request, pool.before(), pool.after(), "");
        return Objects.requireNonNullElse(pool.after(), new IpPool(name, List.of(), 0, 0, 0));
    }
}
