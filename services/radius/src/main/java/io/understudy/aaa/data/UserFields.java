package io.understudy.aaa.data;

import io.understudy.aaa.policy.LoginTimes;
import io.understudy.part.sheet.Cells;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** Fields that only users and their groups have: network, times, limits and an end. */
final class UserFields extends FieldReader {

    private static final int MOST_PLACES = 1000;

    /**
     * @param row of a spreadsheet; 0 for a form
     */
    UserFields(int row) {
        super(row);
    }

    String vlan(String value) {
        String text = text("vlan", value);
        if (text == null) {
            return null;
        }
        Optional<String> vlan = Vlans.parse(text);
        if (vlan.isEmpty()) {
            add("vlan", FieldFault.NO_VLAN, text);
        }
        return vlan.orElse(text);
    }

    String times(String value) {
        return matching(
                "times",
                value,
                FieldFault.NO_TIMES,
                text -> {
                    try {
                        return !LoginTimes.read(text).minutes().isEmpty();
                    } catch (IllegalArgumentException e) {
                        return false;
                    }
                });
    }

    private String matching(String field, String value, FieldFault fault, Predicate<String> fits) {
        String text = text(field, value);
        if (text != null && !fits.test(text)) {
            add(field, fault, text);
        }
        return text;
    }

    Integer places(Integer value) {
        if (value != null && (value < 1 || value > MOST_PLACES)) {
            add("places", FieldFault.NO_NUMBER, value.toString());
        }
        return value;
    }

    Integer number(String field, String value) {
        if (value == null || value.isBlank()) {
            return null;
        }
        OptionalInt number = Cells.wholeNumber(value);
        if (number.isEmpty()) {
            add(field, FieldFault.NO_NUMBER, value);
            return null;
        }
        return number.getAsInt();
    }
}
