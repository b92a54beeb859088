package io.understudy.node.survey;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.address.IpAddress;
import io.understudy.host.packages.Packages;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares two surveys, and gives the command that removes each difference.
 *
 * @param active the node whose files count as right
 * @param address of that node
 */
public record HostDifferences(String active, String address, String standby) {

    private static final int SHOWN = 8;

    /**
     * One difference.
     *
     * @param name of the package, file or account
     * @param serious whether the standby lacks something, so that the application cannot be called
     *     protected
     */
    public record Difference(String name, Phrase fix, boolean serious) {}

    List<Difference> between(HostSurvey onActive, HostSurvey onStandby) {
        List<Difference> all = new ArrayList<>();
        for (String name : differing(onActive.packages(), onStandby.packages())) {
            all.add(
                    new Difference(
                            name,
                            install(
                                    name,
                                    onActive.packages().get(name),
                                    onStandby.packages().get(name)),
                            false));
        }
        for (String path : differing(onActive.files(), onStandby.files())) {
            String command =
                    onActive.files().containsKey(path)
                            ? "rsync -acR --no-implied-dirs "
                                    + ShellWord.of(IpAddress.beforePort(address) + ":" + path)
                                    + " /"
                            : "rm " + ShellWord.of(path);
            String reload = path.contains("/systemd/") ? " && systemctl daemon-reload" : "";
            all.add(new Difference(path, onStandby(command + reload), true));
        }
        for (String account : differing(onActive.accounts(), onStandby.accounts())) {
            String wanted = onActive.accounts().get(account);
            boolean present = onStandby.accounts().containsKey(account);
            all.add(
                    new Difference(
                            account, onStandby(correct(account, wanted, present)), !present));
        }
        return all;
    }

    /** Returns the alarm {@code HOSTS_DIFFER}, if they do. */
    Optional<Fault> alarm(String instance, List<Difference> differences) {
        return fixes(differences)
                .map(
                        commands ->
                                Fault.of(
                                                "HOSTS_DIFFER",
                                                Severity.WARNING,
                                                instance,
                                                active,
                                                standby,
                                                names(differences),
                                                commands)
                                        .inInstance(instance));
    }

    /** Returns the first names of some differences. */
    public static String names(List<Difference> differences) {
        return differences.stream()
                        .limit(SHOWN)
                        .map(Difference::name)
                        .collect(Collectors.joining(", "))
                + (differences.size() > SHOWN ? " (+" + (differences.size() - SHOWN) + ")" : "");
    }

    /** Returns the commands for those. */
    public static Optional<Phrase> fixes(List<Difference> differences) {
        return Phrase.list(differences.stream().limit(SHOWN).map(Difference::fix).toList());
    }

    private Phrase onStandby(String command) {
        return Phrase.of("survey.run", standby, command);
    }

    private String correct(String account, String wanted, boolean present) {
        String kind = account.substring(0, account.indexOf(' '));
        String name = ShellWord.of(account.substring(kind.length() + 1));
        if (wanted == null) {
            return kind + "del " + name;
        }
        if (kind.equals("group")) {
            return "groupadd -f "
                    + name
                    + (present || !wanted.isEmpty()
                            ? " && gpasswd -M " + ShellWord.of(wanted) + " " + name
                            : "");
        }
        String password = "-p \"$(ssh " + address + " getent shadow " + name + " | cut -d: -f2)\" ";
        return (present ? "usermod " : "useradd ") + (wanted.isEmpty() ? "" : password) + name;
    }

    private Phrase install(String name, String onActive, String onStandby) {
        if (onActive == null) {
            return Phrase.of("survey.run", active, Packages.installCommand(name, onStandby));
        }
        Phrase fix = onStandby(Packages.installCommand(name, onActive));
        return onStandby == null ? fix : Phrase.of("or", fix, install(name, null, onStandby));
    }

    private static List<String> differing(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(one.get(key), other.get(key)))
                .sorted()
                .toList();
    }
}
