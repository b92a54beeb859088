package io.understudy.web.licences;

import io.understudy.ejb.licences.LicenceChange;
import io.understudy.ejb.licences.account.AccountContents;
import io.understudy.ejb.licences.account.AccountRoleRequest;
import io.understudy.ejb.licences.account.AccountRoleService;
import io.understudy.ejb.licences.account.AccountSnapshot;
import io.understudy.ejb.licences.account.EntitlementRequest;
import io.understudy.ejb.licences.account.EntitlementService;
import io.understudy.ejb.licences.account.LicenceAccount;
import io.understudy.ejb.licences.account.LicenceAccountRequest;
import io.understudy.ejb.licences.account.LicenceAccountService;
import io.understudy.ejb.licences.account.LicenceAccounts;
import io.understudy.ejb.licences.account.RegistrationTokenRequest;
import io.understudy.ejb.licences.account.RegistrationTokenService;
import io.understudy.ejb.licences.server.LicenceSiteService;
import io.understudy.ejb.management.SortOrder;
import io.understudy.licences.view.LicenceFile;
import io.understudy.licences.view.RegistrationToken;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.node.NodeSource;
import io.understudy.web.part.PageSize;
import io.understudy.web.part.SortParameter;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** Licence accounts with their roles, entitlements and registration tokens. */
@Path("licences/accounts")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class LicenceAccountResource {

    @Inject private LicenceAccountService accounts;
    @Inject private AccountRoleService roles;
    @Inject private EntitlementService entitlements;
    @Inject private RegistrationTokenService tokens;
    @Inject private LicenceSiteService sites;
    @Inject private AccountCallers callers;
    @Inject private NodeSource source;
    @Context private SecurityContext security;
    @Context private HttpServletRequest request;

    @GET
    @Needs(LicencePermissions.READ)
    @Operation(summary = "List the caller's accounts by name, with their usage")
    public LicenceAccounts list(
            @Parameter(description = "Text to find in name, site or note") @QueryParam("text")
                    String text,
            @Parameter(description = "The value of 'next' on the previous page")
                    @QueryParam("after")
                    String after,
            @Parameter(description = "The page size, 1 to 500; default: 50") @QueryParam("limit")
                    String limit,
            @Parameter(description = SortParameter.DESCRIPTION + "name (default)")
                    @QueryParam("sort")
                    String sort)
            throws RefusedException, ServiceException {
        SortOrder order = SortParameter.parse(sort, "name");
        int size = (int) PageSize.limit(limit);
        return accounts.list(
                callers.of(security),
                Objects.toString(text, ""),
                order,
                Objects.toString(after, ""),
                size);
    }

    @GET
    @Path("{id}")
    @Needs(LicencePermissions.READ)
    @Operation(summary = "Get an account with its roles, entitlements and tokens")
    public AccountContents get(@PathParam("id") long id) throws RefusedException, ServiceException {
        return holders().withoutRemoved(accounts.get(callers.of(security), id));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(
            summary = "Create an account",
            description = "At a centre, 'site' names the site at which its products register.")
    public AccountContents create(LicenceAccountRequest body) throws ServiceException {
        AccountContents created = accounts.create(body);
        RecordedChange.note(request, null, auditFields(created), "");
        return created;
    }

    @PUT
    @Path("{id}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(
            summary =
                    "Change an account's name or note, close it for new registrations, or reopen it")
    public AccountContents update(@PathParam("id") long id, LicenceAccountRequest body)
            throws RefusedException, ServiceException {
        return audited(holders(), accounts.update(callers.of(security), id, body));
    }

    @DELETE
    @Path("{id}")
    @Needs(LicencePermissions.CHANGE)
    @Operation(
            summary =
                    "Delete an account without entitlements and products, with its tokens and roles")
    public AccountContents delete(@PathParam("id") long id)
            throws RefusedException, ServiceException {
        AccountContents deleted =
                holders().withoutRemoved(accounts.delete(callers.of(security), id));
        RecordedChange.note(request, auditFields(deleted), null, "");
        return deleted;
    }

    @POST
    @Path("{id}/people")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.ACCOUNT)
    @Operation(
            summary = "Assign or remove a role; needs the administrator role in the account",
            description =
                    "Write an API token as 'token:NAME', and an external user as"
                            + " 'NAME (directory)' or 'NAME (OpenID)'. A local user or token must"
                            + " exist, and loses the role when it is deleted.")
    public AccountContents assignRole(@PathParam("id") long id, AccountRoleRequest body)
            throws RefusedException, ServiceException {
        RoleHolders holders = holders();
        return audited(
                holders, roles.assign(callers.forChange(security), id, body, holders::holder));
    }

    @POST
    @Path("{id}/entitlements")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Create or replace an entitlement; refused at a site")
    public AccountContents saveEntitlement(@PathParam("id") long id, EntitlementRequest body)
            throws RefusedException, ServiceException {
        return audited(holders(), entitlements.save(callers.of(security), id, body));
    }

    @DELETE
    @Path("{id}/entitlements/{name: .+}")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Withdraw an entitlement; products keep running in their grace period")
    public AccountContents withdrawEntitlement(
            @PathParam("id") long id, @PathParam("name") String name)
            throws RefusedException, ServiceException {
        return audited(holders(), entitlements.withdraw(callers.of(security), id, name));
    }

    @POST
    @Path("{id}/file")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Create a signed file with the entitlements of a site's account")
    public LicenceFile entitlementFile(@PathParam("id") long id) throws ServiceException {
        return sites.entitlementFile(id);
    }

    @POST
    @Path("{id}/tokens")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.ACCOUNT)
    @Operation(
            summary = "Create a registration token; needs the operator role in the account",
            description = "Only this response contains the token's text.")
    public RegistrationToken createToken(@PathParam("id") long id, RegistrationTokenRequest body)
            throws RefusedException, ServiceException {
        RegistrationToken created = tokens.create(callers.forChange(security), id, body);
        RecordedChange.note(request, null, body, "token " + created.id());
        return created;
    }

    @DELETE
    @Path("{id}/tokens/{token}")
    @Needs(LicencePermissions.ACCOUNT)
    @Operation(summary = "Revoke a registration token; registered products stay")
    public AccountContents revokeToken(@PathParam("id") long id, @PathParam("token") long token)
            throws RefusedException, ServiceException {
        return audited(holders(), tokens.revoke(callers.forChange(security), id, token));
    }

    /** Call it before a change: it fails while the node starts or stops. */
    private RoleHolders holders() throws RefusedException {
        return new RoleHolders(source.access().accounts());
    }

    private AccountContents audited(RoleHolders holders, LicenceChange<AccountSnapshot> change) {
        AccountContents before = holders.withoutRemoved(change.before());
        AccountContents after = holders.withoutRemoved(change.after());
        RecordedChange.note(request, auditFields(before), auditFields(after), "");
        AuditNote.comment(request, after.account().name());
        return after;
    }

    private static Map<String, Object> auditFields(AccountContents contents) {
        LicenceAccount account = contents.account();
        Map<String, Object> fields = new HashMap<>();
        fields.put("name", account.name());
        fields.put("site", account.site());
        fields.put("note", account.note());
        fields.put("closed", account.closed());
        contents.people().forEach((person, role) -> fields.put("person " + person, role));
        contents.entitlements()
                .forEach(one -> fields.put("entitlement " + one.name(), one.withoutVersion()));
        contents.tokens().forEach(one -> fields.put("token " + one.id(), one.state()));
        return fields;
    }
}
