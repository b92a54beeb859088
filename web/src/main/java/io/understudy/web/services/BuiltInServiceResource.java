package io.understudy.web.services;

import io.understudy.ejb.services.ServiceManagement;
import io.understudy.ejb.services.ServiceManagement.ChangeOptions;
import io.understudy.ejb.services.ServiceManagement.EnableRequest;
import io.understudy.ejb.services.ServiceManagement.ServiceChange;
import io.understudy.ejb.services.ServiceManagement.ServiceTest;
import io.understudy.ejb.services.ServiceType;
import io.understudy.ejb.services.ServiceView;
import io.understudy.ejb.services.SettingsView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.Subsystems;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import io.understudy.web.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The built-in services: radius, devices, licences and presence. */
@Path("services")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class BuiltInServiceResource {

    private static final String CHANGE = "services.change";
    private static final String DRY_RUN = "true: only check, and report what would change";

    @Inject private Subsystems source;
    @Context private SecurityContext caller;
    @Context private HttpServletRequest request;

    /**
     * A change of settings.
     *
     * @param version of the settings that the caller read; null for any
     * @param settings only those that change; null or an empty value restores the default
     */
    public record SettingsRequest(String version, Map<String, String> settings) {}

    @GET
    @Needs("cluster.read")
    @Operation(summary = "List the built-in services with their state")
    public List<ServiceView> list() throws RefusedException {
        return source.services().list(locale());
    }

    @GET
    @Path("{service}")
    @Needs("cluster.read")
    @Operation(summary = "Get the state of a built-in service")
    public ServiceView get(@PathParam("service") String service) throws RefusedException {
        String name = type(service).id();
        return list().stream().filter(view -> view.name().equals(name)).findFirst().orElseThrow();
    }

    @POST
    @Path("{service}/enable")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(CHANGE)
    @Operation(
            summary = "Enable a built-in service",
            description =
                    "Checks both nodes, then adds the service with its database, keys and backup."
                            + " Returns before it runs: poll its state. Idempotent. For presence, `group`"
                            + " adds a further group to the domain, and `nodes` creates that group.")
    public ServiceChange enable(
            @PathParam("service") String service,
            @Parameter(description = DRY_RUN) @QueryParam("dryRun") String dryRun,
            EnableRequest body)
            throws RefusedException, InvalidConfigurationException {
        ServiceType type = type(service);
        EnableRequest wanted =
                body == null ? new EnableRequest(null, null, null, null, null) : body;
        requirePermissionFor(type, wanted.settings());
        return audited(source.services().enable(type, wanted, options(dryRun)));
    }

    @POST
    @Path("{service}/disable")
    @Needs(CHANGE)
    @Operation(summary = "Disable a built-in service, and keep its data, settings and keys")
    public ServiceChange disable(
            @PathParam("service") String service,
            @Parameter(description = DRY_RUN) @QueryParam("dryRun") String dryRun,
            @Parameter(description = "Remove it from this group only") @QueryParam("group")
                    String group)
            throws RefusedException, InvalidConfigurationException {
        return audited(
                source.services()
                        .disable(type(service), Optional.ofNullable(group), options(dryRun)));
    }

    @POST
    @Path("{service}/test")
    @Needs("service.run")
    @Operation(summary = "Have a built-in service answer a real request on each node")
    public List<ServiceTest> test(@PathParam("service") String service) throws RefusedException {
        return source.services().test(type(service), locale());
    }

    @GET
    @Path("{service}/settings")
    @Needs("configuration.read")
    @Operation(summary = "Get the settings of a built-in service, without secrets and files")
    public SettingsView settings(@PathParam("service") String service) throws RefusedException {
        return source.services().settings(type(service), locale());
    }

    @PUT
    @Path("{service}/settings")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(CHANGE)
    @Operation(
            summary = "Change settings of a built-in service",
            description =
                    "The value of a file is its text, or `base64:` and its bytes. The service"
                            + " restarts, on the standby first.")
    public ServiceChange configure(
            @PathParam("service") String service,
            @Parameter(description = DRY_RUN) @QueryParam("dryRun") String dryRun,
            SettingsRequest body)
            throws RefusedException, InvalidConfigurationException {
        ServiceType type = type(service);
        if (body == null || body.settings() == null) {
            throw Malformed.lacks("settings");
        }
        requirePermissionFor(type, body.settings());
        return audited(
                source.services()
                        .configure(
                                type,
                                body.settings(),
                                Optional.ofNullable(body.version()),
                                options(dryRun)));
    }

    @GET
    @Path("{service}/authority")
    @Produces("application/x-pem-file")
    @Needs("cluster.read")
    @Operation(summary = "Get the CA certificate that was created for RADIUS or presence")
    public String authority(@PathParam("service") String service) throws RefusedException {
        return source.services().authority(type(service));
    }

    private static ServiceType type(String service) throws RefusedException {
        return ServiceType.named(service)
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_FOUND,
                                        Phrase.of("services.unknown", service),
                                        Phrase.of("services.unknown.next")));
    }

    private void requirePermissionFor(ServiceType type, Map<String, String> settings)
            throws RefusedException {
        if (ServiceManagement.isPrivileged(type, settings)) {
            Caller.of(caller).require("configuration.commands");
        }
    }

    private ChangeOptions options(String dryRun) throws RefusedException {
        return new ChangeOptions(
                Caller.of(caller).getName(), locale(), Malformed.flag("dryRun", dryRun));
    }

    private Locale locale() {
        return Locale.forLanguageTag(
                Texts.choose(null, request.getHeader(HttpHeaders.ACCEPT_LANGUAGE)));
    }

    private ServiceChange audited(ServiceChange change) {
        AuditNote.change(request, "", String.join(" ", change.changes()));
        return change;
    }
}
