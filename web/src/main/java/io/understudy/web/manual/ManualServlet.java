package io.understudy.web.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Serves the manual. It needs no sign-in, because it also explains how to regain access. */
@WebServlet(name = "manual", urlPatterns = "/manual/*")
public class ManualServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    /** Holds only files that exist, so the size of the manual is its limit. */
    private final transient Map<String, byte[]> cache = new ConcurrentHashMap<>();

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        String requested = request.getPathInfo();
        if (requested == null || requested.equals("/")) {
            // sendRedirect would make the location absolute, without a reverse proxy's prefix.
            response.setStatus(HttpServletResponse.SC_FOUND);
            response.setHeader(
                    "Location",
                    (request.getRequestURI().endsWith("/") ? "" : "manual/") + ManualPaths.INDEX);
            return;
        }
        byte[] content =
                cache.computeIfAbsent(requested.substring(1), path -> load(path).orElse(null));
        if (content == null) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        response.setContentType(isPage(requested) ? "text/html;charset=UTF-8" : "image/png");
        response.setContentLength(content.length);
        response.getOutputStream().write(content);
    }

    /** Returns the page or image at a path below {@code /manual/}. */
    static Optional<byte[]> load(String path) {
        Optional<byte[]> source = ManualPaths.sourceOf(path).flatMap(ManualServlet::read);
        return isPage(path)
                ? source.map(
                        markdown ->
                                ManualPage.render(path, new String(markdown, UTF_8))
                                        .getBytes(UTF_8))
                : source;
    }

    private static boolean isPage(String path) {
        return path.endsWith(".html");
    }

    private static Optional<byte[]> read(String source) {
        try (InputStream in = ManualServlet.class.getResourceAsStream(source)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + source + " of the manual", e);
        }
    }
}
