package io.understudy.access.https;

import io.understudy.text.Phrase;
import java.io.IOException;

/** A certificate or key cannot be used. The reason is translated for whoever installs it. */
final class UnusableCertificateException extends IOException {

    private static final long serialVersionUID = 1L;

    private final transient Phrase reason;

    UnusableCertificateException(Phrase reason) {
        super(reason.toString());
        this.reason = reason;
    }

    Phrase reason() {
        return reason;
    }
}
