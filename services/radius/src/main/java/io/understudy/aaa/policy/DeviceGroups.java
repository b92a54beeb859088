package io.understudy.aaa.policy;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.policy.PolicyTables.DeviceGroupRow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The compiled device groups, which FreeRADIUS calls huntgroups. A request belongs to the first
 * group that has a matching line. Lines with only an address are indexed, since a site may list
 * thousands.
 */
final class DeviceGroups {

    private static final RequestField NAS_ADDRESS = RequestField.named("NAS-IP-Address");

    private final Map<ByteBuffer, Match> byNasAddress = new HashMap<>();

    /** By the length of the prefix, then by its bytes. */
    private final Map<Integer, Map<ByteBuffer, Match>> bySource = new HashMap<>();

    private final List<Match> others = new ArrayList<>();
    private int lines;

    /**
     * A group and whom it admits.
     *
     * @param value what {@code Huntgroup-Name} is at its devices
     */
    record Group(DeviceGroupRow row, String value, Set<String> users, List<RequestFilter> allowed) {
        String rule() {
            return "device group " + row.name();
        }

        boolean admits(String user, RuleRequest request) {
            return !row.restricts()
                    || users.contains(UserTable.key(user))
                    || request.groups().stream().anyMatch(row.groups()::contains)
                    || allowed.stream()
                            .anyMatch(one -> one.problem().isEmpty() && one.test().test(request));
        }
    }

    /** A line of a group, with its position among the lines of all groups. */
    record Match(int position, Group group, RequestFilter line) {
        /** A line that cannot be applied rejects, because it may have selected a restriction. */
        Optional<Ruling> refusal(String user, RuleRequest request) {
            String name = group.row().name();
            if (line.problem().isPresent()) {
                return refused("a rule of " + name + " lets nobody in: " + line.problem().get());
            }
            return group.admits(user, request)
                    ? Optional.empty()
                    : refused("the device group " + name + " does not admit this user");
        }

        private Optional<Ruling> refused(String why) {
            return Optional.of(Ruling.refused(why, group.rule()));
        }
    }

    DeviceGroups(List<DeviceGroupRow> rows, List<String> problems) {
        for (DeviceGroupRow row : rows) {
            Group group =
                    new Group(
                            row,
                            RuleSupport.huntgroupName(row.name()),
                            row.users().stream().map(UserTable::key).collect(Collectors.toSet()),
                            compile(row, row.conditions(), problems));
            compile(row, row.devices(), problems)
                    .forEach(line -> add(new Match(lines++, group, line)));
        }
    }

    private static List<RequestFilter> compile(
            DeviceGroupRow row, List<String> lines, List<String> problems) {
        List<RequestFilter> filters = lines.stream().map(RequestFilter::of).toList();
        filters.stream()
                .flatMap(filter -> filter.problem().stream())
                .forEach(
                        cause ->
                                problems.add(
                                        "a line of the device group %s cannot be used: %s"
                                                .formatted(row.name(), cause)));
        return filters;
    }

    private void add(Match match) {
        RequestFilter line = match.line();
        if (line.nasAddress().isPresent()) {
            byNasAddress.putIfAbsent(ByteBuffer.wrap(line.nasAddress().get().first()), match);
        } else if (line.source().isPresent()) {
            bySource.computeIfAbsent(line.source().get().prefix(), prefix -> new HashMap<>())
                    .putIfAbsent(ByteBuffer.wrap(line.source().get().first()), match);
        } else {
            others.add(match);
        }
    }

    /** Returns the first line that a request matches. */
    Optional<Match> find(RuleRequest request) {
        if (lines == 0) {
            return Optional.empty();
        }
        Match first = null;
        for (byte[] address : NAS_ADDRESS.values().apply(request)) {
            first = earlier(first, byNasAddress.get(ByteBuffer.wrap(address)));
        }
        for (byte[] source : request.source()) {
            for (Map.Entry<Integer, Map<ByteBuffer, Match>> ranges : bySource.entrySet()) {
                ByteBuffer prefix = ByteBuffer.wrap(AddressRange.cut(source, ranges.getKey()));
                first = earlier(first, ranges.getValue().get(prefix));
            }
        }
        for (Match other : others) {
            if (first != null && first.position() < other.position()) {
                break;
            }
            if (other.line().test().test(request)) {
                return Optional.of(other);
            }
        }
        return Optional.ofNullable(first);
    }

    private static Match earlier(Match one, Match other) {
        return one == null || (other != null && other.position() < one.position()) ? other : one;
    }
}
