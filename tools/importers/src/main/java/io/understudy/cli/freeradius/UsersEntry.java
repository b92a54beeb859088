package io.understudy.cli.freeradius;

import io.understudy.cli.Console;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of a {@code users} file.
 *
 * @param position its number in the file, from 1
 */
record UsersEntry(
        int position,
        String source,
        String name,
        List<SourceRule> checks,
        List<SourceRule> replies) {

    private static final Pattern ITEM =
            Pattern.compile("([\\w./-]+?(?::\\d+)?)\\s*([:+^<>!=-]=|[=!][~*]|[=<>])");

    /** Parses a file: a name and check items start an entry, and indented reply items follow. */
    static List<UsersEntry> parse(Console console, Path file) {
        List<UsersEntry> entries = new ArrayList<>();
        ConfigFiles.forEachLine(
                console,
                file,
                line -> {
                    if (!line.isIndented()) {
                        entries.add(
                                new UsersEntry(
                                        entries.size() + 1,
                                        line.source(),
                                        line.value(),
                                        items(line),
                                        new ArrayList<>()));
                        return;
                    }
                    if (entries.isEmpty()) {
                        throw line.expected("USER");
                    }
                    entries.get(entries.size() - 1).replies().addAll(items(line));
                });
        return entries;
    }

    private static List<SourceRule> items(ConfigLine line) {
        List<SourceRule> items = new ArrayList<>(1);
        while (line.hasMore()) {
            Matcher item =
                    line.take(ITEM).orElseThrow(() -> line.expected("ATTRIBUTE OPERATOR VALUE"));
            SourceRule.Syntax syntax =
                    line.isAt("`") ? SourceRule.Syntax.PROGRAM : SourceRule.Syntax.FILE;
            items.add(
                    new SourceRule(
                            line.source(),
                            item.group(1).intern(),
                            item.group(2).intern(),
                            rowValue(line),
                            syntax));
            if (line.hasMore() && !line.skip(",")) {
                throw line.expected(",");
            }
        }
        return items;
    }

    /** Reads a value, and writes it so that it means the same in a table. */
    private static String rowValue(ConfigLine line) {
        boolean expands = line.isAt("\"");
        boolean backquoted = line.isAt("`");
        String value = line.value();
        // A table expands only what is in backquotes, and removes one pair of other quotes.
        if (expands && value.contains("%{")) {
            return "`" + value + "`";
        }
        return !backquoted && value.matches("(?s)([\"'`]).*\\1") ? "'" + value + "'" : value;
    }

    boolean isDefault() {
        return name.equals("DEFAULT");
    }

    boolean fallsThrough() {
        return replies.stream()
                .filter(item -> item.is(SourceRule.FALL_THROUGH))
                .limit(1)
                .anyMatch(item -> item.value().matches("(?i)yes|1"));
    }

    /** Returns whether it matches every request, and no later entry applies. */
    boolean endsSearch() {
        return checks.stream().allMatch(SourceRule::assigns) && !fallsThrough();
    }
}
