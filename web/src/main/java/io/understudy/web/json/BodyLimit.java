package io.understudy.web.json;

import io.understudy.text.Phrase;
import jakarta.annotation.Priority;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;

/**
 * Refuses bodies that are larger than anything sensible, whatever their length is said to be. A
 * method that {@link TakesFile} says itself what is.
 */
@Provider
@Priority(Priorities.ENTITY_CODER)
public class BodyLimit implements ContainerRequestFilter {

    /** The most that a body may hold, in bytes. */
    public static final int MOST_BYTES = 1024 * 1024;

    @Context private ResourceInfo resource;

    @Override
    public void filter(ContainerRequestContext request) {
        Method method = resource.getResourceMethod();
        TakesFile file = method == null ? null : method.getAnnotation(TakesFile.class);
        int most = file == null ? MOST_BYTES : file.value();
        if (request.getProperty(AnonymousBodyFilter.TOO_LARGE) != null) {
            throw tooLarge(AnonymousBodyFilter.MAX_BYTES);
        }
        if (request.getLength() > most) {
            throw tooLarge(most);
        }
        request.setEntityStream(new Limited(request.getEntityStream(), most));
    }

    private static ClientErrorException tooLarge(int most) {
        return new BodyException(
                Phrase.of("heard.body-large", most),
                Response.Status.REQUEST_ENTITY_TOO_LARGE,
                null);
    }

    private static final class Limited extends FilterInputStream {

        private final int most;
        private int left;

        private Limited(InputStream body, int most) {
            super(body);
            this.most = most;
            this.left = most;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            try {
                int read = super.read(buffer, offset, length);
                count(Math.max(read, 0));
                return read;
            } catch (IOException brokenOff) {
                // The client's fault, and no incident for the log.
                throw new BodyException(
                        Phrase.of("heard.body-incomplete"), Response.Status.BAD_REQUEST, brokenOff);
            }
        }

        private void count(int read) {
            left -= read;
            if (left < 0) {
                throw tooLarge(most);
            }
        }
    }
}
