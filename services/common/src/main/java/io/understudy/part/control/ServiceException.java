package io.understudy.part.control;

import io.understudy.part.view.SheetFault;
import java.util.List;
import java.util.stream.Stream;

/**
 * A part refuses what was asked; nothing was changed. People read the reason in their language: the
 * console has its text.
 */
public final class ServiceException extends Exception {

    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final String key;
    private final transient List<String> values;
    private final transient List<SheetFault> faults;

    /** The kinds, under names that the console knows too. */
    public enum Kind {
        MALFORMED_REQUEST(400),
        ENCODING_MISMATCH(400),
        FORBIDDEN(403),
        NOT_FOUND(404),
        NAME_TAKEN(409),
        EDIT_CONFLICT(409),
        IMPORT_BUSY(409),
        IMPORT_ABORTED(503),
        OUTCOME_UNKNOWN(503),
        DATABASE_BUSY(503),
        PART_SILENT(503);

        private final int status;

        Kind(int status) {
            this.status = status;
        }

        /** Returns the HTTP status with which it is answered. */
        public int status() {
            return status;
        }
    }

    /**
     * Refuses with a reason.
     *
     * @param key of its text among the phrases of the console
     * @param values for {@code {0}}, {@code {1}} and so on
     */
    public ServiceException(Kind kind, String key, Object... values) {
        this(kind, key, Stream.of(values).map(String::valueOf).toList(), List.of());
    }

    private ServiceException(Kind kind, String key, List<String> values, List<SheetFault> faults) {
        super(values.isEmpty() ? key : key + " " + values);
        this.kind = kind;
        this.key = key;
        this.values = values;
        this.faults = List.copyOf(faults);
    }

    /**
     * Refuses what was entered in a form.
     *
     * @param mend what to write in place of the first fault
     */
    public static ServiceException of(List<SheetFault> faults, String mend) {
        SheetFault first = faults.get(0);
        String value = first.value().isEmpty() ? "" : " '" + first.value() + "'";
        String words = "'" + first.field() + "'" + value + " cannot be taken: " + mend;
        return new ServiceException(Kind.MALFORMED_REQUEST, words, List.of(), faults);
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the key of the reason's text. */
    public String key() {
        return key;
    }

    /** Returns what stands in the text. */
    public List<String> values() {
        return values;
    }

    /** Returns what is wrong with single fields. */
    public List<SheetFault> faults() {
        return faults;
    }
}
