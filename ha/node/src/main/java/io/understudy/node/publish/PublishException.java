package io.understudy.node.publish;

import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.IOException;

/** A failure to publish, with the phrases {@code KEY} and {@code KEY.next}. */
final class PublishException extends IOException implements Failure.Carrier {

    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    PublishException(String key, Object... values) {
        super(Phrase.of(key, values).toString());
        failure = new Failure(Phrase.of(key, values), Phrase.of(key + ".next", values));
    }

    @Override
    public Failure failure() {
        return failure;
    }
}
