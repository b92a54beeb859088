package io.understudy.aaa.view;

import java.util.List;

/**
 * The rules of a device group, user or group that a login reached. The login log stores it as JSON.
 *
 * @param kind {@code DEVICE_GROUP}, {@code USER} or {@code GROUP}
 * @param matched false if a check failed, or the device group does not admit the user
 */
public record RuleStep(String kind, String name, boolean matched, List<RuleRow> rows) {

    public static final String DEVICE_GROUP = "DEVICE_GROUP";
    public static final String USER = "USER";
    public static final String GROUP = "GROUP";

    /**
     * A check or reply attribute, with a secret value masked.
     *
     * @param rule the row, such as {@code radcheck 4}
     * @param actual for a failed check, what the request has (empty for nothing); otherwise null
     */
    public record RuleRow(String rule, boolean reply, String text, String actual) {}
}
