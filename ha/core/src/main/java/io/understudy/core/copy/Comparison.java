package io.understudy.core.copy;

import io.understudy.core.copy.ComparisonLine.Result;
import io.understudy.core.copy.HostFacts.Engine;
import io.understudy.core.copy.HostFacts.Room;
import io.understudy.core.copy.LinkFacts.Port;
import io.understudy.core.view.PreflightView.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Whether two nodes are fit to copy databases to one another: a table of checks, always the same
 * and in the same order, each with what to mend. A node that says nothing makes its checks UNKNOWN
 * and ROUND_TRIP fail, so that a table with a silent node never passes.
 *
 * @param here the node that serves the instance, or would
 * @param there the other one
 * @param link what was measured between them, seen from {@code here}
 */
public record Comparison(Side here, Side there, LinkFacts link) {

    /**
     * Clocks may be this far apart: far more than hosts with NTP are, and less than anybody sees in
     * the age of a copy.
     */
    public static final Duration CLOCKS_ALIKE = Duration.ofSeconds(2);

    /**
     * From here on clocks fail. Sets are in the order of their time, by the clock of the node that
     * made them: further apart, the first set after a failover could count as older than the last
     * one before it.
     */
    public static final Duration CLOCKS_USABLE = Duration.ofSeconds(30);

    /** The longest round trip that is fit for copies. */
    public static final Duration ROUND_TRIP = Duration.ofMillis(80);

    /** The least bandwidth, in bits per second. */
    public static final long BANDWIDTH = 10_000_000;

    /**
     * Returns the table.
     *
     * @param databases the cold ones, in the order of the group file
     */
    public List<Check> of(List<String> databases) {
        List<Check> checks = new ArrayList<>();
        checks.add(
                alike(
                        "OS",
                        f -> (f.system() + " " + f.release()).strip() + " " + f.architecture()));
        checks.add(alike("PRODUCT_VERSION", HostFacts::version));
        checks.add(clock());
        checks.add(space(databases));
        checks.add(roundTrip());
        checks.add(bandwidth());
        checks.add(ports());
        databases.forEach(d -> checks.addAll(new DatabaseComparison(d, here, there).of()));
        return checks;
    }

    /**
     * Returns what is left of the table where there is no other node by choice.
     *
     * @param databases the cold ones, in the order of the group file
     */
    public static List<Check> alone(Side node, List<String> databases) {
        List<Check> checks = new ArrayList<>();
        checks.add(space(node, node, databases, true));
        databases.forEach(d -> checks.addAll(DatabaseComparison.alone(d, node)));
        return checks;
    }

    private Check alike(String code, Function<HostFacts, String> shown) {
        String one = here.facts().value().map(shown).orElse(null);
        String other = there.facts().value().map(shown).orElse(null);
        ComparisonLine line = new ComparisonLine(code, null, one, other);
        Side silent = here.silent() ? here : there;
        if (silent.silent()) {
            return line.unanswered(Result.UNKNOWN, silent.node(), silent.facts());
        }
        return one.equals(other)
                ? line.passed()
                : line.failed(Map.of("here", here.node(), "there", there.node()));
    }

    private Check clock() {
        Optional<Duration> ahead = link.ahead().value();
        if (ahead.isEmpty()) {
            return unmeasured("CLOCK", Result.UNKNOWN, link.ahead());
        }
        Duration apart = ahead.get().abs();
        String sign = ahead.get().isNegative() ? "-" : "+";
        ComparisonLine line =
                new ComparisonLine("CLOCK", null, null, sign + Quantities.span(apart));
        if (apart.compareTo(CLOCKS_ALIKE) <= 0) {
            return line.passed();
        }
        return line.ends(
                apart.compareTo(CLOCKS_USABLE) <= 0 ? Result.WARNING : Result.FAILED,
                "CLOCK",
                Map.of(
                        "here", here.node(),
                        "there", there.node(),
                        "difference", Quantities.span(apart)));
    }

    private Check space(List<String> databases) {
        return space(here, there, databases, false);
    }

    private static Check space(Side here, Side there, List<String> databases, boolean alone) {
        Optional<Room> made = here.facts().value().map(HostFacts::backup);
        Optional<Room> taken =
                alone ? Optional.empty() : there.facts().value().map(HostFacts::restore);
        ComparisonLine line = new ComparisonLine("SPACE", null, shown(made), shown(taken));
        List<Engine> known =
                databases.stream()
                        .flatMap(d -> here.facts().value().flatMap(f -> f.database(d)).stream())
                        .map(HostFacts.Database::engine)
                        .filter(Objects::nonNull)
                        .toList();
        // Two whole sets, as none is dropped before the next one is good, and room to grow.
        long need = known.stream().mapToLong(Engine::bytes).sum() / 2 * 5;
        Optional<Check> lack =
                lack(line, there, taken, need).or(() -> lack(line, here, made, need));
        if (lack.isPresent()) {
            return lack.get();
        }
        Side silent = here.silent() ? here : there;
        if (silent.silent()) {
            return line.unanswered(Result.UNKNOWN, silent.node(), silent.facts());
        }
        boolean seen = made.get().free() != null && (alone || taken.get().free() != null);
        return seen && known.size() == databases.size()
                ? line.passed()
                : line.ends(Result.UNKNOWN, "SPACE_UNKNOWN", Map.of("here", here.node()));
    }

    private static Optional<Check> lack(
            ComparisonLine line, Side side, Optional<Room> room, long need) {
        String bytes = Quantities.bytes(need);
        return room.filter(r -> r.free() != null && r.free() < need)
                .map(r -> Map.of("node", side.node(), "directory", r.path(), "need", bytes))
                .map(line::failed);
    }

    private static String shown(Optional<Room> room) {
        return room.map(Room::free).map(Quantities::bytes).orElse(null);
    }

    private Check roundTrip() {
        Optional<Duration> time = link.roundTrip().value();
        if (time.isEmpty()) {
            return unmeasured("ROUND_TRIP", Result.FAILED, link.roundTrip());
        }
        String shown = Quantities.span(time.get());
        ComparisonLine line = new ComparisonLine("ROUND_TRIP", null, shown, null);
        return time.get().compareTo(ROUND_TRIP) <= 0
                ? line.passed()
                : line.failed(
                        Map.of(
                                "here", here.node(),
                                "there", there.node(),
                                "time", shown,
                                "most", Quantities.span(ROUND_TRIP)));
    }

    private Check bandwidth() {
        Optional<Long> sent = link.sent().value();
        Optional<Long> received = link.received().value();
        ComparisonLine line =
                new ComparisonLine(
                        "BANDWIDTH",
                        null,
                        sent.map(Quantities::rate).orElse(null),
                        received.map(Quantities::rate).orElse(null));
        if (sent.isPresent() && sent.get() < BANDWIDTH) {
            return slow(line, here, there, sent.get());
        }
        if (received.isPresent() && received.get() < BANDWIDTH) {
            return slow(line, there, here, received.get());
        }
        Finding<Long> missing = sent.isEmpty() ? link.sent() : link.received();
        return missing.value().isPresent()
                ? line.passed()
                : line.unanswered(Result.UNKNOWN, link.asked(), missing);
    }

    private static Check slow(ComparisonLine line, Side from, Side to, long rate) {
        return line.failed(
                Map.of(
                        "from", from.node(),
                        "to", to.node(),
                        "rate", Quantities.rate(rate),
                        "least", Quantities.rate(BANDWIDTH)));
    }

    private Check ports() {
        Optional<Port> of = link.portThere().value();
        Optional<Port> own = link.portHere().value();
        ComparisonLine line = new ComparisonLine("PORTS", null, shown(there, of), shown(here, own));
        if (of.isPresent() && !of.get().reached()) {
            return shut(line, here, there, of.get());
        }
        if (own.isPresent() && !own.get().reached()) {
            return shut(line, there, here, own.get());
        }
        Finding<Port> missing = of.isEmpty() ? link.portThere() : link.portHere();
        return missing.value().isPresent()
                ? line.passed()
                : line.unanswered(Result.UNKNOWN, link.asked(), missing);
    }

    private static Check shut(ComparisonLine line, Side from, Side to, Port port) {
        return line.failed(
                Map.of(
                        "from", from.node(),
                        "to", to.node(),
                        "port", Integer.toString(port.number()),
                        "problem", port.refusal().asClause()));
    }

    /** Shows which port of the other node a node connected to. */
    private static String shown(Side to, Optional<Port> port) {
        return port.filter(Port::reached).map(p -> to.node() + ":" + p.number()).orElse(null);
    }

    private Check unmeasured(String code, Result result, Finding<?> finding) {
        return new ComparisonLine(code, null, null, null).unanswered(result, link.asked(), finding);
    }
}
