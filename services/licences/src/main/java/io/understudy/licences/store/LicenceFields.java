package io.understudy.licences.store;

import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.Cells;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import java.text.Normalizer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Fields of accounts, entitlements, tokens and classes; what is left out is read as empty. */
public final class LicenceFields extends FieldReader {

    /** The most licences of one entitlement, and the most that one product reports. */
    public static final int MOST = 1_000_000;

    /**
     * @param row of a spreadsheet; 0 for a form
     */
    public LicenceFields(int row) {
        super(row);
    }

    /** Returns a name as it is compared: Hangul and accents may be typed in two ways. */
    public static String plain(String name) {
        return name == null ? "" : Normalizer.normalize(name, Normalizer.Form.NFC).strip();
    }

    /** Returns a name that has to be there. */
    public String needed(String field, String value) {
        String name = optional(field, value);
        if (name.isEmpty()) {
            add(field, FieldFault.MISSING, "");
        }
        return name;
    }

    /** Returns a name. */
    public String optional(String field, String value) {
        return Objects.requireNonNullElse(text(field, plain(value)), "");
    }

    /** Returns a text for people. */
    public String remark(String field, String value) {
        return Objects.requireNonNullElse(note(field, value), "");
    }

    /** Returns a number from 1 on, also in wide digits or with its thousands grouped. */
    public int count(String field, String value) {
        String text =
                narrow(Cells.ungrouped(plain(value)))
                        .replaceAll("(?<=\\d)[, ](?=\\d{3}\\b)|\\.0{1,2}$", "");
        int count = text.matches("\\d{1,7}") ? Integer.parseInt(text) : 0;
        if (count < 1 || count > MOST) {
            add(field, FieldFault.NO_COUNT, plain(value));
        }
        return count;
    }

    /** Returns a day as ISO 8601. */
    public String day(String field, String value) {
        Instant end = end(field, narrow(value), ZoneOffset.UTC);
        return end == null ? "" : LocalDate.ofInstant(end, ZoneOffset.UTC).toString();
    }

    /** Returns names that commas of any script separate, each once and in order. */
    public List<String> names(String field, String value) {
        return Stream.of(remark(field, plain(value).replace('\n', ',')).split("[,;，；、]"))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private static String narrow(String value) {
        return Normalizer.normalize(plain(value), Normalizer.Form.NFKC);
    }

    /** Returns if nothing is wrong so far. */
    public void check() throws ServiceException {
        if (!faults().isEmpty()) {
            throw refusal();
        }
    }
}
