package io.understudy.node.survey;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.address.IpAddress;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.util.LinkedHashMap;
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
record HostDifferences(String active, String address, String standby) {

    private static final int SHOWN = 8;

    /** Returns the alarm {@code HOSTS_DIFFER}, if they do. */
    Optional<Fault> between(String instance, HostSurvey onActive, HostSurvey onStandby) {
        Map<String, Phrase> fixes = new LinkedHashMap<>();
        for (String name : differing(onActive.packages(), onStandby.packages())) {
            fixes.put(
                    name,
                    install(name, onActive.packages().get(name), onStandby.packages().get(name)));
        }
        for (String path : differing(onActive.files(), onStandby.files())) {
            String command =
                    onActive.files().containsKey(path)
                            ? "rsync -acR --no-implied-dirs "
                                    + ShellWord.of(IpAddress.beforePort(address) + ":" + path)
                                    + " /"
                            : "rm " + ShellWord.of(path);
            String reload = path.contains("/systemd/") ? " && systemctl daemon-reload" : "";
            fixes.put(path, Phrase.of("survey.run", standby, command + reload));
        }
        String names =
                fixes.keySet().stream().limit(SHOWN).collect(Collectors.joining(", "))
                        + (fixes.size() > SHOWN ? " (+" + (fixes.size() - SHOWN) + ")" : "");
        return Phrase.list(fixes.values().stream().limit(SHOWN).toList())
                .map(
                        commands ->
                                Fault.of(
                                                "HOSTS_DIFFER",
                                                Severity.WARNING,
                                                instance,
                                                active,
                                                standby,
                                                names,
                                                commands)
                                        .inInstance(instance));
    }

    private Phrase install(String name, String onActive, String onStandby) {
        if (onActive == null) {
            return Phrase.of("survey.run", active, Packages.installCommand(name, onStandby));
        }
        Phrase fix = Phrase.of("survey.run", standby, Packages.installCommand(name, onActive));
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
