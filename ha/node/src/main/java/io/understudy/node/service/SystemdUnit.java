package io.understudy.node.service;

import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A unit as systemd told of it at one moment.
 *
 * @param name with its suffix
 * @param properties as {@code systemctl show} names them
 */
record SystemdUnit(String name, Map<String, String> properties) {

    /**
     * The properties asked of a unit, all in one call; an older systemd leaves out what it lacks.
     */
    static final String PROPERTIES =
            "LoadState,ActiveState,SubState,UnitFileState,Result,NRestarts,MainPID,ControlGroup,"
                    + "Slice,MemoryCurrent,CPUUsageNSec,Restart,DropInPaths,TriggeredBy,UpheldBy,"
                    + "WantedBy,RequiredBy,ConsistsOf,Wants,Type,WatchdogUSec";

    private static final Set<String> AT_BOOT = Set.of("enabled", "enabled-runtime");

    /** The targets that a host reaches when it boots. */
    private static final Set<String> BOOT =
            Set.of(
                    "sysinit.target",
                    "basic.target",
                    "multi-user.target",
                    "graphical.target",
                    "default.target");

    /** A unit that reads its settings again serves meanwhile. */
    private static final Set<String> SERVING = Set.of("active", "reloading", "refreshing");

    private static final Set<String> OVER = Set.of("inactive", "failed");

    String get(String property) {
        return properties.getOrDefault(property, "");
    }

    private List<String> list(String property) {
        return Stream.of(get(property).split(" ")).filter(word -> !word.isEmpty()).toList();
    }

    boolean serves() {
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

    boolean isEnabled() {
        return AT_BOOT.contains(get("UnitFileState"));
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

    /** Says why it cannot be a service of an instance: cause, next step. */
    Optional<Phrase> unfit() {
        String load = get("LoadState");
        if (load.equals("not-found")) {
            return Optional.of(Phrase.of("no-unit", name));
        }
        if (!load.equals("loaded")) {
            return Optional.of(Phrase.of("unit-not-loaded", name, load));
        }
        if (isEnabled()) {
            return Optional.of(Phrase.of("unit-enabled", name));
        }
        return get("Type").equals("oneshot") && !services("ConsistsOf").isEmpty()
                ? Optional.of(hollow())
                : Optional.empty();
    }

    /** Says which other unit has it started without a lease, whatever its own file says. */
    Optional<Phrase> pulledIn() {
        if (!list("UpheldBy").isEmpty()) {
            return Optional.of(Phrase.of("unit-upheld", name, get("UpheldBy")));
        }
        // Made from a script of /etc/init.d, it is never called enabled.
        boolean script = get("UnitFileState").equals("generated");

        return Stream.of("WantedBy", "RequiredBy")
                .flatMap(property -> list(property).stream())
                .filter(BOOT::contains)
                .findFirst()
                .map(
                        by ->
                                script
                                        ? Phrase.of("unit-at-boot-by-script", name, by)
                                        : Phrase.of("unit-at-boot", name, by));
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
        return path + "/" + name;
    }

    /** Says how it is, for people. */
    Phrase word() {
        String state = get("ActiveState").isEmpty() ? "unknown" : get("ActiveState");
        String result = get("Result").isEmpty() ? "no result" : get("Result");
        return Phrase.of("service.unit-state", name, state, result);
    }
}
