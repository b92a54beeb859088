package io.understudy.web.audit;

import io.understudy.access.api.AccessServices;
import io.understudy.access.api.AuditLog;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.ProblemDetails;
import io.understudy.web.problem.ProblemMapper;
import io.understudy.web.security.Caller;
import io.understudy.web.security.ClientAddressFilter;
import io.understudy.web.security.Needs;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Has every change by anybody recorded, every export, and whoever was turned away. Who may sign in
 * and what HTTPS shows are not changed where no record can be written; moves go on.
 */
@Provider
@Priority(Priorities.AUTHORIZATION)
public class AuditFilter implements ContainerRequestFilter, ContainerResponseFilter {

    /** Permissions whose use is refused where it could not be recorded. */
    private static final Set<String> RECORDED_FIRST =
            Set.of("people.change", "certificates.change", "own");

    /** The query by which some changes are only planned. */
    private static final String DRY_RUN = "dryRun";

    /** The permission of a POST that only reads what it is sent, at each pause in typing. */
    private static final String READS_A_BODY = "configuration.read";

    /** The permissions to read rows of any table, which counts as an export. */
    static final Set<String> READS_ROWS = Set.of("split.read", "backup.manage");

    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final int MOST_CHARACTERS = 500;
    private static final String NOBODY = "-";

    @Context private ResourceInfo resource;
    @Context private HttpServletRequest servlet;
    @Inject private NodeSource source;
    @Inject private OperationMonitor operations;

    @Override
    public void filter(ContainerRequestContext request) {
        Optional<AuditLog> audit = audit();
        if (READING.contains(request.getMethod())
                || !RECORDED_FIRST.contains(needed())
                || audit.isEmpty()) {
            return;
        }
        try {
            audit.get().requireWritable();
        } catch (RefusedException e) {
            request.abortWith(
                    ProblemMapper.response(
                            ProblemDetails.of(e.code(), e.message(), e.next(), servlet)));
        }
    }

    private Optional<AuditLog> audit() {
        return source.accessIfPresent().map(AccessServices::audit);
    }

    private String needed() {
        Method method = resource.getResourceMethod();
        Needs needs = method == null ? null : method.getAnnotation(Needs.class);
        return needs == null ? NOBODY : needs.value();
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        Optional<AuditLog> audit = audit();
        // A request without a resource method changes nothing.
        if (audit.isEmpty()
                || resource.getResourceMethod() == null
                || !isRecorded(request, response)) {
            return;
        }
        Function<String, Phrase> action = action(request, response);
        if (response.getStatus() >= 400) {
            audit.get().refused(deed(request, response, action, null));
            return;
        }
        Optional<CompletionStage<AuditNote.Completion>> completion = completion();
        AuditLog.Deed deed =
                deed(
                        request,
                        response,
                        action,
                        completion.isPresent() ? UUID.randomUUID().toString() : null);
        audit.get().done(deed);
        completion.ifPresent(
                stage -> stage.thenAccept(end -> audit.get().done(completed(deed, end, action))));
    }

    private Optional<CompletionStage<AuditNote.Completion>> completion() {
        Object noted = servlet.getAttribute(AuditNote.COMPLETION);
        if (noted instanceof OperationMonitor.Probe probe) {
            return Optional.of(operations.follow(probe));
        }
        return noted instanceof AuditNote.Pending pending
                ? Optional.of(pending.stage())
                : Optional.empty();
    }

    /**
     * Returns the action's text by outcome. The function can be used after the request has ended.
     */
    private Function<String, Phrase> action(
            ContainerRequestContext request, ContainerResponseContext response) {
        if (servlet.getAttribute(AuditNote.SUMMARY) instanceof Phrase summary) {
            return outcome -> summary;
        }
        if (servlet.getAttribute(AuditNote.ACTION) instanceof AuditAction action) {
            return action::text;
        }
        String object = object(request, response);
        String name = said(AuditNote.NAME);
        String node = said(AuditNote.NODE).isEmpty() ? ownName() : said(AuditNote.NODE);
        return outcome -> AuditAction.describe(object, name, node, outcome);
    }

    private String ownName() {
        try {
            return source.names().node();
        } catch (RefusedException withoutNode) {
            return NOBODY;
        }
    }

    /** Strangers may ask for anything, so their requests are all recorded as the same one. */
    private static boolean isStranger(ContainerResponseContext response) {
        return response.getStatus() == 401 || response.getStatus() == 429;
    }

    private static String object(
            ContainerRequestContext request, ContainerResponseContext response) {
        return isStranger(response)
                ? NOBODY
                : cut(request.getMethod() + " " + request.getUriInfo().getPath());
    }

    private static AuditLog.Deed completed(
            AuditLog.Deed begun, AuditNote.Completion end, Function<String, Phrase> action) {
        return new AuditLog.Deed(
                begun.who(),
                begun.how(),
                begun.from(),
                begun.permission(),
                begun.object(),
                "",
                "",
                end.outcome(),
                cut(end.comment()),
                action.apply(end.outcome()),
                begun.operation());
    }

    private boolean isRecorded(ContainerRequestContext request, ContainerResponseContext response) {
        if (READING.contains(request.getMethod()) || needed().equals(READS_A_BODY)) {
            boolean exported =
                    AuditResource.isTable(response.getMediaType()) || READS_ROWS.contains(needed());
            return response.getStatus() == 200 && exported || response.getStatus() == 403;
        }
        return !isPlan(request);
    }

    /** A method that does not know this query changes things all the same. */
    private boolean isPlan(ContainerRequestContext request) {
        return "true".equals(request.getUriInfo().getQueryParameters().getFirst(DRY_RUN))
                && Stream.of(resource.getResourceMethod().getParameters())
                        .map(parameter -> parameter.getAnnotation(QueryParam.class))
                        .anyMatch(query -> query != null && query.value().equals(DRY_RUN));
    }

    private AuditLog.Deed deed(
            ContainerRequestContext request,
            ContainerResponseContext response,
            Function<String, Phrase> action,
            String operation) {
        SecurityContext known = request.getSecurityContext();
        Optional<Caller> caller =
                known != null && known.getUserPrincipal() instanceof Caller one
                        ? Optional.of(one)
                        : Optional.empty();
        String entered = said(AuditNote.WHO);
        return new AuditLog.Deed(
                caller.map(Caller::account).orElse(entered.isEmpty() ? NOBODY : entered),
                caller.map(AuditFilter::how).orElse(entered.isEmpty() ? NOBODY : "session"),
                ClientAddressFilter.clientAddress(servlet),
                isStranger(response) ? NOBODY : needed(),
                object(request, response),
                cut(said(AuditNote.BEFORE)),
                cut(said(AuditNote.AFTER)),
                outcome(response),
                cut(said(AuditNote.COMMENT)),
                action.apply(outcome(response)),
                operation);
    }

    private static String how(Caller caller) {
        return caller.visitor()
                .map(visitor -> visitor.session().isPresent() ? "session" : "program")
                .orElse("file");
    }

    private String outcome(ContainerResponseContext response) {
        if (response.getEntity() instanceof ProblemDetails problem) {
            return problem.code();
        }
        if (response.getStatus() >= 400) {
            return "HTTP " + response.getStatus();
        }
        if (!said(AuditNote.OUTCOME).isEmpty()) {
            return said(AuditNote.OUTCOME);
        }
        return response.getStatus() == 202 ? "BEGUN" : "DONE";
    }

    private String said(String key) {
        return servlet.getAttribute(key) instanceof String text ? text : "";
    }

    private static String cut(String text) {
        return text.length() <= MOST_CHARACTERS ? text : text.substring(0, MOST_CHARACTERS) + "…";
    }
}
