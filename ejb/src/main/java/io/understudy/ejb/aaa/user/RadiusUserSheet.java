package io.understudy.ejb.aaa.user;

import io.understudy.ejb.aaa.rule.AccessPolicy;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetSubject;
import io.understudy.part.sheet.YesOrNo;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.SealedSecrets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Maps users to and from spreadsheet rows. An instance serves one pass of one import. */
public final class RadiusUserSheet implements RowStore<RadiusUser> {

    private static final String NO_PASSWORD = "nopassword";
    private static final List<String> COLUMNS =
            List.of(
                    "name",
                    "password",
                    "groups",
                    "ends",
                    "blocked",
                    "vlan",
                    "acl",
                    "times",
                    "places",
                    "note",
                    "host",
                    NO_PASSWORD);
    private static final Pattern GROUP_SEPARATOR =
            Pattern.compile("(?U)\\s*[,;|\\n\u3001\uff0c\uff1b]\\s*");

    static final List<String> EXPORT_COLUMNS =
            COLUMNS.stream().filter(column -> !column.equals("password")).toList();

    private final Optional<SealedSecrets> cipher;
    private final ZoneId zone;

    /** Read once per pass, as the query scans all memberships. */
    private Set<String> existingGroups;

    public RadiusUserSheet(Optional<SealedSecrets> cipher, ZoneId zone) {
        this.cipher = cipher;
        this.zone = zone;
    }

    static List<String> exportRow(RadiusUser user, ZoneId zone) {
        AccessPolicy policy = user.policy();
        return Arrays.asList(
                user.name(),
                String.join(", ", user.groups()),
                user.expiry(zone),
                user.blocked() ? "yes" : "no",
                policy.vlan(),
                policy.acl(),
                policy.times(),
                Objects.toString(policy.maxSessions(), ""),
                user.note(),
                user.host(),
                user.withoutPassword() ? "yes" : "no");
    }

    @Override
    public List<String> fields() {
        return COLUMNS;
    }

    @Override
    public SheetSubject subject() {
        return SheetSubject.USERS;
    }

    @Override
    public Class<RadiusUser> type() {
        return RadiusUser.class;
    }

    @Override
    public String key(String name) {
        return RadiusUser.key(name);
    }

    @Override
    public Map<String, RadiusUser> load(Connection connection, Collection<String> keys)
            throws SQLException {
        return UserBulkReader.byKeys(connection, keys);
    }

    @Override
    public Entry<RadiusUser> read(int row, Map<String, String> cells, RadiusUser former) {
        RadiusFields fields = new RadiusFields(row);
        String name = fields.required("name", cells.get("name"));
        if (name == null) {
            return new Entry<>("", "", null, fields.faults());
        }
        RadiusUser current = former == null ? RadiusUser.empty(name) : former;
        RadiusUser edited =
                new UserEditor(fields, cipher, zone)
                        .apply(current, request(fields, cells, current));
        return new Entry<>(key(name), name, edited, fields.faults());
    }

    /** A column that the sheet does not have keeps its current value. */
    private UserRequest request(
            RadiusFields fields, Map<String, String> cells, RadiusUser current) {
        AccessPolicy policy = current.policy();
        String password = cells.getOrDefault("password", "");
        boolean withoutPassword =
                cells.containsKey(NO_PASSWORD)
                        ? YesOrNo.read(fields, NO_PASSWORD, cells.get(NO_PASSWORD))
                        : current.withoutPassword();
        return new UserRequest(
                current.name(),
                password,
                withoutPassword && password.isBlank(),
                cells.containsKey("groups")
                        ? List.of(GROUP_SEPARATOR.split(cells.get("groups")))
                        : current.groups(),
                cells.containsKey("ends") ? cells.get("ends") : current.expiry(zone),
                cells.containsKey("blocked")
                        ? YesOrNo.read(fields, "blocked", cells.get("blocked"))
                        : current.blocked(),
                cells.getOrDefault("vlan", policy.vlan()),
                cells.getOrDefault("acl", policy.acl()),
                cells.getOrDefault("times", policy.times()),
                cells.containsKey("places")
                        ? fields.maxSessions(cells.get("places"))
                        : policy.maxSessions(),
                cells.getOrDefault("note", current.note()),
                cells.getOrDefault("host", current.host()),
                null);
    }

    @Override
    public Map<String, Object> values(RadiusUser user) {
        AccessPolicy policy = user.policy();
        String expiry = user.expiry(zone);
        Map<String, Object> values = new HashMap<>();
        values.put("name", user.name());
        values.put("groups", user.groups());
        values.put("ends", expiry == null ? null : inZone(expiry));
        values.put("blocked", user.blocked());
        values.put("vlan", policy.vlan());
        values.put("acl", policy.acl());
        values.put("times", policy.times());
        values.put("places", policy.maxSessions());
        values.put("note", user.note());
        values.put("host", user.host());
        values.put(NO_PASSWORD, user.withoutPassword());
        return values;
    }

    private String inZone(String instant) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(Instant.parse(instant).atZone(zone));
    }

    @Override
    public List<String> newGroups(Connection connection, Collection<RadiusUser> users)
            throws SQLException {
        if (existingGroups == null) {
            existingGroups =
                    new HashSet<>(
                            BoundSql.all(
                                    connection,
                                    "SELECT DISTINCT groupname FROM radusergroup"
                                            + " UNION SELECT groupname FROM radgroupcheck"
                                            + " UNION SELECT groupname FROM radgroupreply",
                                    row -> row.getString(1)));
        }
        return users.stream()
                .flatMap(user -> user.groups().stream())
                .distinct()
                .filter(group -> !existingGroups.contains(group))
                .toList();
    }

    @Override
    public boolean isSame(RadiusUser one, RadiusUser other) {
        return one.equivalentTo(other, zone);
    }

    @Override
    public void store(
            Connection connection, Map<String, RadiusUser> former, Map<String, RadiusUser> next)
            throws SQLException {
        new UserBulkWriter(connection, former.values(), RowStore.written(next, (key, user) -> user))
                .write();
    }
}
