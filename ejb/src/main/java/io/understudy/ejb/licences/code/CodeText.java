package io.understudy.ejb.licences.code;

import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.ByteSource;
import io.understudy.part.sheet.Cells;
import io.understudy.part.sheet.ColumnChoice;
import io.understudy.part.sheet.Headings;
import io.understudy.part.sheet.SheetException;
import io.understudy.part.sheet.SheetReader;
import io.understudy.part.sheet.SheetSubject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Formats authorisation codes, and reads them as people type or save them. */
final class CodeText {

    /** The most codes that one request creates or uses. */
    static final int MAX_CODES = 1000;

    private static final int DIGITS = 20;
    private static final int MAX_QUOTED = 40;
    private static final String COLUMN = "code";
    private static final Pattern SEPARATOR = Pattern.compile("[\\r\\n,;、]");

    /** A Japanese input method turns a hyphen into the prolonged sound mark. */
    private static final Pattern GROUPING = Pattern.compile("[\\s\\p{Z}\\p{Cf}\\p{Pd}−ー]");

    private final Set<String> codes = new LinkedHashSet<>();

    private CodeText() {}

    /** Formats the first 20 hexadecimal digits as a code. */
    static String format(String digits) {
        return digits.substring(0, DIGITS)
                .toUpperCase(Locale.ROOT)
                .replaceAll("(.{4})(?=.)", "$1-");
    }

    /** Returns the codes of a request in their stored form, and refuses a repeated one. */
    static List<String> read(RedemptionRequest request) throws ServiceException {
        CodeText text = new CodeText();
        for (String typed : Objects.requireNonNullElse(request.codes(), List.<String>of())) {
            text.add(Objects.toString(typed, ""));
        }
        if (request.spreadsheet() != null) {
            text.addSpreadsheet(request.spreadsheet(), Objects.toString(request.encoding(), ""));
        }
        return List.copyOf(text.codes);
    }

    private void add(String text) throws ServiceException {
        for (String entry : SEPARATOR.split(Cells.narrow(text), -1)) {
            String digits =
                    GROUPING.matcher(entry.toUpperCase(Locale.ROOT))
                            .replaceAll("")
                            .replace('O', '0')
                            .replaceAll("[IL]", "1");
            if (digits.length() % DIGITS != 0 || !digits.matches("[0-9A-F]*")) {
                String start = entry.substring(0, Math.min(entry.length(), MAX_QUOTED));
                throw LicenceErrors.invalid(
                        "licences-code-malformed", start.strip().replaceAll("\\p{Cntrl}", "?"));
            }
            // Spaces may stand between codes as well as within them.
            for (int from = 0; from < digits.length(); from += DIGITS) {
                String code = format(digits.substring(from, from + DIGITS));
                if (!codes.add(code)) {
                    throw LicenceErrors.invalid("licences-code-twice", code);
                }
                if (codes.size() > MAX_CODES) {
                    throw LicenceErrors.invalid("licences-codes-many", MAX_CODES);
                }
            }
        }
    }

    private void addSpreadsheet(String base64, String encoding) throws ServiceException {
        byte[] file;
        try {
            file = Base64.getDecoder().decode(base64.replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw LicenceErrors.invalid("licences-codes-base64");
        }
        int before = codes.size();
        ByteSource source = () -> new ByteArrayInputStream(file);
        try {
            if (!addColumn(source, encoding, ColumnChoice.parse("", ""))) {
                addColumn(source, encoding, ColumnChoice.parse(COLUMN, "0"));
            }
        } catch (SheetException e) {
            throw e.refusal();
        } catch (IOException e) {
            throw LicenceErrors.invalid("sheet-broken");
        }
        if (codes.size() == before) {
            throw LicenceErrors.invalid("licences-codes-none");
        }
    }

    /** Returns false if no heading names the column. */
    private boolean addColumn(ByteSource file, String encoding, ColumnChoice choice)
            throws IOException, SheetException, ServiceException {
        Headings headings = new Headings(SheetSubject.LICENCES, List.of(COLUMN));
        try (SheetReader reader = SheetReader.open(file, encoding, headings, choice)) {
            if (reader.layout().headingRow().isEmpty()) {
                return false;
            }
            reader.layout().requireMapped(List.of(COLUMN));
            if (!choice.columns().isEmpty() && reader.layout().mapping().columns().size() > 1) {
                // Codes in a further column would be left out unnoticed.
                throw LicenceErrors.invalid("licences-codes-heading");
            }
            for (var row = reader.next(); row.isPresent(); row = reader.next()) {
                if (row.get().overflows()) {
                    throw LicenceErrors.invalid("licences-codes-heading");
                }
                add(row.get().cells().get(COLUMN));
            }
            return true;
        }
    }
}
