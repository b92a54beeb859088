package io.understudy.alerts.delivery;

import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.time.Duration;

/** A destination refused an alert and asked for a pause before the next attempt. */
final class RetryLaterException extends PhrasedIOException {

    private static final long serialVersionUID = 1L;

    private final Duration pause;

    RetryLaterException(Phrase message, Duration pause) {
        super(message);
        this.pause = pause;
    }

    Duration pause() {
        return pause;
    }
}
