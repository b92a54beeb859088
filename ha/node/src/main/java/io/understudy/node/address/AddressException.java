package io.understudy.node.address;

import io.understudy.text.Phrase;
import io.understudy.text.PhrasedException;

/** An address did not come, or did not go: cause and next step. */
public final class AddressException extends PhrasedException {

    private static final long serialVersionUID = 1L;

    /** Makes one with its sentence. */
    public AddressException(Phrase message) {
        super(message);
    }
}
