package io.understudy.core.config.groupfile;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.groupfile.Databases.Entry;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The keys of a database that is the site's own server. */
final class AdoptionKeys {

    private static final String ADOPT = "adopt";
    private static final List<String> PATHS = List.of(ADOPT, "config-file", "programs");

    private static final ValueType<String> PATH =
            ValueType.PATH
                    .checked(AdoptionKeys::checkPath)
                    .as(path -> path.replaceAll("/+", "/").replaceFirst("/$", ""), path -> path);

    private AdoptionKeys() {}

    static Optional<Adoption> read(Keys<Entry> keys) {
        Optional<String> directory =
                keys.optional(ADOPT, PATH, of(one -> Optional.of(one.directory())))
                        .describe(
                                "-",
                                "the data directory of [your own server](../operate/adopt-database.md)");
        Optional<String> configFile =
                keys.optional("config-file", PATH, of(Adoption::configFile))
                        .describe("the distribution's", "with `adopt`: its configuration file");
        Optional<String> programs =
                keys.optional("programs", PATH, of(Adoption::programs))
                        .describe("the distribution's", "with `adopt`: its `bin` directory");
        Optional<String> unit =
                keys.optional("unit", ValueType.TEXT, of(Adoption::unit))
                        .describe("the distribution's", "with `adopt`: its systemd unit");
        return directory.map(path -> new Adoption(path, configFile, programs, unit));
    }

    private static Function<Entry, Optional<String>> of(Function<Adoption, Optional<String>> key) {
        return entry -> entry.run().flatMap(run -> run.adoption()).flatMap(key);
    }

    private static void checkPath(Section section, String key, String path) {
        if (!path.matches("(/+[^/\"'\\\\]+){2,}/*") || path.matches(".*/\\.\\.?(/.*)?")) {
            section.report(key, Phrase.of("is", path), Phrase.of("adopt.absolute"));
        }
    }

    /** Checks the keys of a replicated database against each other. */
    static void check(Section section, Entry database) {

        if (!section.has(ADOPT)) {
            boolean details = section.has("unit") || PATHS.stream().anyMatch(section::has);
            if (details || database.engine().isMySqlFamily()) {
                section.report(ADOPT, Phrase.of("missing"), Phrase.of("adopt.missing"));
            }
            return;
        }
        Phrase meaningless = Phrase.of("no-meaning-with", ADOPT);
        if (section.has("settings")) {
            section.report("settings", meaningless, Phrase.of("adopt.no-settings"));
        }
        if (section.has("copies")) {
            section.report("copies", meaningless, Phrase.of("adopt.no-copies"));
        }
        of(Adoption::unit)
                .apply(database)
                .filter(unit -> !unit.matches("\\w[\\w:.@-]*\\.service"))
                .ifPresent(
                        unit ->
                                section.report(
                                        "unit", Phrase.of("is", unit), Phrase.of("adopt.unit")));
    }
}
