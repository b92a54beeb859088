package io.understudy.cli.keepalived;

import io.understudy.cli.Console;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.Wrapping;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists every statement that was left out or works differently, grouped by reason. */
final class Report {

    private static final int WIDTH = 78;

    private final List<String> configIds;
    private final Map<Reason, Set<String>> entries = new EnumMap<>(Reason.class);

    Report(List<String> configIds) {
        this.configIds = configIds;
    }

    /**
     * @param subject a keyword, name or address; never a whole line, which may hold a password
     */
    void add(Reason reason, String source, String subject) {
        entries.computeIfAbsent(reason, key -> new LinkedHashSet<>())
                .add(Columns.printable(source + "  " + subject));
    }

    void add(Reason reason, Statement statement) {
        boolean named = !statement.children().isEmpty() && statement.words().size() > 1;
        add(
                reason,
                statement.source(),
                String.join(" ", statement.words().subList(0, named ? 2 : 1)));
    }

    /** Reports a conditional line if its ID belongs to neither node. */
    void condition(String source, String id) {
        if (!configIds.contains(id)) {
            add(Reason.CONDITION, source, "@" + id);
        }
    }

    List<String> lines(Console console) {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        entries.forEach(
                (reason, found) -> {
                    List<String> lines =
                            sections.computeIfAbsent(reason.headingKey(), k -> new ArrayList<>());
                    Wrapping.wrap(console.messages().text(reason.textKey()), WIDTH)
                            .forEach(line -> lines.add("  " + line));
                    found.forEach(entry -> lines.add("    " + entry));
                });
        List<String> all = new ArrayList<>();
        sections.forEach(
                (heading, lines) -> {
                    all.add(console.messages().text(heading));
                    all.addAll(lines);
                });
        return all;
    }
}
