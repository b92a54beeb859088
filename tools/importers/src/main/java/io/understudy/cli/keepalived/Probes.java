package io.understudy.cli.keepalived;

import io.understudy.core.config.address.IpAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts tracked scripts, processes and interfaces to probes. */
final class Probes {

    /**
     * A service of the kind {@code probe}.
     *
     * @param probe the value of the key {@code probe}
     * @param weight by how much a failure lowers the priority; 0 if it is a fault
     * @param entry the line that tracks it
     */
    record Probe(
            String name,
            Map<String, Object> probe,
            Duration interval,
            Duration delay,
            Duration timeout,
            int weight,
            Statement entry) {}

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Pattern DEV_TCP =
            Pattern.compile("\\s*<\\s*/dev/tcp/([\\w.:-]+)/([1-9][0-9]{0,4})\\s*");

    /** The kernel keeps this much of a process name. */
    private static final int COMM_LENGTH = 15;

    private final Map<String, Statement> definitions = new HashMap<>();
    private final List<String> defaultUser;
    private final Report report;

    Probes(Statement root, List<String> defaultUser, Report report) {
        this.defaultUser = defaultUser;
        this.report = report;
        for (Statement definition : root.find("vrrp_script", "vrrp_track_process")) {
            String key = definition.keyword() + " " + definition.value();
            if (definitions.putIfAbsent(key, definition) != null) {
                throw new ConfigException("duplicate", definition.source(), definition.value());
            }
        }
    }

    List<Probe> of(Unit unit) {
        List<Probe> probes = new ArrayList<>();
        Set<String> tracked = new HashSet<>();
        for (Statement block : unit.blocks()) {
            for (String kind : List.of("track_script", "track_process", "track_interface")) {
                for (Statement entry : block.takeEntries(kind)) {
                    if (tracked.add(kind + " " + entry.keyword())) {
                        convert(kind, entry).ifPresent(probes::add);
                    }
                }
            }
        }
        return probes;
    }

    private Optional<Probe> convert(String kind, Statement entry) {
        if (kind.equals("track_interface")) {
            String carrier = "/sys/class/net/" + entry.keyword() + "/carrier";
            Map<String, Object> probe =
                    command(new Script(List.of("grep", "-qx", "1", carrier)), entry, entry);
            String name = "link-" + entry.keyword();
            return Optional.of(
                    new Probe(
                            name,
                            probe,
                            SECOND,
                            Duration.ZERO,
                            SECOND,
                            weight(entry, entry),
                            entry));
        }
        boolean script = kind.equals("track_script");
        Statement definition =
                definitions.get(
                        (script ? "vrrp_script " : "vrrp_track_process ") + entry.keyword());
        if (definition == null || (script && definition.find("script").isEmpty())) {
            report.add(Reason.UNDEFINED, entry);
            return Optional.empty();
        }
        return script ? Optional.of(script(entry, definition.use())) : process(entry, definition);
    }

    private Probe script(Statement entry, Statement definition) {
        Statement script = definition.take("script").orElseThrow();
        if (script.words().size() > 2) {
            // keepalived, too, ignores arguments outside the quotes.
            report.add(Reason.UNSUPPORTED, script.source(), "script " + script.value() + " ...");
        }
        List<String> user =
                definition
                        .take("user")
                        .map(line -> line.words().subList(1, line.words().size()))
                        .orElse(defaultUser);
        Matcher tcp = DEV_TCP.matcher(script.value());
        Map<String, Object> probe =
                tcp.matches() && !reversed(entry, definition)
                        ? Map.of("tcp", IpAddress.beforePort(tcp.group(1)) + ":" + tcp.group(2))
                        : command(Script.of(script, List.of(), user, report), entry, definition);
        Duration interval = seconds(definition, "interval").orElse(SECOND);
        int fall = definition.take("fall").map(Statement::number).orElse(1);
        return new Probe(
                entry.keyword(),
                probe,
                interval,
                interval.multipliedBy(Math.max(fall, 1) - 1L),
                seconds(definition, "timeout").orElse(interval),
                weight(entry, definition),
                entry);
    }

    private Optional<Probe> process(Statement entry, Statement definition) {
        Optional<Statement> process = definition.find("process").stream().findFirst();
        boolean byNameOnly =
                process.map(line -> line.words().size() == 2).orElse(true)
                        && definition.find("full_command", "param_match", "quorum_max").isEmpty()
                        && definition.find("quorum").stream().allMatch(q -> q.number() == 1);
        if (!byNameOnly) {
            report.add(Reason.TRACKER, entry);
            return Optional.empty();
        }
        definition.use().takeAll("process", "quorum");
        String name = process.map(Statement::value).orElse(definition.value());
        String pattern =
                name.substring(0, Math.min(name.length(), COMM_LENGTH))
                        .replaceAll("[.\\[\\]()*+?{}|^$\\\\]", "\\\\$0");
        Optional<Duration> delay = seconds(definition, "delay");
        return Optional.of(
                new Probe(
                        entry.keyword(),
                        command(new Script(List.of("pgrep", "-x", pattern)), entry, definition),
                        SECOND,
                        seconds(definition, "terminate_delay")
                                .or(() -> delay)
                                .orElse(Duration.ZERO),
                        SECOND,
                        weight(entry, definition),
                        entry));
    }

    private static Map<String, Object> command(
            Script script, Statement entry, Statement definition) {
        return Map.of("command", (reversed(entry, definition) ? script.negated() : script).words());
    }

    private static Optional<Duration> seconds(Statement definition, String keyword) {
        return definition.take(keyword).map(Statement::seconds);
    }

    private static int weight(Statement entry, Statement definition) {
        int defined = definition.take("weight").map(Statement::number).orElse(0);
        return Math.abs(entry.option("weight").map(entry::number).orElse(defined));
    }

    private static boolean reversed(Statement entry, Statement definition) {
        List<String> words = entry.words();
        if (words.contains("noreverse") || words.contains("no_reverse")) {
            return false;
        }
        return words.contains("reverse")
                || definition.find("weight").stream().anyMatch(w -> w.words().contains("reverse"));
    }
}
