package io.understudy.web.json;

import io.understudy.json.Json;
import io.understudy.node.face.ErrorCode;
import io.understudy.text.Phrase;
import io.understudy.web.problem.ProblemDetails;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * Keeps clients without credentials from holding all request threads with slow bodies. Their body
 * is received within limits of size, time and number, before a resource sees it. Requests with
 * valid credentials pass unchanged, so that large uploads are streamed.
 */
public final class AnonymousBodyFilter extends HttpFilter {

    /** The largest body without credentials; sign-ins are far smaller. */
    static final int MAX_BYTES = 16 * 1024;

    /** The time for the whole body. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Request attribute: the body exceeds {@link #MAX_BYTES} and was not read. */
    static final String TOO_LARGE = "understudy.body.too-large";

    private static final int MAX_PENDING = 1000;

    /**
     * So many requests wait for their body on a thread. Payara's non-blocking read sometimes fails
     * on a body that arrives just as it begins, which is when most clients send theirs.
     */
    private static final int MAX_WAITING_THREADS = 2;

    private static final long serialVersionUID = 1L;

    private final transient Predicate<HttpServletRequest> authenticated;
    private final Semaphore pending = new Semaphore(MAX_PENDING);
    private final Semaphore waitingThreads = new Semaphore(MAX_WAITING_THREADS);

    /**
     * @param authenticated whether a request has valid credentials
     */
    public AnonymousBodyFilter(Predicate<HttpServletRequest> authenticated) {
        this.authenticated = authenticated;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        long length = request.getContentLengthLong();
        boolean chunked = request.getHeader("Transfer-Encoding") != null;
        // HTTP/2 needs neither header for a body.
        boolean unknown =
                length < 0
                        && request.getProtocol().startsWith("HTTP/2")
                        && !request.getMethod().equals("GET");
        if ((length <= 0 && !chunked && !unknown) || authenticated.test(request)) {
            chain.doFilter(request, response);
            return;
        }
        BufferedRequest buffered = new BufferedRequest(request);
        ServletInputStream input = request.getInputStream();
        if (!request.getRequestURI().startsWith(request.getContextPath() + "/api/")
                || !request.isAsyncSupported()) {
            // Pages, health and metrics take no body.
            chain.doFilter(buffered, response);
        } else if (length > MAX_BYTES) {
            markTooLarge(request);
            chain.doFilter(buffered, response);
        } else if (!chunked && !unknown && input.available() >= length) {
            buffered.setBody(input.readNBytes((int) length));
            chain.doFilter(buffered, response);
        } else if (!chunked && !unknown && waitingThreads.tryAcquire()) {
            if (receive(buffered, response, input, (int) length)) {
                chain.doFilter(buffered, response);
            }
        } else if (pending.tryAcquire()) {
            collect(buffered, response, input);
        } else {
            response.setHeader("Retry-After", Long.toString(TIMEOUT.toSeconds()));
            refuse(request, response, ErrorCode.TOO_MANY_ATTEMPTS, Phrase.of("bodies-pending"));
        }
    }

    /** Reads the body on this thread. Returns false if it has refused the request instead. */
    private boolean receive(
            BufferedRequest request,
            HttpServletResponse response,
            ServletInputStream input,
            int length)
            throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        byte[] body = new byte[length];
        int received = 0;
        try {
            for (int read = 0;
                    read >= 0 && received < length && System.nanoTime() - deadline < 0; ) {
                read = input.read(body, received, length - received);
                received += Math.max(read, 0);
            }
        } catch (IOException e) {
            System.getLogger(AnonymousBodyFilter.class.getName())
                    .log(System.Logger.Level.DEBUG, "a body is late or broken off", e);
        } finally {
            waitingThreads.release();
        }
        if (received == length) {
            request.setBody(body);
        } else if (System.nanoTime() - deadline < 0) {
            refuse(
                    request,
                    response,
                    ErrorCode.MALFORMED_REQUEST,
                    Phrase.of("heard.body-incomplete"));
        } else {
            refuse(
                    request,
                    response,
                    ErrorCode.REQUEST_TIMEOUT,
                    Phrase.of("body-late", TIMEOUT.toSeconds()));
        }
        return received == length;
    }

    private void collect(
            BufferedRequest request, HttpServletResponse response, ServletInputStream input) {
        AsyncContext context;
        try {
            context = request.startAsync(request, response);
        } catch (RuntimeException e) {
            pending.release();
            throw e;
        }
        BodyCollector collector =
                new BodyCollector(request, response, input, context, pending::release);
        context.setTimeout(TIMEOUT.toMillis());
        context.addListener(collector);
        input.setReadListener(collector);
    }

    /** Leaves the refusal to {@link BodyLimit}, so that a protected route still answers 401. */
    static void markTooLarge(HttpServletRequest request) {
        request.setAttribute(TOO_LARGE, true);
    }

    /** Answers with a problem and closes the connection, whose body is unread. */
    static void refuse(
            HttpServletRequest request, HttpServletResponse response, ErrorCode code, Phrase detail)
            throws IOException {
        byte[] problem =
                Json.STRICT.writeValueAsBytes(
                        ProblemDetails.of(code, detail, code.next(), request));
        response.setStatus(code.status());
        response.setHeader("Connection", "close");
        response.setContentType(ProblemDetails.MEDIA_TYPE);
        response.setContentLength(problem.length);
        response.getOutputStream().write(problem);
    }
}
