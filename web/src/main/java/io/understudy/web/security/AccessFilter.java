package io.understudy.web.security;

import io.understudy.access.api.AuthenticatedUser;
import io.understudy.node.face.RefusedException;
import io.understudy.web.problem.ProblemDetails;
import io.understudy.web.problem.ProblemMapper;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.security.Principal;

/**
 * Lets nobody at anything that the table of permissions does not grant them: {@link OpenToAll} on a
 * resource method is the only way past without a name. A method that says neither that nor what it
 * {@link Needs} is for nobody.
 */
@Provider
@Priority(Priorities.AUTHENTICATION)
public class AccessFilter implements ContainerRequestFilter, ContainerResponseFilter {

    /** Asked of what the container answers by itself, OPTIONS for one. */
    private static final String LEAST = "cluster.read";

    @Context private ResourceInfo resource;
    @Context private HttpServletRequest servlet;
    @Inject private AccessGate gate;

    @Override
    public void filter(ContainerRequestContext request) {
        Method method = resource.getResourceMethod();
        if (method != null && method.isAnnotationPresent(OpenToAll.class)) {
            return;
        }
        Asked asked = Asked.by(servlet);
        try {
            Caller caller = gate.admit(asked);
            // First, so that the audit record of a refusal names the caller.
            request.setSecurityContext(new Known(caller, servlet.isSecure()));
            caller.require(needed(method));
        } catch (TurnedAway refusal) {
            Response.ResponseBuilder answer =
                    Response.fromResponse(ProblemMapper.response(refusal.problem(servlet)));
            refusal.headers().forEach(answer::header);
            request.abortWith(answer.build());
        } catch (RefusedException refusal) {
            request.abortWith(
                    ProblemMapper.response(
                            ProblemDetails.of(
                                    refusal.code(), refusal.message(), refusal.next(), servlet)));
        }
    }

    /** A person is there: the browser learns it, for no node remembers it. */
    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        SecurityContext known = request.getSecurityContext();
        if (known != null
                && known.getUserPrincipal() instanceof Caller caller
                && !response.getHeaders().containsKey(HttpHeaders.SET_COOKIE)) {
            caller.visitor()
                    .flatMap(AuthenticatedUser::renewed)
                    .ifPresent(
                            ticket ->
                                    response.getHeaders()
                                            .add(
                                                    HttpHeaders.SET_COOKIE,
                                                    SessionCookies.ticket(ticket)));
        }
    }

    private static String needed(Method method) {
        if (method == null) {
            return LEAST;
        }
        Needs needs = method.getAnnotation(Needs.class);
        return needs == null ? "a permission that no role has" : needs.value();
    }

    private record Known(Caller caller, boolean secure) implements SecurityContext {

        @Override
        public Principal getUserPrincipal() {
            return caller;
        }

        @Override
        public boolean isUserInRole(String permission) {
            return caller.may(permission);
        }

        @Override
        public boolean isSecure() {
            return secure;
        }

        @Override
        public String getAuthenticationScheme() {
            return "Bearer";
        }
    }
}
