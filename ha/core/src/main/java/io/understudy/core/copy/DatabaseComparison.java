package io.understudy.core.copy;

import io.understudy.core.copy.ComparisonLine.Result;
import io.understudy.core.copy.HostFacts.Database;
import io.understudy.core.copy.HostFacts.Engine;
import io.understudy.core.copy.HostFacts.Program;
import io.understudy.core.view.PreflightView.Check;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of {@link Comparison} that is about one database and its engines. */
record DatabaseComparison(String name, Side here, Side there) {

    /** How traits begin that are versions of a database's extensions. */
    private static final String EXTENSION = "extension ";

    List<Check> of() {
        return List.of(version(), traits(), reachable(), programs(List.of(here, there)));
    }

    /** Returns what is left where there is no other node by choice. */
    static List<Check> alone(String name, Side node) {
        DatabaseComparison own = new DatabaseComparison(name, node, node);
        ComparisonLine line = new ComparisonLine("DATABASES", name, size(own.engine(node)), null);
        return List.of(
                own.unreachable(line, node)
                        .or(() -> own.missing(line))
                        .or(() -> own.grants(line, node))
                        .or(() -> own.unsaid(line, List.of(node)))
                        .orElseGet(line::passed),
                own.programs(List.of(node)));
    }

    private Check version() {
        ComparisonLine line = line("ENGINE_VERSION", e -> e.product() + " " + e.version());
        return unsaid(line, List.of(here, there))
                .or(() -> unreadable(line))
                .orElseGet(() -> version(line, engine(here).get(), engine(there).get()));
    }

    /** Returns that a node's service could not open what a restore on that node writes. */
    private Optional<Check> unreadable(ComparisonLine line) {
        EngineVersion written = EngineVersion.of("H2", EngineVersion.H2_FILES);
        for (Side side : List.of(here, there)) {
            Engine engine = engine(side).get();
            if (engine.product().equalsIgnoreCase("H2") && version(engine).before(written)) {
                return Optional.of(newer(line, "WRITES_NEWER", side, "H2", written.numbers()));
            }
        }
        return Optional.empty();
    }

    private static Check newer(
            ComparisonLine line, String mend, Side side, String program, String version) {
        Map<String, String> values =
                Map.of("node", side.node(), "program", program, "version", version);
        return line.ends(Result.FAILED, mend, values);
    }

    private static EngineVersion version(Engine engine) {
        return EngineVersion.of(engine.product(), engine.version());
    }

    private Check version(ComparisonLine line, Engine one, Engine other) {
        boolean sameProduct = one.product().equalsIgnoreCase(other.product());
        EngineVersion first = version(one);
        EngineVersion second = version(other);
        // Of an H2 database that no service has open nobody knows more than how its file is
        // written.
        boolean alike =
                one.product().equalsIgnoreCase("H2")
                        ? first.major().equals(second.major())
                        : first.numbers().equals(second.numbers());
        if (sameProduct && alike) {
            return line.passed();
        }
        boolean near = sameProduct && first.major().equals(second.major());
        return line.ends(
                near ? Result.WARNING : Result.FAILED,
                "ENGINE_VERSION",
                Map.of("there", there.node(), "engine", one.product() + " " + first.numbers()));
    }

    private Check traits() {
        ComparisonLine line = line("ENGINE_TRAITS", e -> traits(e.traits()));
        Optional<Check> unsaid = unsaid(line, List.of(here, there));
        if (unsaid.isPresent()) {
            return unsaid.get();
        }
        Map<String, String> one = new TreeMap<>(engine(here).get().traits());
        Map<String, String> other = new TreeMap<>(engine(there).get().traits());
        // What only one engine tells, as of a database that the other has not yet, decides nothing.
        one.keySet()
                .removeIf(
                        trait -> other.getOrDefault(trait, one.get(trait)).equals(one.get(trait)));
        other.keySet().retainAll(one.keySet());
        if (one.isEmpty()) {
            return line.passed();
        }
        boolean extensions = one.keySet().stream().allMatch(t -> t.startsWith(EXTENSION));
        return new ComparisonLine("ENGINE_TRAITS", name, traits(one), traits(other))
                .ends(
                        extensions ? Result.WARNING : Result.FAILED,
                        extensions ? "ENGINE_EXTENSIONS" : "ENGINE_TRAITS",
                        Map.of("here", here.node(), "there", there.node(), "traits", traits(one)));
    }

    private static String traits(Map<String, String> traits) {
        return traits.isEmpty()
                ? null
                : new TreeMap<>(traits)
                        .entrySet().stream()
                                .map(e -> e.getKey() + " " + e.getValue())
                                .collect(Collectors.joining(", "));
    }

    private Check reachable() {
        ComparisonLine line =
                new ComparisonLine("DATABASES", name, size(engine(here)), size(engine(there)));
        return unreachable(line, here)
                .or(() -> unreachable(line, there))
                .or(() -> missing(line))
                .or(() -> grants(line, there))
                .or(() -> grants(line, here))
                .or(() -> rights(line))
                .or(() -> unsaid(line, List.of(here, there)))
                .orElseGet(line::passed);
    }

    private static String size(Optional<Engine> engine) {
        return engine.filter(Engine::exists).map(e -> Quantities.bytes(e.bytes())).orElse(null);
    }

    private Optional<Check> unreachable(ComparisonLine line, Side side) {
        Optional<Phrase> problem = database(side).map(Database::problem).map(Phrase::asClause);
        return problem.map(p -> Map.of("node", side.node(), "problem", p))
                .map(values -> line.ends(Result.FAILED, "DATABASES_UNREACHABLE", values));
    }

    private Optional<Check> missing(ComparisonLine line) {
        return engine(here)
                .filter(e -> !e.exists())
                .map(e -> line.ends(Result.FAILED, "DATABASES_MISSING", here));
    }

    private Optional<Check> grants(ComparisonLine line, Side side) {
        Optional<Engine> engine = engine(side).filter(e -> !e.grants().isEmpty());
        if (engine.isEmpty()) {
            return Optional.empty();
        }
        boolean unable = Boolean.FALSE.equals(engine.get().creates());
        String grants = String.join(" ", engine.get().grants());
        return Optional.of(
                line.ends(
                        unable ? Result.FAILED : Result.WARNING,
                        "DATABASES_GRANTS",
                        Map.of("node", side.node(), "grants", grants)));
    }

    private Optional<Check> rights(ComparisonLine line) {
        Optional<Engine> engine = engine(there);
        if (engine.isEmpty() || Boolean.TRUE.equals(engine.get().creates())) {
            return Optional.empty();
        }
        return Optional.of(
                engine.get().creates() == null
                        ? line.ends(Result.UNKNOWN, "DATABASES_UNSURE", there)
                        : line.ends(Result.FAILED, "DATABASES_RIGHTS", there));
    }

    private Check programs(List<Side> sides) {
        String other = sides.size() == 1 ? null : programs(there);
        ComparisonLine line = new ComparisonLine("CLIENT_PROGRAMS", name, programs(here), other);
        return sides.stream()
                .flatMap(side -> Stream.concat(lacks(line, side), tooNew(line, side)))
                .findFirst()
                .or(() -> unsaid(line, sides))
                .or(() -> unknownPrograms(line, sides))
                .orElseGet(line::passed);
    }

    private Optional<Check> unknownPrograms(ComparisonLine line, List<Side> sides) {
        return sides.stream()
                .filter(s -> database(s).get().programs() == null)
                .map(s -> line.ends(Result.UNKNOWN, "CLIENT_PROGRAMS_UNKNOWN", s))
                .findFirst();
    }

    private String programs(Side side) {
        return all(side)
                .filter(p -> p.version() != null)
                .map(p -> p.name() + " " + p.version())
                .reduce((one, next) -> one + ", " + next)
                .orElse(null);
    }

    private Stream<Program> all(Side side) {
        return database(side).map(Database::programs).stream().flatMap(List::stream);
    }

    /** Returns the programs that are not there or older than the engine. */
    private Stream<Check> lacks(ComparisonLine line, Side side) {
        return all(side)
                .filter(p -> p.version() == null || engine(side).filter(e -> old(p, e)).isPresent())
                .map(p -> line.failed(Map.of("node", side.node(), "program", p.name())));
    }

    /** Returns the programs that load with settings which the engine does not know. */
    private Stream<Check> tooNew(ComparisonLine line, Side side) {
        Optional<Engine> engine = engine(side);
        if (engine.isEmpty()) {
            return Stream.empty();
        }
        String version = version(engine.get()).major();
        return all(side)
                .filter(p -> !ClientFit.loads(p, engine.get()))
                .map(p -> newer(line, "CLIENT_PROGRAMS_NEWER", side, p.name(), version));
    }

    private static boolean old(Program program, Engine engine) {
        return EngineVersion.of(engine.product(), program.version()).before(version(engine));
    }

    private ComparisonLine line(String code, Function<Engine, String> shown) {
        return new ComparisonLine(
                code,
                name,
                engine(here).map(shown).orElse(null),
                engine(there).map(shown).orElse(null));
    }

    /** Ends a check as unknown if a node, or its engine, said nothing. */
    private Optional<Check> unsaid(ComparisonLine line, List<Side> sides) {
        Optional<Side> mute = sides.stream().filter(s -> engine(s).isEmpty()).findFirst();
        return mute.map(
                s ->
                        s.silent()
                                ? line.unanswered(Result.UNKNOWN, s.node(), s.facts())
                                : line.ends(Result.UNKNOWN, "ENGINE_SILENT", s));
    }

    private Optional<Database> database(Side side) {
        return side.facts().value().flatMap(f -> f.database(name));
    }

    private Optional<Engine> engine(Side side) {
        return database(side).map(Database::engine).filter(Objects::nonNull);
    }
}
