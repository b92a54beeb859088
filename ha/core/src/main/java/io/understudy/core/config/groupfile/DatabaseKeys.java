package io.understudy.core.config.groupfile;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.ColdDatabase.Engine;
import io.understudy.core.config.database.CopiedName;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseConfiguration.Protection;
import io.understudy.core.config.database.DatabaseConfiguration.WithoutStandby;
import io.understudy.core.config.database.DatabaseSettings;
import io.understudy.core.config.groupfile.Databases.Entry;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Phrase;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The keys of a database, and the rules for the databases of an instance. */
final class DatabaseKeys {

    static final ValueType<Integer> PORT = ValueType.number(1, 65535);

    private static final String WITHOUT = "withoutStandby";

    private static final ValueType<WithoutStandby> ALONE = ValueType.word(WithoutStandby.class);
    private static final ValueType<Map<String, String>> SETTINGS = DatabaseSettings.KIND;
    private static final ValueType<Engine> ENGINE =
            ValueType.word(Written.class)
                    .as(e -> Engine.valueOf(e.name()), e -> Written.valueOf(e.name()));

    private final ColdDatabaseKeys cold;
    private final Set<String> names = new HashSet<>();
    private boolean anyCopied;

    DatabaseKeys(ColdDatabaseKeys cold) {
        this.cold = cold;
    }

    ValueType<Databases> kind() {
        return ValueType.list("[databases](#databases)", this::database, this::check)
                .as(all -> new Databases(all, anyCopied), Databases::all);
    }

    Entry database(Keys<Entry> keys) {
        keys.alias("without-standby", WITHOUT);
        String name =
                keys.required("name", ValueType.TEXT, "nms", d -> d.name())
                        .describe("unique in its instance; also its name in the engine");
        Engine engine =
                keys.required("engine", ENGINE, Engine.POSTGRESQL, d -> d.engine())
                        .describe(
                                "`mariadb` and `mysql` need `adopt` or `protection: cold`; `h2`, `command` and `understudy` are always cold");
        Kept kept =
                keys.or(
                                "protection",
                                ValueType.word(Kept.class),
                                Kept.SYNCHRONOUS,
                                DatabaseKeys::kept)
                        .describe("how the standby's replica is maintained");
        if (kept != Kept.COLD) {
            return run(keys, name, engine, Protection.valueOf(kept.name()));
        }
        Optional<ColdDatabase> copied =
                keys.endsWithout("engine")
                        ? Optional.empty()
                        : Optional.of(cold.database(keys, name, engine));
        return new Entry(name, engine, Optional.empty(), copied);
    }

    private static Kept kept(Entry database) {
        return database.run().map(run -> Kept.valueOf(run.protection().name())).orElse(Kept.COLD);
    }

    private static Entry run(Keys<Entry> keys, String name, Engine engine, Protection protection) {
        Predicate<DatabaseConfiguration> waits = d -> protection == Protection.SYNCHRONOUS;
        WithoutStandby without =
                keys.optional(
                                WITHOUT,
                                ALONE,
                                d -> d.run().filter(waits).map(r -> r.withoutStandby()))
                        .describe(
                                "continue",
                                "`wait`: no commit without the standby; also written `without-standby`")
                        .orElse(WithoutStandby.CONTINUE);
        int usualPort = (engine.isMySqlFamily() ? Engine.MARIADB : Engine.POSTGRESQL).usualPort();
        int port =
                keys.or("port", PORT, usualPort, d -> d.run().get().port())
                        .describe("where it listens, on both nodes");
        Map<String, String> settings =
                keys.rare("settings", SETTINGS, Map.of(), d -> d.run().get().settings())
                        .describe("PostgreSQL parameters, applied on both nodes");
        boolean copied =
                keys.rare("copies", ValueType.FLAG, false, d -> d.copied().isPresent())
                        .describe("whether it is also backed up on a schedule");
        Optional<Adoption> adoption = AdoptionKeys.read(keys);
        DatabaseConfiguration.Engine server =
                engine.isMySqlFamily()
                        ? DatabaseConfiguration.Engine.valueOf(engine.name())
                        : DatabaseConfiguration.Engine.POSTGRESQL;
        return new Entry(
                name,
                engine,
                Optional.of(
                        new DatabaseConfiguration(
                                name, server, protection, without, port, settings, adoption)),
                copied ? Optional.of(ColdDatabaseKeys.replicated(name, port)) : Optional.empty());
    }

    private void check(Section section, Entry database) {
        String name = database.name();
        boolean run = database.run().isPresent();
        anyCopied |= !run || database.copied().isPresent();
        if (section.isGood("name")) {
            checkName(section, name, !run && database.engine() != Engine.UNDERSTUDY);
        }
        Kept kept = kept(database);
        if (run && kept != Kept.SYNCHRONOUS && section.has(WITHOUT)) {
            section.report(
                    WITHOUT,
                    Phrase.of("no-meaning-with", "protection: " + ConfigSyntax.of(kept)),
                    Phrase.of("remove-without"));
        }
        if (!section.isGood("engine")) {
            return;
        }
        if (run) {
            AdoptionKeys.check(section, database);
        }
        if (run && database.engine() != Engine.POSTGRESQL && !database.engine().isMySqlFamily()) {
            section.report(
                    "engine",
                    Phrase.of("copied-not-run", ConfigSyntax.of(database.engine())),
                    Phrase.of("write-either", "protection: cold", "engine: postgresql"));
            return;
        }
        if (!section.has("adopt")) {
            checkOwn(section, name, database.engine());
        }
        if (!run) {
            ColdDatabaseKeys.checkName(section, name, database.engine());
        }
    }

    /**
     * Validates a name.
     *
     * @param theirs whether it is an operator's existing database
     */
    private void checkName(Section section, String name, boolean theirs) {
        if (theirs && !CopiedName.isValid(name)) {
            section.report("name", Phrase.of("is", name), Phrase.of("use-copied-name"));
        } else if (!theirs && !name.matches("[A-Za-z][A-Za-z0-9_-]{0,62}")) {
            // The name becomes a directory and an identifier of the engine (at most 63 bytes).
            section.report("name", Phrase.of("is", name), Phrase.of("use-database-name"));
        } else if (!names.add(name)) {
            section.report("name", Phrase.of("again", name), Phrase.of("own-database-name"));
        }
    }

    /** Reports a name that the engine reserves. */
    private static void checkOwn(Section section, String name, Engine engine) {
        Set<String> own =
                switch (engine) {
                    case POSTGRESQL -> Set.of("postgres", "template0", "template1");
                    case MARIADB, MYSQL ->
                            Set.of("mysql", "information_schema", "performance_schema", "sys");
                    case H2, COMMAND, UNDERSTUDY, REPLICATED -> Set.of();
                };
        // PostgreSQL names are case-sensitive.
        boolean exact = engine == Engine.POSTGRESQL;
        if (own.contains(exact ? name : name.toLowerCase(Locale.ROOT))) {
            section.report("name", Phrase.of("kept-by-engine", name), Phrase.of("choose-another"));
        }
    }

    /** {@code engine} as it is written. */
    private enum Written {
        POSTGRESQL,
        MARIADB,
        MYSQL,
        H2,
        COMMAND,
        UNDERSTUDY
    }

    /** The values of {@code protection}, for managed and cold databases. */
    private enum Kept {
        SYNCHRONOUS,
        ASYNCHRONOUS,
        NONE,
        COLD
    }
}
