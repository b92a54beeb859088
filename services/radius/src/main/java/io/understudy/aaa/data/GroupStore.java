package io.understudy.aaa.data;

import io.understudy.aaa.view.GroupOrder;
import io.understudy.aaa.view.NetworkGroup;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.store.Connections;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Groups of users, and what they have in common. */
public final class GroupStore {

    private static final int MOST = 1000;

    private final Connections connections;

    public GroupStore(Connections connections) {
        this.connections = connections;
    }

    /** Returns all groups, by name. */
    public List<NetworkGroup> list() throws SQLException {
        return connections.read(
                connection -> {
                    Map<String, Long> members = new LinkedHashMap<>();
                    try (PreparedStatement select =
                                    connection.prepareStatement(
                                            "SELECT groupname, count(username) FROM (SELECT"
                                                    + " groupname, username FROM radusergroup UNION"
                                                    + " SELECT groupname, NULL FROM radgroupcheck UNION"
                                                    + " SELECT groupname, NULL FROM radgroupreply) g"
                                                    + " GROUP BY 1 ORDER BY 1 LIMIT "
                                                    + MOST);
                            ResultSet found = select.executeQuery()) {
                        while (found.next()) {
                            members.put(found.getString(1), found.getLong(2));
                        }
                    }
                    Map<String, List<TableRow>> checks =
                            RuleTable.GROUP_CHECKS.of(connection, members.keySet());
                    Map<String, List<TableRow>> replies =
                            RuleTable.GROUP_REPLIES.of(connection, members.keySet());
                    return members.entrySet().stream()
                            .map(
                                    one ->
                                            shown(
                                                    one.getKey(),
                                                    one.getValue(),
                                                    checks.getOrDefault(one.getKey(), List.of()),
                                                    replies.getOrDefault(one.getKey(), List.of())))
                            .toList();
                });
    }

    private static NetworkGroup shown(
            String name, long members, List<TableRow> checks, List<TableRow> replies) {
        CommonRules common = CommonRules.of(checks, replies);
        return new NetworkGroup(
                name,
                members,
                common.vlan(),
                common.acl(),
                common.times(),
                common.places(),
                Stream.concat(checks.stream(), replies.stream())
                        .filter(row -> !CommonRules.has(row))
                        .map(TableRow::shown)
                        .toList());
    }

    /** Says what holds for a group, also for one that nobody is in yet. */
    public void change(String name, GroupOrder order) throws SQLException, ServiceException {
        UserFields reader = new UserFields(0);
        String checked = reader.text("name", name);
        if (checked == null) {
            reader.add("name", FieldFault.MISSING, "");
        }
        CommonRules common =
                new CommonRules(
                        reader.vlan(order.vlan()),
                        reader.text("acl", order.acl()),
                        reader.times(order.times()),
                        reader.places(order.places()));
        if (!reader.faults().isEmpty()) {
            throw reader.refusal();
        }
        connections.change(
                connection -> {
                    replace(connection, RuleTable.GROUP_CHECKS, checked, common.checks());
                    replace(connection, RuleTable.GROUP_REPLIES, checked, common.replies());
                    return true;
                });
    }

    private static void replace(
            Connection connection, RuleTable table, String name, List<TableRow> rows)
            throws SQLException {
        Map<String, List<TableRow>> former = table.of(connection, List.of(name));
        List<TableRow> next = new ArrayList<>(rows);
        former.getOrDefault(name, List.of()).stream()
                .filter(row -> !CommonRules.has(row))
                .forEach(next::add);
        table.replace(connection, former, Map.of(name, next));
    }
}
