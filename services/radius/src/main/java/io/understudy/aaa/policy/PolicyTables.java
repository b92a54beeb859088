package io.understudy.aaa.policy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;

/**
 * The rows from which a policy is made, under the names that FreeRADIUS gives its tables and
 * columns.
 *
 * @param nas devices that may ask
 * @param radcheck what must hold for a user, the password among it
 * @param radreply what a user's device is told
 * @param radusergroup who is in which group
 * @param radgroupcheck what must hold for a group to count
 * @param radgroupreply what the device of a group's user is told
 * @param deviceGroups in their order; left out of JSON if empty, for earlier releases
 * @param usedRealms with which local users had logged in before 1.2; likewise
 */
public record PolicyTables(
        @JsonProperty("nas") List<DeviceRow> nas,
        @JsonProperty("radcheck") List<AttributeRow> radcheck,
        @JsonProperty("radreply") List<AttributeRow> radreply,
        @JsonProperty("radusergroup") List<MemberRow> radusergroup,
        @JsonProperty("radgroupcheck") List<AttributeRow> radgroupcheck,
        @JsonProperty("radgroupreply") List<AttributeRow> radgroupreply,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonProperty("devicegroups")
                List<DeviceGroupRow> deviceGroups,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonProperty("usedrealms")
                List<String> usedRealms) {

    public PolicyTables {
        nas = orNone(nas);
        radcheck = orNone(radcheck);
        radreply = orNone(radreply);
        radusergroup = orNone(radusergroup);
        radgroupcheck = orNone(radgroupcheck);
        radgroupreply = orNone(radgroupreply);
        deviceGroups = orNone(deviceGroups);
        usedRealms = orNone(usedRealms);
    }

    /** Creates tables without device groups. */
    public PolicyTables(
            List<DeviceRow> nas,
            List<AttributeRow> radcheck,
            List<AttributeRow> radreply,
            List<MemberRow> radusergroup,
            List<AttributeRow> radgroupcheck,
            List<AttributeRow> radgroupreply) {
        this(nas, radcheck, radreply, radusergroup, radgroupcheck, radgroupreply, null, null);
    }

    private static <T> List<T> orNone(List<T> rows) {
        return rows == null ? List.of() : List.copyOf(rows);
    }

    /**
     * A device, or a network of devices with one secret.
     *
     * @param nasname its address, or a range like {@code 10.0.0.0/24}
     * @param shortname what people call it
     * @param messageAuthenticator whether its logins must carry that attribute: {@code yes}, {@code
     *     no}, or {@code auto} for as soon as one did
     * @param changePort where it takes orders on its sessions; null for the usual port
     */
    public record DeviceRow(
            @JsonProperty("id") int id,
            @JsonProperty("nasname") String nasname,
            @JsonProperty("shortname") String shortname,
            @JsonProperty("secret") String secret,
            @JsonProperty("messageauthenticator") String messageAuthenticator,
            @JsonProperty("changeport") Integer changePort) {

        public DeviceRow(int id, String nasname, String shortname, String secret, String demand) {
            this(id, nasname, shortname, secret, demand, null);
        }
    }

    /**
     * A device group. If it lists users, groups or conditions, a login must match one of them.
     *
     * @param devices each an address, a range, or a {@link ConditionLine}
     * @param conditions each a {@link ConditionLine}
     * @param totp {@link #REQUIRED}, {@link #EXEMPT}, or null to leave it to users and groups
     */
    public record DeviceGroupRow(
            @JsonProperty("name") String name,
            @JsonProperty("devices") List<String> devices,
            @JsonProperty("users") List<String> users,
            @JsonProperty("groups") List<String> groups,
            @JsonProperty("conditions") List<String> conditions,
            @JsonInclude(JsonInclude.Include.NON_NULL) @JsonProperty("totp") String totp) {
        public static final String REQUIRED = "required";
        public static final String EXEMPT = "exempt";

        public DeviceGroupRow(
                String name,
                List<String> devices,
                List<String> users,
                List<String> groups,
                List<String> conditions) {
            this(name, devices, users, groups, conditions, null);
        }

        public DeviceGroupRow {
            if (totp != null && !totp.equals(REQUIRED) && !totp.equals(EXEMPT)) {
                throw new IllegalArgumentException(
                        "totp of the device group " + name + " takes required or exempt");
            }
            Objects.requireNonNull(name, "a device group needs a name");
            devices = orNone(devices);
            users = orNone(users);
            groups = orNone(groups);
            conditions = orNone(conditions);
        }

        /** Returns whether it admits only some logins. */
        public boolean restricts() {
            return !users.isEmpty() || !groups.isEmpty() || !conditions.isEmpty();
        }
    }

    /**
     * An attribute that is checked or told.
     *
     * @param name of the user or group
     */
    public record AttributeRow(
            @JsonProperty("id") int id,
            @JsonAlias({"username", "groupname"}) @JsonProperty("name") String name,
            @JsonProperty("attribute") String attribute,
            @JsonProperty("op") String op,
            @JsonProperty("value") String value) {}

    /**
     * A user's place in a group.
     *
     * @param priority the lower, the earlier the group counts
     */
    public record MemberRow(
            @JsonProperty("username") String username,
            @JsonProperty("groupname") String groupname,
            @JsonProperty("priority") int priority) {}
}
