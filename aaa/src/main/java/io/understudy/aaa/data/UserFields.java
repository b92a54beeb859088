package io.understudy.aaa.data;

import io.understudy.aaa.policy.LoginTimes;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Fields that only users and their groups have: network, times, limits and an end. */
final class UserFields extends FieldReader {

    private static final int MOST_PLACES = 1000;
    private static final Pattern VLAN =
            Pattern.compile("[1-9]\\d{0,2}|[1-3]\\d{3}|40[0-8]\\d|409[0-4]|(?=.*[^\\d]).{1,32}");

    /**
     * @param row of a spreadsheet; 0 for a form
     */
    UserFields(int row) {
        super(row);
    }

    String vlan(String value) {
        return matching("vlan", value, FieldFault.NO_VLAN, text -> VLAN.matcher(text).matches());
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
        if (!value.strip().matches("\\d{1,4}")) {
            add(field, FieldFault.NO_NUMBER, value);
            return null;
        }
        return Integer.valueOf(value.strip());
    }
}
