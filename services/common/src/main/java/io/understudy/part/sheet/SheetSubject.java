package io.understudy.part.sheet;

import java.util.List;
import java.util.Map;

/**
 * What the rows of a spreadsheet describe. It decides what a heading means: {@code Username} is the
 * name of a user, but the SSH login of a device.
 */
public enum SheetSubject {
    USERS(
            Map.of(
                    "name",
                    List.of(
                            "username",
                            "account",
                            "loginname",
                            "name",
                            "devicename",
                            "usernumber"))),
    DEVICES(
            Map.of(
                    "name", List.of("devicename", "name"),
                    "loginname", List.of("loginname", "username", "account"))),
    LICENCES(Map.of("name", List.of("account", "name", "username", "devicename")));

    private final Map<String, List<String>> keys;

    SheetSubject(Map<String, List<String>> keys) {
        this.keys = keys;
    }

    /** Returns the keys of {@code headings.properties} for a field, the best match first. */
    List<String> headingKeys(String field) {
        return keys.getOrDefault(field, List.of(field));
    }
}
