package io.understudy.cli.keepalived;

import io.understudy.cli.keepalived.Probes.Probe;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Merges the two nodes' configurations into the tree of a group file. */
final class GroupBuilder {

    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(10);
    private static final Duration MAX_DELAY = Duration.ofHours(24);

    /** A service as the first node has it, and as the second has it if that is known. */
    private record Pair(VrrpService first, VrrpService second) {

        int priorityLead() {
            return first.unit().priority() - second.unit().priority();
        }

        /** With {@code nopreempt} both nodes start as backup, so the state says nothing. */
        boolean homeIsFirst() {
            return priorityLead() == 0
                    ? first.unit().startsAsMaster() || !first.unit().preempts()
                    : priorityLead() > 0;
        }

        Unit atHome() {
            return (homeIsFirst() ? first : second).unit();
        }
    }

    private final List<NodeName> nodes;
    private final Report report;
    private final Names instanceNames = new Names();

    GroupBuilder(List<NodeName> nodes, Report report) {
        this.nodes = nodes;
        this.report = report;
    }

    Map<String, Object> build(String group, List<VrrpService> first, List<VrrpService> second) {
        List<Pair> pairs = pair(first, second);
        boolean balanced = pairs.stream().map(Pair::homeIsFirst).distinct().count() > 1;
        int home = balanced || pairs.get(0).homeIsFirst() ? 0 : 1;
        boolean failback = pairs.stream().allMatch(pair -> pair.atHome().preempts());
        pairs.stream()
                .filter(pair -> !failback && pair.atHome().preempts())
                .forEach(pair -> report.add(Reason.PREEMPT, pair.first().unit().head()));

        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("group", group);
        tree.put("nodes", List.of(nodes.get(home).value(), nodes.get(1 - home).value()));
        tree.put("assignment", balanced ? "balanced" : "active-standby");
        tree.put("fallback", failback ? "automatic" : "manual");
        Map<String, Object> timers = timers(pairs);
        if (!timers.isEmpty()) {
            tree.put("timers", timers);
        }
        tree.put("instances", pairs.stream().map(pair -> instance(pair, balanced)).toList());
        return tree;
    }

    /** Pairs by address, because the names may differ between the nodes. */
    private List<Pair> pair(List<VrrpService> first, List<VrrpService> second) {
        Map<IpAddress, VrrpService> byAddress = new HashMap<>();
        second.forEach(service -> service.ips().forEach(ip -> byAddress.put(ip, service)));
        List<VrrpService> unpaired = new ArrayList<>(second);
        List<Pair> pairs = new ArrayList<>();
        for (VrrpService own : first) {
            VrrpService peer = byAddress.get(own.addresses().get(0).address());
            if (peer != null && sameParts(own, peer)) {
                unpaired.remove(peer);
            }
            pairs.add(new Pair(own, peer == null ? own : peer));
        }
        unpaired.forEach(service -> report.add(Reason.PEER, service.unit().head()));
        return pairs;
    }

    private static boolean sameParts(VrrpService own, VrrpService peer) {
        return own.ips().equals(peer.ips())
                && own.probes().stream()
                        .map(Probe::probe)
                        .toList()
                        .equals(peer.probes().stream().map(Probe::probe).toList())
                && withoutPriority(own).equals(withoutPriority(peer));
    }

    /** A {@code notify} script gets the priority, which always differs. */
    private static String withoutPriority(VrrpService service) {
        return service.hooks().toString().replaceAll("(MASTER|BACKUP),? [0-9]+", "$1");
    }

    private Map<String, Object> timers(List<Pair> pairs) {
        Map<String, Object> timers = new LinkedHashMap<>();
        pairs.stream()
                .flatMap(pair -> pair.first().probes().stream())
                .max(Comparator.comparing(Probe::timeout))
                .filter(probe -> probe.timeout().compareTo(Timer.PROBE_LIMIT.in(Timers.FAST)) > 0)
                .ifPresent(probe -> put(timers, Timer.PROBE_LIMIT, probe.timeout(), probe.entry()));
        pairs.stream()
                .map(Pair::atHome)
                .filter(unit -> unit.preempts() && unit.preemptDelay().isPresent())
                .max(Comparator.comparing(unit -> unit.preemptDelay().orElseThrow()))
                .ifPresent(
                        unit ->
                                put(
                                        timers,
                                        Timer.FALLBACK_HEALTHY,
                                        unit.preemptDelay().orElseThrow(),
                                        unit.head()));
        return timers;
    }

    private void put(Map<String, Object> timers, Timer timer, Duration value, Statement source) {
        // A probe may not take longer than a start.
        Duration most = timer == Timer.PROBE_LIMIT ? Timers.FAST.startLimit() : timer.most();
        timers.put(timer.key(), within(value, timer.least(), most, source));
    }

    private String within(Duration value, Duration least, Duration most, Statement source) {
        Duration allowed = Stream.of(least, value, most).sorted().toList().get(1);
        if (!allowed.equals(value)) {
            report.add(Reason.TIMER, source);
        }
        return DurationText.format(allowed);
    }

    private Map<String, Object> instance(Pair pair, boolean balanced) {
        VrrpService service = pair.first();
        Statement head = service.unit().head();
        String name = instanceNames.unique(service.unit().name());
        if (!name.equals(service.unit().name())) {
            report.add(Reason.RENAMED, head.source(), service.unit().name() + " -> " + name);
        }
        String home = nodes.get(pair.homeIsFirst() ? 0 : 1).value();
        if (pair.priorityLead() == 0) {
            report.add(Reason.HOME, head.source(), name + ": " + home);
        }
        Map<String, Object> instance = new LinkedHashMap<>();
        instance.put("name", name);
        if (balanced) {
            instance.put("home", home);
        }
        instance.put("addresses", service.addresses().stream().map(a -> address(a, pair)).toList());
        if (!service.probes().isEmpty()) {
            Names names = new Names();
            instance.put(
                    "services", service.probes().stream().map(p -> probe(p, pair, names)).toList());
        }
        if (!service.hooks().isEmpty()) {
            instance.put("hooks", service.hooks());
        }
        return instance;
    }

    private String address(ConfiguredAddress address, Pair pair) {
        Optional<String> own = address.device();
        Optional<String> peer = pair.second().device(address.address());
        return own.isEmpty() || peer.isEmpty() || own.equals(peer)
                ? address.toString()
                : address.naming(nodes.get(0), own.get())
                        .naming(nodes.get(1), peer.get())
                        .toString();
    }

    private Map<String, Object> probe(Probe probe, Pair pair, Names names) {
        // In a sync group every failure is a fault. Elsewhere a weight must outweigh the lead.
        boolean weighted = probe.weight() > 0 && pair.first().unit().members().size() == 1;
        boolean critical = !weighted || probe.weight() >= Math.abs(pair.priorityLead());
        report.add(Reason.PROBE, probe.entry());
        if (probe.weight() > 0) {
            report.add(critical ? Reason.WEIGHT : Reason.SMALL_WEIGHT, probe.entry());
        }
        Map<String, Object> service = new LinkedHashMap<>();
        service.put("name", names.unique(probe.name()));
        service.put("kind", "probe");
        service.put("probe", probe.probe());
        service.put(
                "interval", within(probe.interval(), MIN_INTERVAL, MAX_INTERVAL, probe.entry()));
        service.put("delay", within(probe.delay(), Duration.ZERO, MAX_DELAY, probe.entry()));
        service.put("critical", critical);
        service.put("after", List.of());
        return service;
    }
}
