package io.understudy.part.sheet;

import io.understudy.part.control.ServiceException;
import io.understudy.part.view.SheetFault;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads what people enter, strictly, and gathers what cannot be taken. */
public class FieldReader {

    /** The longest that an attribute of RADIUS takes, in bytes. */
    private static final int LONGEST = 253;

    private static final int LONGEST_NOTE = 500;

    private final int row;
    private final List<SheetFault> faults = new ArrayList<>();

    /**
     * @param row of a spreadsheet; 0 for a form
     */
    public FieldReader(int row) {
        this.row = row;
    }

    /** Returns what cannot be taken so far. */
    public List<SheetFault> faults() {
        return faults;
    }

    /** Returns the refusal of a form in which something is wrong. */
    public ServiceException refusal() {
        return ServiceException.of(faults, FieldFault.of(faults.get(0)).words());
    }

    /** Adds a fault; a long value is shown by its beginning. */
    public void add(String field, FieldFault fault, String value) {
        String shown = value.length() > 60 ? value.substring(0, 60) + "…" : value;
        faults.add(new SheetFault(row, field, fault.name(), shown));
    }

    /** Returns a text that RADIUS can carry; null if there is none. */
    public String text(String field, String value) {
        return text(field, value, LONGEST, value);
    }

    /** Returns a text that is not to be quoted. */
    public String secret(String field, String value) {
        return value == null || value.isEmpty() ? null : text(field, value, LONGEST, "");
    }

    /** Returns a text for people; null if there is none. A cell may have several lines. */
    public String note(String field, String value) {
        String line = value == null ? null : value.strip().replaceAll("\\s+", " ");
        return text(field, line, LONGEST_NOTE, line);
    }

    /** Returns a moment; a day alone is meant as its end. */
    public Instant end(String field, String value, ZoneId zone) {
        if (value == null || value.isBlank()) {
            return null;
        }
        Optional<Instant> end = Dates.end(value, zone);
        if (end.isEmpty()) {
            add(field, FieldFault.NO_DAY, value.strip());
        }
        return end.orElse(null);
    }

    private String text(String field, String value, int longest, String shown) {
        if (value == null || value.isBlank()) {
            return null;
        }
        if (value.getBytes(StandardCharsets.UTF_8).length > longest) {
            add(field, FieldFault.TOO_LONG, shown);
        } else if (value.chars().anyMatch(Character::isISOControl)) {
            add(field, FieldFault.NO_TEXT, shown.replaceAll("\\p{Cntrl}", "\ufffd"));
        }
        // Blanks at the end of a secret are part of it: nobody may lose them unseen.
        return shown.isEmpty() ? value : value.strip();
    }
}
