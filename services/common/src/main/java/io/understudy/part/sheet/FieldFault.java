package io.understudy.part.sheet;

import io.understudy.part.view.SheetFault;

/** A field can have these faults. */
public enum FieldFault {
    MISSING("it is required"),
    TOO_LONG("it is too long"),
    NO_TEXT("it has characters that no device can send"),
    NO_DAY("write a date like 2026-12-31"),
    NO_VLAN("write a number from 1 to 4094, or a name of up to 32 characters"),
    NO_TIMES("write times like Wk0800-1800,Sa0900-1200"),
    NO_NUMBER("write a number from 1 to 1000"),
    NO_COUNT("write a number from 1 to 1000000"),
    TOO_EARLY("write a date that is not before the start date"),
    UNKNOWN("write an existing one, or create it first"),
    TOO_MANY("the limit has been reached"),
    NO_PAIRS("write pairs of classes, like A+A, A+B"),
    NO_ADDRESS("write an address like 10.0.8.4, or a range like 10.0.8.0/24"),
    NO_CHOICE("write yes, no or auto"),
    TWICE("it is a duplicate"),
    NOT_OFFERED("write one of the available options"),
    TOO_SHORT("write at least 8 characters"),
    NO_KEY("write a private key in PEM, without a passphrase"),
    OUT_OF_RANGE("write a number in the range that devices accept"),
    NO_NAME("write up to 32 letters, digits, dots and dashes"),
    NO_SAFE_SECRET(
            "write up to 64 letters, digits and symbols, without spaces, quotes, ; ? \\ and |"),
    NO_USER_NAME("write up to 64 letters, digits and . _ - +, without spaces"),
    NO_XMPP_TEXT("chat clients reject this character here: replace it"),
    NO_ADDRESSES("write one to four addresses"),
    NUMBER_FORMAT(
            "Excel has formatted it as a number: format the column as text and enter it again"),
    FORMULA_ERROR("it is a spreadsheet error: correct the formula or enter the value"),
    EXTRA_CELLS("the row has more cells than headings: quote values that contain the separator");

    private final String words;

    FieldFault(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    static FieldFault of(SheetFault fault) {
        return valueOf(fault.code());
    }
}
