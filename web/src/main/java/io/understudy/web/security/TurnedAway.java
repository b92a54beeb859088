package io.understudy.web.security;

import io.understudy.node.face.ErrorCode;
import io.understudy.text.Phrase;
import io.understudy.web.problem.ProblemDetails;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;

/** Why a request is not let in. */
public final class TurnedAway extends Exception {

    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final transient Phrase detail;
    private final transient Map<String, String> headers;

    /** Refuses with a sentence, and the headers that the answer needs. */
    TurnedAway(ErrorCode code, Phrase detail, Map<String, String> headers) {
        super(detail.toString());
        this.code = code;
        this.detail = detail;
        this.headers = headers;
    }

    /** Returns the answer's body. */
    public ProblemDetails problem(HttpServletRequest request) {
        return ProblemDetails.of(code, detail, code.next(), request);
    }

    /** Returns the answer's own headers. */
    public Map<String, String> headers() {
        return headers;
    }
}
