package io.understudy.core.config.service;

import static io.understudy.core.config.service.ServiceKind.CONTAINER;
import static io.understudy.core.config.service.ServiceKind.OCF;
import static io.understudy.core.config.service.ServiceKind.PROBE;
import static io.understudy.core.config.service.ServiceKind.PROCESS;
import static io.understudy.core.config.service.ServiceKind.SYSTEMD;

import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.core.timing.Timers;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The keys of a service, and the rules for the services of an instance. */
public final class ServiceKeys {

    private static final ValueType<String> UNIT =
            ValueType.matching(
                    "[A-Za-z0-9:_.\\\\-]+(@[A-Za-z0-9:_.\\\\-]*)?\\.service",
                    Phrase.of("jobs.write-unit"));
    private static final ValueType<String> AGENT =
            ValueType.matching(
                    "ocf:[A-Za-z0-9_.-]+:[A-Za-z0-9_.-]+",
                    Phrase.of("write-like", "ocf:PROVIDER:TYPE", "ocf:heartbeat:nginx"));
    private static final ValueType<Duration> DELAY =
            ValueType.duration(Duration.ZERO, Duration.ofHours(24));
    private static final ValueType<Duration> INTERVAL =
            ValueType.duration(Duration.ofMillis(100), Duration.ofMinutes(10));

    private static final ValueType<ServiceKind> KIND = ValueType.word(ServiceKind.class);
    private static final ValueType<Integer> RESTARTS = ValueType.number(0, 100);
    private static final ValueType<StartMode> MODE = ValueType.word(StartMode.class);
    private static final ValueType<RunsOn> RUNS = ValueType.word(RunsOn.class);
    private static final ValueType<ManualStop> MANUAL_STOP = ValueType.word(ManualStop.class);

    private ServiceKeys() {}

    public static ServiceConfiguration service(Keys<ServiceConfiguration> keys, Timers timers) {
        String name =
                keys.required("name", ValueType.NAME, "web", s -> s.name())
                        .describe("unique in its instance");
        ServiceKind kind =
                keys.required("kind", KIND, PROCESS, s -> s.kind())
                        .atStart("-", "[what runs](../operate/groups.md#kinds-of-services)");
        Optional<String> unit =
                keys.optional("unit", UNIT, s -> s.runBy().filter(r -> s.kind() == SYSTEMD))
                        .atStart("-", "the unit of a service of kind `systemd`");
        Optional<String> agent =
                keys.optional("agent", AGENT, s -> s.runBy().filter(r -> s.kind() == OCF))
                        .atStart("-", "the agent of a service of kind `ocf`");
        Map<String, String> parameters =
                keys.rare("parameters", ValueType.VARIABLES, Map.of(), s -> s.parameters())
                        .atStart("none", "the agent's parameters");
        List<String> start =
                withReleasedSpelling(
                        keys.rare("start", ValueType.COMMAND, List.of(), s -> s.start())
                                .atStart(
                                        "-",
                                        "starts a service of kind `process` in the foreground"));
        List<String> stop =
                keys.rare("stop", ValueType.COMMAND, List.of(), s -> s.stop())
                        .atStart("SIGTERM", "asks such a service to stop");
        Optional<ContainerConfiguration> container = ContainerKeys.container(keys);
        Map<String, String> environment =
                keys.rare("environment", ValueType.VARIABLES, Map.of(), s -> s.environment())
                        .atStart("none", "variables for `start` and `stop`, or for the container");
        Probe probe =
                keys.rare("probe", ProbeKeys.KIND, new Probe.Alive(), s -> s.probe())
                        .describe("the process is running", "its health check");
        RunsOn runs =
                keys.rare("runs", RUNS, RunsOn.ACTIVE, s -> s.runs())
                        .describe(
                                "on which nodes: [both](../operate/groups.md#services-on-both-nodes)");
        boolean moves = runs == RunsOn.ACTIVE;
        boolean critical =
                keys.or("critical", ValueType.FLAG, moves, s -> s.critical())
                        .describe("whether its failure causes a failover");
        Duration delay =
                keys.or("delay", DELAY, timers.serviceDelay(), s -> s.delay())
                        .describe(
                                "the group's `service-delay`",
                                "how long it may be down before that");
        Optional<Duration> interval =
                keys.optional("interval", INTERVAL, s -> s.interval())
                        .describe(
                                "the group's `probe-interval`; 5s for the probe of a unit",
                                "how often it is checked");
        Predicate<Integer> written = restarts -> kind.isStarted();
        int restarts =
                keys.optional("restarts", RESTARTS, s -> Optional.of(s.restarts()).filter(written))
                        .describe("3", "attempts within the delay before it counts as failed")
                        .orElse(kind.isStarted() ? 3 : 0);
        Optional<List<String>> after =
                keys.optional("after", ValueType.TEXTS, s -> s.after())
                        .describe(
                                "the one before it",
                                "the services that must work before it starts");
        StartMode mode =
                keys.rare("mode", MODE, StartMode.AUTOMATIC, s -> s.mode())
                        .describe("whether it is started with its instance");
        keys.alias("manual-stop", "manualStop");
        ManualStop manualStop =
                keys.rare("manualStop", MANUAL_STOP, ManualStop.STAY, s -> s.manualStop())
                        .describe(
                                "whether the instance moves when it is stopped manually; also written `manual-stop`");
        return new ServiceConfiguration(
                name,
                kind,
                unit.or(() -> agent),
                parameters,
                start,
                stop,
                environment,
                probe,
                interval,
                critical,
                delay,
                restarts,
                after,
                mode,
                manualStop,
                runs,
                container);
    }

    /** Returns the keys whose change needs a restart of the service. */
    static Map<String, Object> forStart(ServiceConfiguration service) {
        return Keys.writeForStart(service, keys -> service(keys, Timers.FAST));
    }

    /** The services of an instance. */
    public static ValueType<List<ServiceConfiguration>> kind(Timers timers) {
        Set<String> names = new HashSet<>();
        return ValueType.list(
                        "[services](#services)",
                        (Keys<ServiceConfiguration> keys) -> service(keys, timers),
                        (section, service) -> check(section, service, names))
                .checked((instance, key, all) -> checkOrder(instance, key, all, names));
    }

    private static void check(Section section, ServiceConfiguration service, Set<String> names) {
        if (section.isGood("name") && !names.add(service.name())) {
            section.report(
                    "name", Phrase.of("again", service.name()), Phrase.of("own-service-name"));
        }
        if (!section.isGood("kind")) {
            return;
        }
        switch (service.kind()) {
            case PROCESS -> need(section, "start", Phrase.of("write-command", "[\"nginx\"]"));
            case SYSTEMD -> need(section, "unit", Phrase.of("write-unit", "nginx.service"));
            case OCF -> need(section, "agent", Phrase.of("write-agent", "ocf:heartbeat:nginx"));
            case PROBE -> need(section, "probe", Phrase.of("write-probe", ProbeKeys.FORMS));
            case USERS -> {}
            case CONTAINER -> {
                need(section, "image", Phrase.of("container.write-image"));
                ContainerKeys.checkEnvironment(section, service);
            }
        }
        if (service.kind() != PROBE && service.probe() instanceof Probe.Volume) {
            section.report("probe", Phrase.of("is-volume"), Phrase.of("write-probe-service"));
        }
        only(section, service.kind(), List.of(PROCESS), "start", "stop");
        only(section, service.kind(), List.of(PROCESS, CONTAINER), "environment");
        only(
                section,
                service.kind(),
                List.of(CONTAINER),
                ContainerKeys.NAMES.toArray(String[]::new));
        only(section, service.kind(), List.of(SYSTEMD), "unit");
        only(section, service.kind(), List.of(OCF), "agent", "parameters");
        if (service.runs() == RunsOn.BOTH) {
            checkBoth(section, service);
        }
        List<ServiceKind> started = List.of(PROCESS, SYSTEMD, OCF, ServiceKind.USERS, CONTAINER);
        only(section, service.kind(), started, "restarts", "mode", "manualStop");
    }

    /** Rejects failover-related keys for a service that runs on both nodes. */
    private static void checkBoth(Section section, ServiceConfiguration service) {
        if (service.kind() != PROCESS) {
            section.report(
                    "runs",
                    Phrase.of("both-for-kind", ConfigSyntax.of(service.kind())),
                    Phrase.of("write", "active"));
        }
        if (service.critical()) {
            section.report("critical", Phrase.of("critical-on-both"), Phrase.of("remove"));
        }
        for (String key : List.of("after", "mode", "manualStop", "stop")) {
            if (section.has(key)) {
                section.report(
                        key, Phrase.of("no-meaning-with", "runs: both"), Phrase.of("remove"));
            }
        }
    }

    private static void need(Section section, String key, Phrase mend) {
        if (!section.has(key)) {
            section.report(key, Phrase.of("missing"), mend);
        }
    }

    /** Refuses keys that have a meaning for some kinds only. */
    private static void only(
            Section section, ServiceKind kind, List<ServiceKind> kinds, String... keys) {
        Phrase words = ConfigSyntax.oneOf(kinds.stream().map(ConfigSyntax::of).toList());
        for (String key : keys) {
            if (!kinds.contains(kind) && section.has(key)) {
                section.report(
                        key,
                        Phrase.of("no-meaning-for", ConfigSyntax.of(kind)),
                        Phrase.of("remove-or-kind", words));
            }
        }
    }

    private static void checkOrder(
            Section instance, String key, List<ServiceConfiguration> services, Set<String> names) {
        for (ServiceConfiguration service : services) {
            for (String other : service.after().orElse(List.of())) {
                if (!names.contains(other)) {
                    instance.report(
                            key + "[" + service.name() + "].after",
                            Phrase.of("names-no-service", other),
                            Phrase.of("write-services", names));
                }
            }
        }
        Optional<List<String>> cycle = ServiceOrder.cycle(ServiceOrder.after(services));
        if (cycle.isPresent()) {
            instance.report(
                    key,
                    Phrase.of("circle", String.join(" after ", cycle.get())),
                    Phrase.of("remove-after"));
        }
    }

    /**
     * Drops {@code service run} before a built-in service, so that every release recognises and
     * starts it.
     */
    private static List<String> withReleasedSpelling(List<String> command) {
        int at = Collections.indexOfSubList(command, List.of("service", "run"));
        return at > 0 && command.get(at - 1).matches("(.*/)?understudy")
                ? Stream.concat(command.stream().limit(at), command.stream().skip(at + 2L)).toList()
                : command;
    }
}
