package io.understudy.devices.inventory;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.LoginTimers;
import io.understudy.devices.intent.TrapIntent;
import io.understudy.devices.view.DeviceGroup;
import io.understudy.devices.view.KeySettings;
import io.understudy.devices.view.LoginSettings;
import io.understudy.devices.view.TrapSettings;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a group, with its secrets.
 *
 * @param key for all of its devices that have none of their own
 * @param traps null if nothing is said about traps
 * @param logins null if nothing is said about logins
 */
public record GroupSettings(KeySettings key, TrapSettings traps, LoginSettings logins) {

    /** A group that says nothing. */
    static final GroupSettings NONE = new GroupSettings(KeySettings.NONE, null, null);

    private static final String SCHEME = "understudy";

    /** Returns what somebody wants a group to be, and adds what is wrong with it. */
    static GroupSettings read(DeviceGroup wanted, GroupSettings former, FieldReader reader) {
        GroupSettings next =
                new GroupSettings(
                        DeviceKeys.read(wanted.key(), former.key(), reader),
                        read(wanted.traps(), former.traps(), reader),
                        read(wanted.logins(), former.logins()));
        if (reader.faults().isEmpty()) {
            reader.faults().addAll(next.intent().faults());
        }
        return next;
    }

    private static TrapSettings read(TrapSettings wanted, TrapSettings former, FieldReader reader) {
        if (wanted == null) {
            return null;
        }
        String version = usual(wanted.version(), TrapIntent.TrapVersion.V2C.name());
        if (!version.equals("V2C") && !version.equals("V3")) {
            reader.add("version", FieldFault.NOT_OFFERED, version);
        }
        return new TrapSettings(
                stripped(wanted.managers()),
                usual(wanted.port(), TrapIntent.USUAL_PORT),
                version,
                usual(
                        DeviceKeys.kept(
                                wanted.community(), former == null ? "" : former.community()),
                        ""));
    }

    private static LoginSettings read(LoginSettings wanted, LoginSettings former) {
        if (wanted == null) {
            return null;
        }
        LoginTimers usual = LoginTimers.USUAL;
        return new LoginSettings(
                stripped(wanted.servers()),
                usual(wanted.loginPort(), LoginIntent.USUAL_LOGIN_PORT),
                usual(wanted.accountingPort(), LoginIntent.USUAL_ACCOUNTING_PORT),
                usual(DeviceKeys.kept(wanted.secret(), former == null ? "" : former.secret()), ""),
                usual(wanted.scheme(), SCHEME),
                usual(wanted.answerSeconds(), usual.answerSeconds()),
                usual(wanted.tries(), usual.tries()),
                usual(wanted.quietMinutes(), usual.quietMinutes()));
    }

    private static List<String> stripped(List<String> values) {
        return values == null
                ? List.of()
                : values.stream().map(String::strip).filter(value -> !value.isEmpty()).toList();
    }

    private static <T> T usual(T value, T usual) {
        return value == null || value.equals("") ? usual : value;
    }

    /** Returns what the group's devices are to have. */
    public DeviceIntent intent() {
        return new DeviceIntent(
                Optional.ofNullable(traps)
                        .map(
                                one ->
                                        new TrapIntent(
                                                one.managers(),
                                                one.port(),
                                                TrapIntent.TrapVersion.valueOf(one.version()),
                                                new HiddenWord(one.community()))),
                Optional.ofNullable(logins)
                        .map(
                                one ->
                                        new LoginIntent(
                                                one.servers(),
                                                one.loginPort(),
                                                one.accountingPort(),
                                                new HiddenWord(one.secret()),
                                                one.scheme(),
                                                new LoginTimers(
                                                        one.answerSeconds(),
                                                        one.tries(),
                                                        one.quietMinutes()))));
    }

    /** Returns whether its devices can be held against anything. */
    public boolean saysSomething() {
        return traps != null || logins != null;
    }

    /** Returns the group as people see it, without secrets. */
    DeviceGroup shown(String name, String note, int devices) {
        return new DeviceGroup(
                name,
                note,
                devices,
                DeviceKeys.shown(key),
                traps == null
                        ? null
                        : new TrapSettings(
                                traps.managers(),
                                traps.port(),
                                traps.version(),
                                DeviceKeys.shown(traps.community())),
                logins == null
                        ? null
                        : new LoginSettings(
                                logins.servers(),
                                logins.loginPort(),
                                logins.accountingPort(),
                                DeviceKeys.shown(logins.secret()),
                                logins.scheme(),
                                logins.answerSeconds(),
                                logins.tries(),
                                logins.quietMinutes()));
    }
}
