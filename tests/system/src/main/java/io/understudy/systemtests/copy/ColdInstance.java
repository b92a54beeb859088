package io.understudy.systemtests.copy;

import io.understudy.systemtests.Layout;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Cold databases of an instance, as a group file has them.
 *
 * @param instance its name
 * @param engines where they are
 * @param users each database's user
 * @param choices what is written for a database beyond the usual, like {@code transfer: false}
 * @param copies the keys of {@code copies}, like {@code schedule: "03:00", keep: 2}
 */
public record ColdInstance(
        String instance,
        EnginePair engines,
        Map<String, String> users,
        Map<String, String> choices,
        String copies) {

    /** Databases of the reference, with no choices of their own. */
    public static ColdInstance of(
            String instance,
            EnginePair engines,
            Collection<ReferenceDatabase> databases,
            String copies) {
        Map<String, String> users =
                databases.stream()
                        .collect(
                                Collectors.toMap(ReferenceDatabase::name, ReferenceDatabase::user));
        return new ColdInstance(instance, engines, users, Map.of(), copies);
    }

    /** Returns the same with these choices. */
    public ColdInstance with(Map<String, String> otherChoices) {
        return new ColdInstance(instance, engines, users, otherChoices, copies);
    }

    /**
     * Returns a group file with cold databases.
     *
     * @param usual one whose only instance ends with its databases
     * @param instances that instance first; others are made
     */
    static String group(String usual, List<ColdInstance> instances) {
        StringBuilder group = new StringBuilder(usual);
        for (ColdInstance one : instances) {
            if (!one.instance().equals(Layout.INSTANCE)) {
                group.append(
                        """
                          - name: %s
                            home: alpha
                            databases:
                        """
                                .formatted(one.instance()));
            }
            group.append(one.lines());
        }
        return group.toString();
    }

    private String lines() {
        StringBuilder lines = new StringBuilder();
        new TreeMap<>(users)
                .forEach(
                        (database, user) -> {
                            String choice = choices.getOrDefault(database, "");
                            lines.append(
                                    "      - { name: %s, engine: %s, protection: cold, host: %s,"
                                                    .formatted(
                                                            database,
                                                            engines.kind().word(),
                                                            EngineHost.NAME)
                                            + " port: %d, user: %s, password-file: \"%s\"%s }%n"
                                                    .formatted(
                                                            engines.port(),
                                                            user,
                                                            engines.passwordFile(user),
                                                            choice.isEmpty() ? "" : ", " + choice));
                        });
        return lines + "    copies: { " + copies + " }\n";
    }
}
