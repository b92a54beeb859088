package io.understudy.web.https;

import io.understudy.ejb.ConsoleHttps;
import io.understudy.json.Json;
import io.understudy.node.face.ErrorCode;
import io.understudy.text.Phrase;
import io.understudy.web.problem.ProblemDetails;
import io.understudy.web.security.Asked;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Where the node file says {@code http.plain=loopback}: shows whoever comes from another host by
 * plain HTTP to HTTPS, unless the path is open to all anyway. It is no redirect: a client that
 * follows one has sent its token in the clear, and goes on doing so.
 */
@WebFilter(urlPatterns = "/*", asyncSupported = true)
public class PlainHttp extends HttpFilter {

    /** What load balancers, supervisors and clients ask, and what they need to trust HTTPS. */
    private static final Pattern OPEN =
            Pattern.compile(
                    "/authority|/health(/(live|ready|started))?|/metrics|/api/v1/texts"
                            + "|/api/v1/instances/[^/]+/(active|standby|relogin)");

    private static final long serialVersionUID = 1L;

    @Inject private transient Instance<ConsoleHttps> found;

    /** Returns whether a path is answered to every host without TLS. */
    public static boolean isOpen(String path) {
        return OPEN.matcher(path).matches();
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        OptionalInt https =
                request.isSecure() || isOpen(request.getRequestURI()) || !found.isResolvable()
                        ? OptionalInt.empty()
                        : found.get().onlyWayFromAfar();
        if (https.isEmpty() || Asked.by(request).isFromHere()) {
            chain.doFilter(request, response);
            return;
        }
        String path = request.getRequestURI();
        String url = "https://" + request.getServerName() + ":" + https.getAsInt() + path;
        ProblemDetails problem =
                ProblemDetails.of(
                        ErrorCode.HTTPS_ONLY,
                        Phrase.of("answered-by-https"),
                        Phrase.of("ask-instead", url),
                        request);
        response.setStatus(problem.status());
        response.setContentType(ProblemDetails.MEDIA_TYPE);
        response.getOutputStream().write(Json.STRICT.writeValueAsBytes(problem));
    }
}
