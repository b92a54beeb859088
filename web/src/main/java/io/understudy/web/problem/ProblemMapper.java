package io.understudy.web.problem;

import io.understudy.core.config.parse.Problem;
import io.understudy.ejb.management.ManagementErrors;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import jakarta.ejb.EJBException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Turns whatever a resource throws into problem details. What nobody expected goes to the log with
 * a number, and only the number goes out.
 */
@Provider
public class ProblemMapper implements ExceptionMapper<Throwable> {

    private static final System.Logger LOG = System.getLogger(ProblemMapper.class.getName());

    @Context private UriInfo uri;
    @Context private HttpHeaders headers;

    @Override
    public Response toResponse(Throwable thrown) {
        Throwable cause = unwrapped(thrown);
        Optional<ServiceException> ofService =
                cause instanceof RefusedException
                        ? Optional.empty()
                        : ManagementErrors.translate(cause);
        cause = ofService.<Throwable>map(ServiceProblems::refusal).orElse(cause);
        if (cause instanceof RefusedException refused) {
            return response(
                    details(refused.code(), refused.message(), refused.next(), null)
                            .withFields(
                                    ofService.map(ServiceProblems::advice).orElse(Map.of()),
                                    headers.getHeaderString(HttpHeaders.ACCEPT_LANGUAGE)));
        }
        if (cause instanceof InvalidConfigurationException invalid) {
            ErrorCode code = ErrorCode.INVALID_CONFIGURATION;
            return response(details(code, invalid.summary(), code.next(), invalid.problems()));
        }
        if (cause instanceof WebApplicationException web) {
            return ofContainer(web);
        }
        return unexpected(cause);
    }

    private ProblemDetails details(
            ErrorCode code, Phrase detail, Phrase next, List<Problem> problems) {
        String languages = headers.getHeaderString(HttpHeaders.ACCEPT_LANGUAGE);
        return ProblemDetails.of(code, detail, next, problems, path(), languages);
    }

    /** Returns {@code problem} as an HTTP answer. */
    public static Response response(ProblemDetails problem) {
        return Response.status(problem.status())
                .type(ProblemDetails.MEDIA_TYPE)
                .entity(problem)
                .build();
    }

    /** An EJB container wraps what it does not know. */
    private static Throwable unwrapped(Throwable thrown) {
        Throwable cause = thrown;
        while (cause instanceof EJBException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private Response ofContainer(WebApplicationException thrown) {
        Response given = thrown.getResponse();
        if (given.getStatusInfo().getFamily() == Response.Status.Family.REDIRECTION) {
            return given;
        }
        ErrorCode code = codeOf(given.getStatus());
        if (code == ErrorCode.INTERNAL_ERROR) {
            return unexpected(thrown);
        }
        Response answer = response(details(code, detailOf(code, thrown), code.next(), null));
        String allow = given.getHeaderString(HttpHeaders.ALLOW);
        if (allow == null) {
            return answer;
        }
        return Response.fromResponse(answer).header(HttpHeaders.ALLOW, allow).build();
    }

    private static ErrorCode codeOf(int status) {
        return switch (status) {
            case 401 -> ErrorCode.UNAUTHENTICATED;
            case 404 -> ErrorCode.NOT_FOUND;
            case 405 -> ErrorCode.METHOD_NOT_ALLOWED;
            case 406 -> ErrorCode.NOT_ACCEPTABLE;
            case 413 -> ErrorCode.TOO_LARGE;
            case 415 -> ErrorCode.UNSUPPORTED_MEDIA_TYPE;
            case 503 -> ErrorCode.NOT_READY;
            default -> status < 500 ? ErrorCode.MALFORMED_REQUEST : ErrorCode.INTERNAL_ERROR;
        };
    }

    private Phrase detailOf(ErrorCode code, WebApplicationException thrown) {
        if (code == ErrorCode.MALFORMED_REQUEST || code == ErrorCode.TOO_LARGE) {
            return Phrase.cause(thrown);
        }
        return Phrase.of("code-at", code.title(), path());
    }

    private Response unexpected(Throwable thrown) {
        String incident = UUID.randomUUID().toString();
        LOG.log(
                System.Logger.Level.ERROR,
                "Incident " + incident + ": a request to " + path() + " failed unexpectedly.",
                thrown);
        ErrorCode code = ErrorCode.INTERNAL_ERROR;
        Phrase detail = Phrase.of("incident", incident);
        return response(details(code, detail, code.next(), null).withIncident(incident));
    }

    private String path() {
        return uri.getRequestUri().getPath();
    }
}
