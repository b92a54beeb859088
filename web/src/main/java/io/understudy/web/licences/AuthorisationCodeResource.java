package io.understudy.web.licences;

import io.understudy.ejb.LicenceMail;
import io.understudy.ejb.licences.LicenceChange;
import io.understudy.ejb.licences.code.AuthorisationCode;
import io.understudy.ejb.licences.code.AuthorisationCodeRequest;
import io.understudy.ejb.licences.code.AuthorisationCodeService;
import io.understudy.ejb.licences.code.AuthorisationCodes;
import io.understudy.ejb.licences.code.CodeFilter;
import io.understudy.ejb.licences.code.RedemptionRequest;
import io.understudy.ejb.licences.code.RedemptionService;
import io.understudy.ejb.licences.pair.IssuedLicence;
import io.understudy.licences.file.LicenceGrant;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.node.NodeSource;
import io.understudy.web.node.Subsystems;
import io.understudy.web.part.CsvExport;
import io.understudy.web.part.PageSize;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import io.understudy.web.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** Authorisation codes and their licences. Audit records never contain the text of a code. */
@Path("licences/codes")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class AuthorisationCodeResource {

    private static final String TEXT =
            "Text to find in code, product, note, licence, node, host or end user";
    private static final String STATE = "UNUSED, USED or REVOKED; default: all";

    @Inject private AuthorisationCodeService codes;
    @Inject private RedemptionService redemptions;
    @Inject private Subsystems subsystems;
    @Inject private NodeSource source;
    @Context private SecurityContext security;
    @Context private HttpServletRequest request;

    @GET
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "List authorisation codes and their use, newest first")
    public AuthorisationCodes list(
            @Parameter(description = TEXT) @QueryParam("text") String text,
            @Parameter(description = STATE) @QueryParam("state") String state,
            @Parameter(description = "The value of 'next' on the previous page")
                    @QueryParam("after")
                    String after,
            @Parameter(description = "The page size, 1 to 500; default: 50") @QueryParam("limit")
                    String limit)
            throws RefusedException, ServiceException {
        return codes.list(
                filter(text, state), Objects.toString(after, ""), (int) PageSize.limit(limit));
    }

    @GET
    @Path("table")
    @Produces("text/csv;charset=UTF-8")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Export authorisation codes as CSV")
    public InputStream export(
            @Parameter(description = TEXT) @QueryParam("text") String text,
            @Parameter(description = STATE) @QueryParam("state") String state)
            throws RefusedException, ServiceException {
        CodeFilter filter = filter(text, state);
        return CsvExport.of(writer -> codes.export(filter, writer));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Create single-use authorisation codes; refused at a site")
    public List<AuthorisationCode> create(AuthorisationCodeRequest body) throws ServiceException {
        RecordedChange.note(request, null, body, "");
        return codes.create(body, Caller.of(security).getName());
    }

    @DELETE
    @Path("{id}")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Revoke an unused authorisation code")
    public AuthorisationCode revoke(@PathParam("id") long id) throws ServiceException {
        LicenceChange<AuthorisationCode> change = codes.revoke(id);
        RecordedChange.note(request, change.before(), change.after(), "");
        return change.after();
    }

    @POST
    @Path("licences")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(
            summary = "Issue or expand a host's licences with authorisation codes",
            description =
                    "Uses all codes or none. Returns the host's licences, one for each product,"
                            + " also if there are no codes. Those of the node's former host move"
                            + " to this one.")
    public List<IssuedLicence> redeem(RedemptionRequest body) throws ServiceException {
        List<IssuedLicence> issued = redemptions.redeem(body);
        AuditNote.comment(
                request,
                issued.stream()
                        .map(AuthorisationCodeResource::describe)
                        .collect(Collectors.joining("; ")));
        return issued;
    }

    @GET
    @Path("licences/{licence}")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Get a licence that was issued for authorisation codes, with its file")
    public IssuedLicence licence(@PathParam("licence") String licence) throws ServiceException {
        return redemptions.get(licence);
    }

    /** The recipient of a licence file. */
    public record LicenceMailRequest(String to) {}

    @POST
    @Path("licences/{licence}/mail")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(
            summary =
                    "Mail a licence file through the server of the first mail destination for alerts")
    public LicenceMailRequest mail(@PathParam("licence") String licence, LicenceMailRequest body)
            throws RefusedException, ServiceException {
        RecordedChange.note(request, null, body, "");
        LicenceMail.send(
                redemptions.get(licence).file(),
                body == null ? "" : body.to(),
                subsystems.notices().mailServer(),
                source.names().node(),
                Locale.forLanguageTag(
                        Texts.choose(null, request.getHeader(HttpHeaders.ACCEPT_LANGUAGE))));
        return body;
    }

    private static String describe(IssuedLicence one) {
        return "licence %s of %s for host %s, quantity %d, in place of %s: %s"
                .formatted(
                        one.licence(),
                        one.product(),
                        one.main().id(),
                        one.grants().stream().mapToLong(LicenceGrant::quantity).sum(),
                        one.replaces(),
                        one.endUser().organisation());
    }

    private static CodeFilter filter(String text, String state) throws RefusedException {
        if (state != null && !List.of("", "UNUSED", "USED", "REVOKED").contains(state)) {
            throw Malformed.value("state", state, Phrase.of("write", "UNUSED, USED, REVOKED"));
        }
        return new CodeFilter(text, state);
    }
}
