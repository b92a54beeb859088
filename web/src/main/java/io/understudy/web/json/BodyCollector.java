package io.understudy.web.json;

import io.understudy.node.face.ErrorCode;
import io.understudy.text.Phrase;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Receives one request body without holding a thread, then dispatches the request to its resource.
 * A body that is late or broken off never reaches the resource.
 */
final class BodyCollector implements ReadListener, AsyncListener {

    private static final System.Logger LOG = System.getLogger(BodyCollector.class.getName());

    private final BufferedRequest request;
    private final HttpServletResponse response;
    private final ServletInputStream input;
    private final AsyncContext context;
    private final Runnable release;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final AtomicBoolean finished = new AtomicBoolean();

    /**
     * @param release runs exactly once, when this no longer waits
     */
    BodyCollector(
            BufferedRequest request,
            HttpServletResponse response,
            ServletInputStream input,
            AsyncContext context,
            Runnable release) {
        this.request = request;
        this.response = response;
        this.input = input;
        this.context = context;
        this.release = release;
    }

    @Override
    public void onDataAvailable() throws IOException {
        byte[] buffer = new byte[1024];
        while (!finished.get() && input.isReady()) {
            int read = input.read(buffer);
            if (read < 0) {
                return;
            }
            body.write(buffer, 0, read);
            if (body.size() > AnonymousBodyFilter.MAX_BYTES && finish()) {
                AnonymousBodyFilter.markTooLarge(request);
                context.dispatch();
            }
        }
    }

    @Override
    public void onAllDataRead() {
        if (finish()) {
            request.setBody(body.toByteArray());
            context.dispatch();
        }
    }

    @Override
    public void onError(Throwable error) {
        LOG.log(System.Logger.Level.DEBUG, "a client broke off its request", error);
        refuse(ErrorCode.MALFORMED_REQUEST, Phrase.of("heard.body-incomplete"));
    }

    @Override
    public void onError(AsyncEvent event) {
        onError(event.getThrowable());
    }

    @Override
    public void onTimeout(AsyncEvent event) {
        long seconds = AnonymousBodyFilter.TIMEOUT.toSeconds();
        refuse(ErrorCode.REQUEST_TIMEOUT, Phrase.of("body-late", seconds));
    }

    @Override
    public void onComplete(AsyncEvent event) {
        finish();
    }

    @Override
    public void onStartAsync(AsyncEvent event) {
        // Only a resource starts a second cycle, and by then the body is complete.
    }

    private void refuse(ErrorCode code, Phrase detail) {
        if (!finish()) {
            return;
        }
        try {
            try {
                AnonymousBodyFilter.refuse(request, response, code, detail);
            } finally {
                context.complete();
            }
        } catch (IOException | IllegalStateException gone) {
            LOG.log(System.Logger.Level.DEBUG, "the client is gone", gone);
        }
    }

    /** Returns true for the first caller, which decides what becomes of the request. */
    private boolean finish() {
        boolean first = finished.compareAndSet(false, true);
        if (first) {
            release.run();
        }
        return first;
    }
}
