package io.understudy.web.json;

import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.core.Response;

/** A request body is refused. The caller reads the cause in their own language. */
final class BodyException extends ClientErrorException implements Failure.Carrier {
    private static final long serialVersionUID = 1L;

    private final transient Phrase why;

    BodyException(Phrase why, Response.Status status, Throwable cause) {
        super(why.toString(), status, cause);
        this.why = why;
    }

    @Override
    public Failure failure() {
        return Failure.of(why);
    }
}
