package io.understudy.aaa.tacacs;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.policy.CommandRule;
import io.understudy.aaa.policy.Ruling;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rights of a user on devices. They are read from the attributes by which RADIUS says the same,
 * so that a user has the same level whichever protocol a device speaks.
 *
 * @param level 0 to 15; empty for one who does not administer devices
 * @param told further settings of the shell, like {@code idletime=10}
 * @param commands the first that fits counts; without any the level alone does
 */
record ShellRights(Optional<Integer> level, List<String> told, List<CommandRule> commands) {

    private static final Pattern SHELL = Pattern.compile("shell:([\\w-]+)([=*])(.*)");
    private static final int HIGHEST = 15;

    static ShellRights of(Ruling ruling) {
        Optional<Integer> level = Optional.empty();
        List<String> told = new ArrayList<>();
        for (Attribute one : ruling.told()) {
            Matcher pair = SHELL.matcher(isNamed(one, "Cisco-AVPair") ? one.text() : "");
            if (pair.matches() && !pair.group(1).equals("priv-lvl")) {
                told.add(pair.group(1) + pair.group(2) + pair.group(3));
            }
            Optional<Integer> stated = pair.matches() ? ofPair(pair) : ofNumber(one);
            level = level.or(() -> stated);
        }
        return new ShellRights(level, List.copyOf(told), ruling.commands());
    }

    private static Optional<Integer> ofPair(Matcher pair) {
        return pair.group(1).equals("priv-lvl") && pair.group(3).matches("\\d|1[0-5]")
                ? Optional.of(Integer.valueOf(pair.group(3)))
                : Optional.empty();
    }

    private static Optional<Integer> ofNumber(Attribute one) {
        if (one.value().length != 4) {
            return Optional.empty();
        }
        int number = ByteBuffer.wrap(one.value()).getInt();
        if (isNamed(one, "Service-Type")) {
            return number == 6
                    ? Optional.of(HIGHEST)
                    : Optional.of(1).filter(lowest -> number == 7);
        }
        boolean isLevel =
                isNamed(one, "HP-Privilege-Level")
                        || isNamed(one, "H3C-Exec-Privilege")
                        || isNamed(one, "Huawei-Exec-Privilege");
        return isLevel && number >= 0 && number <= HIGHEST ? Optional.of(number) : Optional.empty();
    }

    private static boolean isNamed(Attribute one, String name) {
        Dictionary.Entry entry = Dictionary.named(name).orElseThrow();
        return entry.vendor() == one.vendor() && entry.type() == one.type();
    }

    /** Returns the row that speaks of a command; empty if none does. */
    Optional<CommandRule> ruleOf(String command) {
        return commands.stream().filter(rule -> rule.isOf(command)).findFirst();
    }
}
