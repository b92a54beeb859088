package io.understudy.node.service;

import io.understudy.host.process.ControlGroup;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A unit as systemd told of it at one moment.
 *
 * @param name with its suffix
 * @param properties as {@code systemctl show} names them
 */
public record SystemdUnit(String name, Map<String, String> properties) {

    /**
     * The properties asked of a unit, all in one call; an older systemd leaves out what it lacks.
     */
    static final String PROPERTIES =
            "LoadState,ActiveState,SubState,UnitFileState,Result,NRestarts,MainPID,ControlGroup,"
                    + "Slice,Restart,DropInPaths,TriggeredBy,"
                    + "ConsistsOf,Wants,Type,WatchdogUSec,Job,RestartForceExitStatus,RuntimeMaxUSec,"
                    + "Id,FragmentPath,ExecStart,User,Group,DynamicUser,RootDirectory,RootImage,"
                    + "StateDirectory,ConfigurationDirectory,EnvironmentFiles,ReadWritePaths,"
                    + "CacheDirectory,WorkingDirectory,Environment,BindPaths,TimeoutStartUSec,TimeoutStopUSec,"
                    + "InvocationID,Triggers,Accept,BindsTo,PartOf";

    /** The longest wait for a unit that sets no limit, or a longer one. */
    private static final Duration LONGEST_LIMIT = Duration.ofHours(1);

    /** One term of a time span, as in {@code 1min 30s}. */
    private static final Pattern SPAN = Pattern.compile("([0-9.]+)(us|ms|s|min)");

    private static final Map<String, Double> MILLIS =
            Map.of("us", 0.001, "ms", 1.0, "s", 1_000.0, "min", 60_000.0);

    /** A unit that reads its settings again serves meanwhile. */
    private static final Set<String> SERVING = Set.of("active", "reloading", "refreshing");

    private static final Set<String> OVER = Set.of("inactive", "failed");

    public String get(String property) {
        return properties.getOrDefault(property, "");
    }

    public List<String> list(String property) {
        return Stream.of(get(property).split(" ")).filter(word -> !word.isEmpty()).toList();
    }

    public boolean serves() {
        return SERVING.contains(get("ActiveState"));
    }

    boolean isOver() {
        return OVER.contains(get("ActiveState"));
    }

    /** Active for systemd because its command went well, not because anything runs. */
    boolean hasExited() {
        return serves() && get("SubState").equals("exited");
    }

    /** Returns whether systemd ends it when it stops reporting, as it does while frozen. */
    boolean hasWatchdog() {
        return !Set.of("", "0", "infinity").contains(get("WatchdogUSec"));
    }

    /** Returns the sockets, timers and paths for which systemd starts it. */
    List<String> triggers() {
        return list("TriggeredBy");
    }

    /** Returns whether systemd starts it again when its processes have ended. */
    boolean restarts() {
        String restart = get("Restart");
        return !restart.isEmpty() && !restart.equals("no");
    }

    /**
     * Returns whether it exits by design and is then started again. The second test finds the
     * runtime setting.
     */
    boolean isWorker() {
        return Set.of("always", "on-success").contains(get("Restart"))
                || list("RestartForceExitStatus").contains("0");
    }

    boolean hasRuntimeLimit() {
        return !Set.of("", "infinity").contains(get("RuntimeMaxUSec"));
    }

    /** Returns whether it runs now or starts at boot. */
    public boolean isWanted() {
        return serves() || get("UnitFileState").startsWith("enabled");
    }

    /** Returns how long systemd lets it start. */
    public Duration startLimit() {
        return limit("TimeoutStartUSec");
    }

    /** Returns how long systemd lets it stop. */
    public Duration stopLimit() {
        return limit("TimeoutStopUSec");
    }

    private Duration limit(String property) {
        double millis = 0;
        for (String term : list(property)) {
            Matcher span = SPAN.matcher(term);
            if (!span.matches()) {
                return LONGEST_LIMIT;
            }
            millis += Double.parseDouble(span.group(1)) * MILLIS.get(span.group(2));
        }
        return Duration.ofMillis((long) millis);
    }

    /** Returns the service that this timer, socket or path unit starts; it may be a template. */
    public String triggered() {
        String stem = name.substring(0, name.lastIndexOf('.'));
        return get("Accept").equals("yes")
                ? stem + "@.service"
                : list("Triggers").stream().findFirst().orElse(stem + ".service");
    }

    /** Returns the services with a process that a unit such as Debian's postfix only groups. */
    public List<String> parts() {
        return get("Type").equals("oneshot") ? services("ConsistsOf") : List.of();
    }

    /** Returns the programs of its start commands, unless it has a root directory of its own. */
    public List<String> programs() {
        return Stream.of(get("ExecStart").split("\\{ | ; "))
                .filter(
                        word ->
                                word.startsWith("path=/")
                                        && (get("RootDirectory") + get("RootImage")).isEmpty())
                .map(word -> word.substring("path=".length()))
                .toList();
    }

    /** Returns its start commands with their arguments, among other details. */
    public String commandLines() {
        return get("ExecStart").replace("argv[]=", "");
    }

    public ControlGroup controlGroup() {
        return new ControlGroup(ServiceBodies.mount().resolve(group().substring(1)));
    }

    /** Says why it cannot be a service of an instance: cause, next step. */
    public Optional<Phrase> unfit() {
        String load = get("LoadState");
        if (load.equals("not-found")) {
            return Optional.of(Phrase.of("no-unit", name));
        }
        if (!load.equals("loaded")) {
            return Optional.of(Phrase.of("unit-not-loaded", name, load));
        }

        return parts().isEmpty() ? Optional.empty() : Optional.of(hollow());
    }

    /** Says that it has no process of its own and what to take instead. */
    Phrase hollow() {
        List<String> parts = services("ConsistsOf");
        parts = parts.isEmpty() ? services("Wants") : parts;
        return parts.stream()
                .map(Phrase::plain)
                .reduce((one, next) -> Phrase.of("or", one, next))
                .map(instead -> Phrase.of("hollow-unit-of", name, instead))
                .orElse(Phrase.of("hollow-unit", name));
    }

    private List<String> services(String property) {
        return list(property).stream().filter(unit -> unit.endsWith(".service")).toList();
    }

    /** Returns where its processes live or will live, as systemd.slice(5) says. */
    String group() {
        String known = get("ControlGroup");
        if (!known.isEmpty()) {
            return known;
        }
        String slice =
                get("Slice").isEmpty() ? "system" : get("Slice").replaceFirst("\\.slice$", "");
        StringBuilder path = new StringBuilder();
        if (!slice.equals("-")) {
            String prefix = "";
            for (String part : slice.split("-")) {
                prefix = prefix.isEmpty() ? part : prefix + "-" + part;
                path.append('/').append(prefix).append(".slice");
            }
        }
        // The instances of a template have a slice of their own.
        return name.endsWith("@.service") ? path.toString() : path + "/" + name;
    }

    /** Says how it is, for people. */
    Phrase word() {
        String state = get("ActiveState").isEmpty() ? "unknown" : get("ActiveState");
        String result = get("Result").isEmpty() ? "no result" : get("Result");
        return Phrase.of("service.unit-state", name, state, result);
    }
}
