package io.understudy.web.text;

import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses the console's texts, which are half of a page's bytes. Other responses may hold
 * secrets, which the length of a compressed body could reveal.
 */
@Provider
public class TextCompression implements WriterInterceptor {

    private static final Pattern GZIP = Pattern.compile("(^|,)\\s*gzip\\s*(,|$)");

    @Context private HttpHeaders request;

    @Override
    public void aroundWriteTo(WriterInterceptorContext response) throws IOException {
        if (response.getEntity() instanceof TextsView) {
            response.getHeaders().add(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
            String accepted = request.getHeaderString(HttpHeaders.ACCEPT_ENCODING);
            if (accepted != null && GZIP.matcher(accepted).find()) {
                response.getHeaders().putSingle(HttpHeaders.CONTENT_ENCODING, "gzip");
                response.setOutputStream(new GZIPOutputStream(response.getOutputStream()));
            }
        }
        response.proceed();
    }
}
