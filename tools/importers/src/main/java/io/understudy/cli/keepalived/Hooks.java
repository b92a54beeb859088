package io.understudy.cli.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts notify scripts to hooks. */
record Hooks(List<String> defaultUser, Report report) {

    /** keepalived sets no limit, and nothing waits for these hooks: they get the longest. */
    private static final String LIMIT = "1m";

    /** Returns the value of the key {@code hooks}. */
    Map<String, Object> of(Unit unit) {
        List<Script> started = new ArrayList<>();
        List<Script> stopped = new ArrayList<>();
        for (Statement block : unit.blocks()) {
            block.take("notify_master").ifPresent(line -> started.add(script(line, List.of())));
            onStop(block).ifPresent(line -> stopped.add(script(line, List.of())));
            Optional<Statement> any = block.take("notify");
            any.ifPresent(line -> started.add(script(line, arguments(block, "MASTER"))));
            any.ifPresent(line -> stopped.add(script(line, arguments(block, "BACKUP"))));
        }
        Map<String, Object> hooks = new LinkedHashMap<>();
        put(hooks, "after-start", started);
        put(hooks, "after-stop", stopped);
        return hooks;
    }

    /**
     * One hook runs after every stop. Scripts for the other causes remain unused if they differ.
     */
    private static Optional<Statement> onStop(Statement block) {
        List<Statement> lines =
                Stream.of("notify_backup", "notify_fault", "notify_stop")
                        .flatMap(keyword -> block.find(keyword).stream())
                        .toList();
        lines.stream()
                .filter(line -> line.value().equals(lines.get(0).value()))
                .forEach(Statement::use);
        return lines.stream().findFirst();
    }

    private static List<String> arguments(Statement block, String state) {
        return block.keyword().equals("vrrp_instance")
                ? List.of("INSTANCE", block.value(), state, String.valueOf(Unit.priority(block)))
                : List.of("GROUP", block.value(), state, "0");
    }

    private Script script(Statement line, List<String> arguments) {
        report.add(Reason.HOOK, line);
        List<String> user = line.words().stream().skip(2).toList();
        return Script.of(line, arguments, user.isEmpty() ? defaultUser : user, report);
    }

    private static void put(Map<String, Object> hooks, String moment, List<Script> scripts) {
        if (!scripts.isEmpty()) {
            Map<String, Object> hook = new LinkedHashMap<>();
            hook.put("run", Script.sequence(scripts).absolute());
            hook.put("limit", LIMIT);
            hooks.put(moment, hook);
        }
    }
}
