package io.understudy.aaa.data;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.MacAddress;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * Of whom a search is: a hardware address in any spelling, a device by address or name, or a user
 * with or without domain.
 *
 * @param condition on radpostauth, with one parameter
 */
record Subject(Kind kind, String text, String condition) {

    /** The kinds, under names that the page has words for. */
    enum Kind {
        STATION,
        DEVICE,
        USER,
        NOBODY
    }

    static Subject everybody() {
        return new Subject(Kind.NOBODY, "", "? = ''");
    }

    /** Returns the one kind that the text can only be, else a user. */
    static Subject of(String text) {
        String name = text.strip();
        if (name.isEmpty()) {
            return everybody();
        }
        if (MacAddress.read(name).isPresent()) {
            return new Subject(
                    Kind.STATION,
                    MacAddress.read(name).get().digits(),
                    "understudy_station(callingstationid) = ?");
        }
        if (AddressRange.address(name).length > 0) {
            return new Subject(Kind.DEVICE, name, "nasipaddress = ?::inet");
        }
        return user(name);
    }

    /** Returns the user of that name, even if it looks like a MAC address. */
    static Subject user(String name) {
        return new Subject(Kind.USER, name, "understudy_person(username) = understudy_person(?)");
    }

    /** Returns the device of that name. */
    Subject asDevice() {
        return new Subject(Kind.DEVICE, text, "lower(nasname) = lower(?)");
    }

    int bind(PreparedStatement statement, int at) throws SQLException {
        statement.setString(at, text);
        return at + 1;
    }
}
