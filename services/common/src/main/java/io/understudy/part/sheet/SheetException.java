package io.understudy.part.sheet;

import io.understudy.part.control.ServiceException;
import java.util.Arrays;

/** A file is no table that can be read; the text says what to do. */
public final class SheetException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient ServiceException refusal;

    /**
     * @param key of the text among the phrases of the console
     * @param values for {@code {0}}, {@code {1}} and so on
     */
    SheetException(String key, Object... values) {
        this(ServiceException.Kind.MALFORMED_REQUEST, key, values);
    }

    SheetException(ServiceException.Kind kind, String key, Object... values) {
        super(key + " " + Arrays.asList(values));
        this.refusal = new ServiceException(kind, key, values);
    }

    /** Returns what people are told. */
    public ServiceException refusal() {
        return refusal;
    }
}
