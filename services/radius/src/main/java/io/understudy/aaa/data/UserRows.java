package io.understudy.aaa.data;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.aaa.policy.RuleDates;
import io.understudy.aaa.view.NetworkUser;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All rows of one user, as the tables have them: so an import can put them back. */
record UserRows(
        @JsonProperty("name") String name,
        @JsonProperty("checks") List<TableRow> checks,
        @JsonProperty("replies") List<TableRow> replies,
        @JsonProperty("groups") List<String> groups,
        @JsonProperty("note") String note,
        @JsonProperty("host") String host) {

    private static final String END = "Expiration";
    private static final String ENTRANCE = "Auth-Type";
    private static final String OPEN = "Accept";
    private static final String CLOSED = "Reject";

    static UserRows none(String name) {
        return new UserRows(name, List.of(), List.of(), List.of(), null, null);
    }

    /**
     * The part of a user that a person can change; null stands for none.
     *
     * @param password a new one as it is stored; empty: those that are there
     */
    record Wanted(
            Optional<TableRow> password,
            boolean withoutPassword,
            List<String> groups,
            Instant ends,
            boolean blocked,
            CommonRules common,
            String note,
            String host) {}

    boolean isPassword() {
        return checks.stream().anyMatch(TableRow::isPassword);
    }

    private boolean hasEntrance(String value) {
        return checks.stream()
                .anyMatch(row -> row.is(ENTRANCE) && row.value().equalsIgnoreCase(value));
    }

    private static boolean isEntrance(TableRow row) {
        return row.is(ENTRANCE)
                && (row.value().equalsIgnoreCase(OPEN) || row.value().equalsIgnoreCase(CLOSED));
    }

    /** Returns the rows as they should be; rules that only other tools change stay. */
    UserRows with(Wanted wanted, ZoneId zone) {
        List<TableRow> check = new ArrayList<>();
        wanted.password().ifPresent(check::add);
        checks.stream()
                .filter(row -> wanted.password().isEmpty() && row.isPassword())
                .forEach(check::add);
        if (wanted.withoutPassword()) {
            check.add(TableRow.set(ENTRANCE, OPEN));
        }
        if (wanted.blocked()) {
            check.add(TableRow.set(ENTRANCE, CLOSED));
        }
        if (wanted.ends() != null) {
            check.add(TableRow.set(END, RuleDates.write(wanted.ends(), zone)));
        }
        check.addAll(wanted.common().checks());
        checks.stream().filter(UserRows::isOther).forEach(check::add);
        List<TableRow> reply = new ArrayList<>(wanted.common().replies());
        replies.stream().filter(row -> !CommonRules.has(row)).forEach(reply::add);
        return new UserRows(name, check, reply, wanted.groups(), wanted.note(), wanted.host());
    }

    private static boolean isOther(TableRow row) {
        return !row.isPassword() && !isEntrance(row) && !row.is(END) && !CommonRules.has(row);
    }

    /** Returns whether both say the same, in whatever order and spelling of dates. */
    boolean isSame(UserRows other, ZoneId zone) {
        return shown(zone).equals(other.shown(zone)) && passwords().equals(other.passwords());
    }

    private List<TableRow> passwords() {
        return checks.stream().filter(TableRow::isPassword).toList();
    }

    NetworkUser shown(ZoneId zone) {
        CommonRules common = CommonRules.of(checks, replies);
        Stream<TableRow> others =
                Stream.concat(
                        checks.stream().filter(UserRows::isOther),
                        replies.stream().filter(row -> !CommonRules.has(row)));
        return new NetworkUser(
                name,
                isPassword(),
                hasEntrance(OPEN),
                groups,
                end(zone),
                hasEntrance(CLOSED),
                common.vlan(),
                common.acl(),
                common.times(),
                common.places(),
                note,
                host,
                others.map(TableRow::shown).sorted().toList());
    }

    /** A date that cannot be read refuses the user; so it is shown as it is. */
    private String end(ZoneId zone) {
        String text = CommonRules.value(checks, END);
        try {
            return text == null ? null : RuleDates.read(text, zone).toString();
        } catch (DateTimeException e) {
            return text;
        }
    }
}
